package io.rpcnet.internal.settings;

import java.util.stream.Stream;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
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

}
