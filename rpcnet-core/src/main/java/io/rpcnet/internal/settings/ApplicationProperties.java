package io.rpcnet.internal.settings;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ClassUtils;

/**
 * The properties that the application's own {@link ConfigurationProperties} classes read.
 *
 * @param types the classes by their prefixes
 */
public record ApplicationProperties(Map<ConfigurationPropertyName, Class<?>> types) {

	/**
	 * Find these classes.
	 * @param ours a class of this library to leave out, or null
	 */
	public static ApplicationProperties of(ConfigurableListableBeanFactory beans, @Nullable Class<?> ours) {
		Map<ConfigurationPropertyName, Class<?>> types = new HashMap<>();
		for (String bean : beans.getBeanDefinitionNames()) {
			ConfigurationProperties annotation = beans.findAnnotationOnBean(bean, ConfigurationProperties.class, false);
			Class<?> type = (annotation != null) ? beans.getType(bean, false) : null;
			if (annotation != null && type != null && type != ours
					&& ConfigurationPropertyName.isValid(annotation.prefix())) {
				types.put(ConfigurationPropertyName.of(annotation.prefix()), ClassUtils.getUserClass(type));
			}
		}
		return new ApplicationProperties(types);
	}

	/**
	 * Return a test of whether the application reads a property. It inspects the beans
	 * only when it is used.
	 * @param ours a class of this library to leave out
	 */
	public static Predicate<String> readBy(ConfigurableListableBeanFactory beans, Class<?> ours) {
		return (key) -> of(beans, ours).contain(key);
	}

	/**
	 * Return whether one of the classes reads a property.
	 */
	public boolean contain(String key) {
		ConfigurationPropertyName name = ConfigurationPropertyName.of(key);
		return this.types.entrySet()
			.stream()
			.anyMatch((entry) -> entry.getKey().isAncestorOf(name)
					&& UnreadKeysBindHandler.correct(entry.getKey(), Bindable.of(entry.getValue()), name) == null);
	}

}
