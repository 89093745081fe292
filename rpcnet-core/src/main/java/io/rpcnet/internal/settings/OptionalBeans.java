package io.rpcnet.internal.settings;

import java.util.List;
import java.util.stream.Stream;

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

	/** Return whether the application has a bean of one of the named types. */
	public static boolean exist(ListableBeanFactory beans, String... types) {
		ClassLoader loader = (beans instanceof ConfigurableBeanFactory factory) ? factory.getBeanClassLoader() : null;
		return Stream.of(types)
			.anyMatch((type) -> ClassUtils.isPresent(type, loader)
					&& beans.getBeanNamesForType(ClassUtils.resolveClassName(type, loader), true, false).length > 0);
	}

	/**
	 * Return the name of a bean of one of the named types, which may be in an ancestor
	 * context, or null if there is none.
	 */
	public static @Nullable String findName(ConfigurableListableBeanFactory beans, List<String> types) {
		ClassLoader loader = beans.getBeanClassLoader();
		for (String type : types) {
			if (ClassUtils.isPresent(type, loader)) {
				String[] names = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans,
						ClassUtils.resolveClassName(type, loader), true, false);
				if (names.length > 0) {
					return names[0];
				}
			}
		}
		return null;
	}

}
