package io.rpcnet.internal.check.migration;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.springframework.cloud.context.named.NamedContextFactory;

/**
 * Reads the configuration classes that Spring Cloud gives the contexts of Feign clients
 * and load balancers.
 *
 * @param beans the beans of the application
 * @param specification the class of the beans that list these classes
 */
record NamedConfigurations(List<BeanOrigin> beans, String specification) {

	Stream<Class<?>> defaults() {
		return matching((name) -> name.startsWith("default."));
	}

	Stream<Class<?>> matching(Predicate<String> context) {
		List<BeanOrigin> found = this.beans.stream().filter((bean) -> bean.is(this.specification)).toList();
		// Without such a bean, Spring Cloud may be absent
		return found.isEmpty() ? Stream.empty()
				: BeanOrigin.singletons(found, NamedContextFactory.Specification.class)
					.filter((each) -> context.test(each.getName()))
					.flatMap((each) -> Stream.of(each.getConfiguration()));
	}

}
