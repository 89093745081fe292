package io.rpcnet.internal.settings;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.log.StartupWarnings;

/**
 * Finds the beans of one context. Injection and ordinary lookups also find those of its
 * ancestors. Use this class for each part of a node whose state the caller changes,
 * because a child context must not change the node of its parent.
 */
public final class OwnBeans {

	private static final Logger logger = LoggerFactory.getLogger(OwnBeans.class);

	private OwnBeans() {
	}

	/**
	 * Search a context for beans with which the application configures its node. If only
	 * an ancestor has such beans, warn that they do not apply.
	 * @param search returns the names of the matching beans of one context
	 * @return the names in the context itself
	 */
	public static List<String> find(ConfigurableListableBeanFactory beans,
			Function<ConfigurableListableBeanFactory, List<String>> search) {
		List<String> own = search.apply(beans);
		if (!own.isEmpty() || !(beans.getParentBeanFactory() instanceof ConfigurableListableBeanFactory parent)) {
			return own;
		}
		List<String> names = search.apply(nearest(parent, search));
		StartupWarnings.of(beans.getBeanProvider(StartupWarnings.class))
			.run(() -> names.forEach((name) -> StartupWarning.INEFFECTIVE_PROPERTY.reportFor(name, logger,
					"The RPC calls of this child context ignore the bean '{}' of a parent context. Declare the bean in the child context",
					name)));
		return List.of();
	}

	/**
	 * Return the nearest context in which a search finds beans, or else the given one.
	 */
	public static ConfigurableListableBeanFactory nearest(ConfigurableListableBeanFactory beans,
			Function<ConfigurableListableBeanFactory, List<String>> search) {
		BeanFactory next = beans;
		while (next instanceof ConfigurableListableBeanFactory context) {
			if (!search.apply(context).isEmpty()) {
				return context;
			}
			next = context.getParentBeanFactory();
		}
		return beans;
	}

	/**
	 * Return the result of a search by type under the names that the application has
	 * declared. Such a search lists a scoped bean twice, as its proxy and as its target.
	 */
	public static List<String> declaredNames(String[] found) {
		Set<String> names = new LinkedHashSet<>();
		for (String name : found) {
			names.add(ScopedProxyUtils.isScopedTarget(name) ? ScopedProxyUtils.getOriginalBeanName(name) : name);
		}
		return List.copyOf(names);
	}

	/** Return whether the context itself has a bean of a type, without creating it. */
	public static boolean contain(Class<?> type, ListableBeanFactory beans) {
		return beans.getBeanNamesForType(type, true, false).length > 0;
	}

	/** Return whether only an ancestor has a bean of a type, without creating it. */
	public static boolean isInherited(Class<?> type, ListableBeanFactory beans) {
		return !contain(type, beans)
				&& BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false).length > 0;
	}

	/** Return a provider that is empty unless the context itself has such a bean. */
	public static <T> ObjectProvider<T> provider(Class<T> type, ListableBeanFactory beans) {
		return contain(type, beans) ? beans.getBeanProvider(type) : new ObjectProvider<>() {

			@Override
			public Stream<T> stream() {
				return Stream.empty();
			}

		};
	}

}
