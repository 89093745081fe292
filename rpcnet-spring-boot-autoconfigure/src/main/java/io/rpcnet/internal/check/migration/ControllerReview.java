package io.rpcnet.internal.check.migration;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Reports what RPC calls to the exported controllers of a web application bypass.
 */
final class ControllerReview implements StartupCheck {

	@Override
	public List<Finding> check(ApplicationView view) {
		List<ExportedController> controllers = ExportedController.allOf(Objects.requireNonNull(view.routes()));
		if (controllers.isEmpty()) {
			return List.of();
		}
		DifferenceReport report = new DifferenceReport(StartupWarning.CONTROLLER_FEATURE,
				Replacement.SERVER_INTERCEPTOR);
		Supplier<List<BeanOrigin>> application = new Lazy<>(() -> BeanOrigin.includingAncestors(view.beans()));
		report.inspect(Difference.APPLICATION, "advice",
				() -> new AdviceFeatures(application.get(), controllers).find());
		report.inspect(Difference.APPLICATION, "aspects",
				() -> new AspectFeatures(application.get(), controllers).find());
		report.inspect(Difference.APPLICATION, "extensions",
				() -> new WebFeatures(application.get(), controllers).find());
		report.inspect(Difference.APPLICATION, "requests",
				() -> new RequestFeatures(application.get(), controllers).find());
		report.inspect(Difference.APPLICATION, "mapper",
				() -> new JacksonFeatures(application.get(), view.environment()).find());
		report.inspect(Difference.APPLICATION, "parameters",
				() -> controllers.stream().flatMap(ControllerParameterFeatures::of));
		return report.findings();
	}

}
