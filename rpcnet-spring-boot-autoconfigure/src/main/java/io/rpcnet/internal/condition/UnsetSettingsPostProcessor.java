package io.rpcnet.internal.condition;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

import io.rpcnet.internal.settings.BoundProperties;

/**
 * Makes beans lazy that an application may never need: those of {@link LazyUnlessSet},
 * the properties beans without a property, and the JSON mapper that Actuator has only
 * because of this starter.
 *
 * @param environment the environment of the application
 */
public record UnsetSettingsPostProcessor(Environment environment) implements BeanFactoryPostProcessor {

	private static final String MAPPER = "endpointJsonMapper";

	private static final String OWNER = "org.springframework.boot.actuate.autoconfigure.endpoint.jackson.JacksonEndpointAutoConfiguration";

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		delayEndpointMapper(beans);
		// Properties that are missing at build time may be present at runtime
		if (SpringProperties.getFlag(AbstractAotProcessor.AOT_PROCESSING)) {
			return;
		}
		Map<String, Boolean> unset = new HashMap<>();
		for (String name : beans.getBeanDefinitionNames()) {
			BeanDefinition definition = beans.getBeanDefinition(name);
			String prefix = prefix(name, definition);
			if (prefix != null
					&& unset.computeIfAbsent(prefix, (key) -> !BoundProperties.areSet(key, this.environment))) {
				definition.setLazyInit(true);
			}
		}
	}

	private static @Nullable String prefix(String name, BeanDefinition definition) {
		String bound = BoundProperties.prefix(name);
		if (bound != null) {
			return bound;
		}
		return (definition instanceof AnnotatedBeanDefinition annotated) ? annotated.getMetadata()
			.getAnnotations()
			.get(LazyUnlessSet.class)
			.getValue("value", String.class)
			.orElse(null) : null;
	}

	// Leaves alone an application that uses Jackson, its own mapper, and a lazy flag that
	// is set
	private static void delayEndpointMapper(ConfigurableListableBeanFactory beans) {
		if (beans.containsBeanDefinition(MAPPER)
				&& beans.getBeanDefinition(MAPPER) instanceof AbstractBeanDefinition mapper
				&& OWNER.equals(mapper.getFactoryBeanName()) && mapper.getLazyInit() == null
				&& !ClassUtils.isPresent("org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration",
						beans.getBeanClassLoader())) {
			mapper.setLazyInit(true);
		}
	}

}
