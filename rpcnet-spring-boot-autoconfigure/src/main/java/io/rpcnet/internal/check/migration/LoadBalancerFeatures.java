package io.rpcnet.internal.check.migration;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import org.springframework.util.PatternMatchUtils;

/**
 * Finds the customizations of Spring Cloud LoadBalancer for an HTTP client.
 *
 * @param beans the beans of the application
 * @param options its properties
 */
record LoadBalancerFeatures(List<BeanOrigin> beans, ClientOptions options) {

	private static final String PREFIX = "spring.cloud.loadbalancer";

	private static final String[] PACKAGES = { "org.springframework.cloud.client.loadbalancer.*",
			"org.springframework.cloud.loadbalancer.core.*" };

	Stream<Difference> of(SwitchedClient client) {
		NamedConfigurations configurations = new NamedConfigurations(this.beans,
				"org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientSpecification");
		return Stream
			.of(describe(Difference.APPLICATION, configurations.defaults()),
					describe(client.scope(), configurations.matching(client.service()::equals)),
					this.options.below(PREFIX, Difference.APPLICATION),
					this.options.below(PREFIX + ".clients." + client.service(), client.scope()), extensions())
			.flatMap(Function.identity());
	}

	private Stream<Difference> extensions() {
		return this.beans.stream()
			.flatMap((bean) -> bean.asExtension(Difference.APPLICATION,
					(type) -> type.isInterface() && PatternMatchUtils.simpleMatch(PACKAGES, type.getName()),
					Replacement.ROUTING));
	}

	private static Stream<Difference> describe(String scope, Stream<Class<?>> configurations) {
		return configurations.filter((type) -> !HarmlessExtensions.contain(type))
			.map((type) -> Difference.unchecked(scope, type.getSimpleName(), "the load balancer of " + type.getName(),
					Replacement.ROUTING));
	}

}
