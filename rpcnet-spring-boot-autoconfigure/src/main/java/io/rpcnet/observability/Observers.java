package io.rpcnet.observability;

import java.util.Arrays;
import java.util.Objects;

import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration;
import org.springframework.boot.micrometer.observation.autoconfigure.ObservationRegistryCustomizer;
import org.springframework.util.ClassUtils;

/**
 * Which handlers receive observations, apart from those for meters.
 *
 * @param tracers whether there is a tracing handler
 * @param others whether there may be any other handler, so that no observation may be
 * skipped
 */
record Observers(boolean tracers, boolean others) {

	private static final String BOOT = "org.springframework.boot.";

	private static final String METERS = "io.micrometer.core.instrument.observation.MeterObservationHandler";

	private static final String TRACERS = "io.micrometer.tracing.handler.TracingObservationHandler";

	/**
	 * Find the handlers among the bean definitions, without creating a handler.
	 */
	static Observers among(ConfigurableListableBeanFactory beans) {
		Class<?> meters = find(METERS, beans);
		Class<?> tracers = find(TRACERS, beans);
		boolean traced = false;
		boolean seen = false;
		for (String name : BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, ObservationHandler.class, true,
				false)) {
			Class<?> type = Objects.requireNonNullElse(beans.getType(name, false), ObservationHandler.class);
			boolean isTracer = is(type, tracers);
			traced |= isTracer;
			seen |= !isTracer && !is(type, meters);
		}
		return new Observers(traced, seen || !isRegistryOfBoot(beans) || isCustomized(beans));
	}

	// A registry of the application may have handlers that are not beans
	private static boolean isRegistryOfBoot(ConfigurableListableBeanFactory beans) {
		return Arrays
			.stream(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, ObservationRegistry.class, true, false))
			.allMatch((name) -> beans.containsBeanDefinition(name) && ObservationAutoConfiguration.class.getName()
				.equals(beans.getBeanDefinition(name).getFactoryBeanName()));
	}

	private static boolean isCustomized(ConfigurableListableBeanFactory beans) {
		return beans.getBeanProvider(ObservationRegistryCustomizer.class)
			.stream()
			.anyMatch((customizer) -> !customizer.getClass().getName().startsWith(BOOT));
	}

	private static boolean is(Class<?> type, @Nullable Class<?> wanted) {
		return wanted != null && wanted.isAssignableFrom(type);
	}

	private static @Nullable Class<?> find(String name, ConfigurableListableBeanFactory beans) {
		return ClassUtils.isPresent(name, beans.getBeanClassLoader())
				? ClassUtils.resolveClassName(name, beans.getBeanClassLoader()) : null;
	}

}
