package io.rpcnet.internal.migration;

import java.util.List;
import java.util.function.Supplier;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;

import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.server.route.RouteTable;

/**
 * Reports what RPC calls to the exported controllers of a web application bypass.
 *
 * @param routes the exported contracts
 * @param beans the beans of the application
 * @param environment contains its properties
 */
public record ControllerReview(RouteTable routes, ConfigurableListableBeanFactory beans,
		Environment environment) implements SmartInitializingSingleton {

	@Override
	public void afterSingletonsInstantiated() {
		List<ExportedController> controllers = ExportedController.allOf(this.routes);
		if (!controllers.isEmpty()) {
			review(controllers);
		}
	}

	private void review(List<ExportedController> controllers) {
		DifferenceReport report = new DifferenceReport(StartupWarning.CONTROLLER_FEATURE,
				Replacement.SERVER_INTERCEPTOR);
		Supplier<List<BeanOrigin>> application = new Lazy<>(() -> BeanOrigin.includingAncestors(this.beans));
		report.inspect(Difference.APPLICATION, "advice",
				() -> new AdviceFeatures(application.get(), controllers).find());
		report.inspect(Difference.APPLICATION, "aspects",
				() -> new AspectFeatures(application.get(), controllers).find());
		report.inspect(Difference.APPLICATION, "extensions",
				() -> new WebFeatures(application.get(), controllers).find());
		report.inspect(Difference.APPLICATION, "requests",
				() -> new RequestFeatures(application.get(), controllers).find());
		report.inspect(Difference.APPLICATION, "mapper",
				() -> new JacksonFeatures(application.get(), this.environment).find());
		report.inspect(Difference.APPLICATION, "parameters",
				() -> controllers.stream().flatMap(ControllerParameterFeatures::of));
		report.log("HTTP calls", "all exported controllers");
	}

}
