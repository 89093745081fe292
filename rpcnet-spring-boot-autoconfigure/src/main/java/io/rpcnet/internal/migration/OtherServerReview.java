package io.rpcnet.internal.migration;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.lifecycle.Lazy;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.security.AccessRules;
import io.rpcnet.internal.security.ExportedContract;

/**
 * Reports the checks that apply to only one of two servers in an application: the
 * interceptors of the other server, and RpcNet's access rules. It refers to types by
 * name, because neither gRPC nor Dubbo is a dependency.
 *
 * @param protocol the name of the other server's protocol
 * @param serviceType the type of the beans that the other server exports
 * @param extensionTypes the types of the beans that can intercept its calls
 * @param rules the access rules of the exported contracts
 * @param beans the beans of the application
 */
public record OtherServerReview(String protocol, String serviceType, Set<String> extensionTypes, AccessRules rules,
		ConfigurableListableBeanFactory beans) implements SmartInitializingSingleton {

	/** The type of gRPC services. */
	public static final String GRPC_SERVICE = "io.grpc.BindableService";

	/** The type of the bean that Dubbo registers for each service. */
	public static final String DUBBO_SERVICE = "org.apache.dubbo.config.ServiceConfig";

	public static OtherServerReview ofGrpc(AccessRules rules, ConfigurableListableBeanFactory beans) {
		return new OtherServerReview("gRPC", GRPC_SERVICE,
				Set.of("io.grpc.ServerInterceptor", "org.springframework.grpc.server.ServerBuilderCustomizer"), rules,
				beans);
	}

	/** Create the review of Dubbo, whose filters {@link DubboFilters} reports. */
	public static OtherServerReview ofDubbo(AccessRules rules, ConfigurableListableBeanFactory beans) {
		return new OtherServerReview("Dubbo", DUBBO_SERVICE, Set.of(), rules, beans);
	}

	@Override
	public void afterSingletonsInstantiated() {
		AccessRules.Decisions decided = this.rules.now();
		List<Contract> contracts = decided.applicationServices().map(ExportedContract::contract).toList();
		if (contracts.isEmpty()) {
			return;
		}
		DifferenceReport report = new DifferenceReport(StartupWarning.CONTROLLER_FEATURE, Replacement.FILTER);
		Supplier<List<BeanOrigin>> application = new Lazy<>(() -> BeanOrigin.includingAncestors(this.beans));
		report.inspect(Difference.APPLICATION, "interceptors", () -> interceptors(application.get()));
		report.inspect(Difference.APPLICATION, "services",
				() -> accessRules(contracts.stream().filter((each) -> decided.count(each) > 0), application.get()));
		report.log(this.protocol + " calls", "all exported contracts");
	}

	private Stream<Difference> interceptors(List<BeanOrigin> application) {
		return application.stream()
			.flatMap((bean) -> bean.asExtension(Difference.APPLICATION,
					(type) -> this.extensionTypes.contains(type.getName()), Replacement.FILTER));
	}

	// Any service may reach the bean, because Spring does not record lazy lookups
	private Stream<Difference> accessRules(Stream<Contract> restricted, List<BeanOrigin> application) {
		List<String> services = application.stream()
			.filter((bean) -> bean.is(this.serviceType) && !HarmlessExtensions.contain(bean))
			.map(BeanOrigin::name)
			.toList();
		String finding = "Its access rules, such as @RequiresPermission, do not apply to calls through the %s services %s"
			.formatted(this.protocol, services);
		return services.isEmpty() ? Stream.empty() : restricted.map((contract) -> new Difference(contract.name(),
				this.protocol + ".access-rules", finding, Replacement.OTHER_SERVER_RULES));
	}

}
