package io.rpcnet.internal.settings;

import java.util.stream.Stream;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;

/**
 * Finds the beans of one context. Injection and ordinary lookups also find those of its
 * ancestors. Use this class for each part of a node whose state the caller changes,
 * because a child context must not change the node of its parent.
 */
public final class OwnBeans {

	private OwnBeans() {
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
