package io.rpcnet.internal.settings;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Looks for beans of libraries that may be absent, without creating any bean.
 */
public final class OptionalBeans {

	private OptionalBeans() {
	}

	/** Return whether the context itself has a bean of one of the named types. */
	public static boolean exist(ListableBeanFactory beans, String... types) {
		return present(beans, List.of(types)).stream().anyMatch((type) -> OwnBeans.contain(type, beans));
	}

	/**
	 * Return the name of a bean of one of the named types, which may be in an ancestor
	 * context, or null if there is none.
	 */
	public static @Nullable String findName(ConfigurableListableBeanFactory beans, List<String> types) {
		for (Class<?> type : present(beans, types)) {
			String[] names = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false);
			if (names.length > 0) {
				return names[0];
			}
		}
		return null;
	}

	private static List<Class<?>> present(ListableBeanFactory beans, List<String> types) {
		ClassLoader loader = (beans instanceof ConfigurableBeanFactory factory) ? factory.getBeanClassLoader() : null;
		List<Class<?>> present = new ArrayList<>();
		for (String type : types) {
			if (ClassUtils.isPresent(type, loader)) {
				present.add(ClassUtils.resolveClassName(type, loader));
			}
		}
		return present;
	}

}
