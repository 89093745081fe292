package io.rpcnet.internal.check.migration;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;

import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.StartupCheck;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.security.AccessRules;

/**
 * Reports the checks that apply to only one of two servers in an application: the
 * interceptors of the other server, and RpcNet's access rules. It refers to types by
 * name, because neither gRPC nor Dubbo is a dependency.
 *
 * @param protocol the name of the other server's protocol
 * @param serviceType the type of the beans that the other server exports
 * @param extensionTypes the types of the beans that can intercept its calls
 */
record OtherServerReview(String protocol, String serviceType, Set<String> extensionTypes) implements StartupCheck {

	/** The type of gRPC services. */
	static final String GRPC_SERVICE = "io.grpc.BindableService";

	/** The type of the bean that Dubbo registers for each service. */
	private static final String DUBBO_SERVICE = "org.apache.dubbo.config.ServiceConfig";

	static OtherServerReview ofGrpc() {
		return new OtherServerReview("gRPC", GRPC_SERVICE,
				Set.of("io.grpc.ServerInterceptor", "org.springframework.grpc.server.ServerBuilderCustomizer"));
	}

	/** Create the review of Dubbo, whose filters {@link DubboFilters} reports. */
	static OtherServerReview ofDubbo() {
		return new OtherServerReview("Dubbo", DUBBO_SERVICE, Set.of());
	}

	@Override
	public List<Finding> check(ApplicationView view) {
		Stream<Contract> restricted = view.beans()
			.getBeanProvider(AccessRules.class)
			.stream()
			.flatMap((rules) -> view.contracts().stream().filter((contract) -> rules.now().count(contract) > 0));
		DifferenceReport report = new DifferenceReport(StartupWarning.CONTROLLER_FEATURE, Replacement.GRPC_INTERCEPTOR);
		Supplier<List<BeanOrigin>> application = new Lazy<>(() -> BeanOrigin.includingAncestors(view.beans()));
		report.inspect(Difference.APPLICATION, "interceptors", () -> interceptors(application.get()));
		report.inspect(Difference.APPLICATION, "services",
				() -> accessRules(restricted, application.get(), view.beans()));
		return report.findings();
	}

	private Stream<Difference> interceptors(List<BeanOrigin> application) {
		return application.stream()
			.flatMap((bean) -> bean.asExtension(Difference.APPLICATION,
					(type) -> this.extensionTypes.contains(type.getName()), Replacement.GRPC_INTERCEPTOR));
	}

	// A service without a dependency on the bean may still look it up, so it gets a
	// warning
	private Stream<Difference> accessRules(Stream<Contract> restricted, List<BeanOrigin> application,
			ConfigurableListableBeanFactory beans) {
		List<String> services = application.stream()
			.filter((bean) -> bean.is(this.serviceType) && !HarmlessExtensions.contain(bean))
			.map(BeanOrigin::name)
			.toList();
		String finding = "Its access rules, such as @RequiresPermission, do not apply to calls through the %s services %s"
			.formatted(this.protocol, services);
		Set<String> used = new HashSet<>();
		services.forEach((service) -> addDependencies(service, beans, used));
		return services.isEmpty() ? Stream.empty()
				: restricted.map((contract) -> new Difference(contract.name(), this.protocol + ".access-rules", finding,
						Replacement.OTHER_SERVER_RULES)
					.warningIf(application.stream()
						.noneMatch((bean) -> used.contains(bean.name()) && isOrHas(bean, contract.type()))));
	}

	private static void addDependencies(String bean, ConfigurableListableBeanFactory beans, Set<String> found) {
		if (found.add(bean)) {
			Stream.of(beans.getDependenciesForBean(bean)).forEach((each) -> addDependencies(each, beans, found));
		}
	}

	// A field also shows a dependency with @Lazy or an ObjectProvider
	private static boolean isOrHas(BeanOrigin bean, Class<?> contract) {
		return bean.is(contract) || bean.types()
			.stream()
			.flatMap((type) -> Stream.of(type.getDeclaredFields()))
			.map(ResolvableType::forField)
			.anyMatch((type) -> contract.isAssignableFrom(type.toClass())
					|| contract.isAssignableFrom(type.getGeneric().toClass()));
	}

}
