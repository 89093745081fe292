package io.rpcnet.internal.check.migration;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

import io.rpcnet.internal.contract.Supertypes;
import io.rpcnet.internal.export.ServiceBeans;

/**
 * What is known about a bean without creating it.
 *
 * @param name the name of the bean
 * @param types its class, followed by its supertypes
 * @param factory its {@code @Bean} method, if any
 * @param singleton the bean, if it exists already
 * @param scope its scope, or that of the target of a scoped proxy
 * @param infrastructure whether the container has registered it for its own work
 */
record BeanOrigin(String name, List<Class<?>> types, @Nullable Method factory, @Nullable Object singleton, String scope,
		boolean infrastructure) {

	/** List the beans of a context and of its ancestors. */
	static List<BeanOrigin> includingAncestors(ConfigurableListableBeanFactory beans) {
		List<BeanOrigin> all = new ArrayList<>(in(beans));
		if (beans.getParentBeanFactory() instanceof ConfigurableListableBeanFactory parent) {
			includingAncestors(parent).stream()
				.filter((bean) -> !beans.containsLocalBean(bean.name()))
				.forEach(all::add);
		}
		return all;
	}

	/** List the beans of one context. */
	static List<BeanOrigin> in(ConfigurableListableBeanFactory beans) {
		return Stream.of(beans.getBeanNamesForType(Object.class, true, false))
			.filter((name) -> !ScopedProxyUtils.isScopedTarget(name))
			.map((name) -> read(name, beans))
			.toList();
	}

	private static BeanOrigin read(String name, ConfigurableListableBeanFactory beans) {
		Object singleton = beans.containsSingleton(name) ? beans.getSingleton(name) : null;
		Class<?> type = ClassUtils.getUserClass(ResolvableType.forClass(beans.getType(name, false)).toClass());
		return new BeanOrigin(name, (type != Object.class) ? Supertypes.all(type).toList() : List.of(type),
				ServiceBeans.factory(name, beans), singleton, scope(name, beans), !beans.containsBeanDefinition(name)
						|| beans.getBeanDefinition(name).getRole() == BeanDefinition.ROLE_INFRASTRUCTURE);
	}

	private static String scope(String name, ConfigurableListableBeanFactory beans) {
		return Stream.of(ScopedProxyUtils.getTargetBeanName(name), name)
			.filter(beans::containsBeanDefinition)
			.findFirst()
			.map((defined) -> beans.getBeanDefinition(defined).getScope())
			.orElse("");
	}

	/** Return those of the beans that have a type and exist already. */
	static <T> Stream<T> singletons(List<BeanOrigin> beans, Class<T> type) {
		return beans.stream()
			.flatMap((bean) -> Stream.ofNullable(bean.singleton()))
			.filter(type::isInstance)
			.map(type::cast);
	}

	/** Return the name of an object that is one of the beans. */
	static Optional<String> nameOf(Object instance, List<BeanOrigin> beans) {
		return beans.stream().filter((bean) -> bean.singleton() == instance).map(BeanOrigin::name).findFirst();
	}

	Class<?> type() {
		return this.types.get(0);
	}

	boolean is(Class<?> supertype) {
		return this.types.contains(supertype);
	}

	boolean is(String className) {
		return this.types.stream().anyMatch((type) -> type.getName().equals(className));
	}

	/** Return a type argument of a supertype, or {@code Object} if it is unknown. */
	Class<?> generic(Class<?> supertype, int index) {
		// Only the @Bean method has the type arguments of a lambda
		Class<?> declared = (this.factory != null)
				? ResolvableType.forMethodReturnType(this.factory).as(supertype).getGeneric(index).toClass()
				: Object.class;
		return (declared != Object.class) ? declared
				: ResolvableType.forClass(type()).as(supertype).getGeneric(index).toClass();
	}

	/**
	 * Describe the bean if it extends a framework, and is not known to be harmless.
	 * @param extensionPoints selects the supertypes through which the framework uses
	 * beans
	 * @param general the replacement of a bean whose effect is unknown
	 */
	Stream<Difference> asExtension(String scope, Predicate<Class<?>> extensionPoints, Replacement general) {
		List<Class<?>> roles = this.types.stream()
			.filter(extensionPoints)
			.filter((role) -> !HarmlessExtensions.containRole(role))
			.toList();
		if (roles.isEmpty() || HarmlessExtensions.contain(this)) {
			return Stream.empty();
		}
		for (Class<?> type : this.types) {
			Optional<Replacement> known = Replacement.find(type.getSimpleName());
			if (known.isPresent()) {
				return Stream.of(Difference.lost(scope, this.name, describe(type), known.get()));
			}
		}
		return Stream.of(Difference.unchecked(scope, this.name, describe(roles.get(roles.size() - 1)), general));
	}

	private String describe(Class<?> role) {
		return "%s '%s'".formatted(ClassUtils.getShortName(role), this.name);
	}

}
