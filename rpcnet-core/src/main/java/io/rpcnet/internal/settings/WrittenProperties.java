package io.rpcnet.internal.settings;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Lists the properties below a key as they were written, including unknown ones.
 */
public final class WrittenProperties {

	private WrittenProperties() {
	}

	/**
	 * List the properties below a key. Leaves out the environment variables that
	 * Kubernetes sets for services.
	 * @param key the key
	 * @param environment the environment of the application
	 * @return the properties, the highest precedence first
	 */
	public static List<Written> below(String key, Environment environment) {
		ConfigurationPropertyName parent = ConfigurationPropertyName.of(key);
		return sources(environment)
			.flatMap((source) -> source.stream()
				.filter(parent::isAncestorOf)
				.map((name) -> read(name, parent, source, environment)))
			.filter(Objects::nonNull)
			.toList();
	}

	/**
	 * Return the sources whose properties can be listed, the highest precedence first.
	 */
	public static Stream<IterableConfigurationPropertySource> sources(Environment environment) {
		return StreamSupport.stream(ConfigurationPropertySources.get(environment).spliterator(), false)
			.filter(IterableConfigurationPropertySource.class::isInstance)
			.map(IterableConfigurationPropertySource.class::cast);
	}

	/**
	 * Bind the current properties. The bean of the same type has those from startup.
	 * @param prefix the prefix of the properties
	 * @param type the record to bind to
	 * @param environment the environment of the application
	 * @param <T> the type of the record
	 * @return the properties
	 */
	public static <T> T bind(String prefix, Class<T> type, Environment environment) {
		RawPropertyText texts = new RawPropertyText(environment, List.of(ConfigurationPropertyName.of(prefix)));
		return Binder.get(environment)
			.bindOrCreate(prefix, Bindable.of(type),
					new EmptySettingsBindHandler(new UnitlessDurationBindHandler(BindHandler.DEFAULT, texts), texts));
	}

	private static @Nullable Written read(ConfigurationPropertyName name, ConfigurationPropertyName parent,
			ConfigurationPropertySource source, Environment environment) {
		Object value = value(name, source);
		String text = (value instanceof CharSequence) ? environment.resolvePlaceholders(value.toString())
				: String.valueOf(value);
		boolean variable = source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
		if (variable && ServiceLinks.isLink(name.toString(), text)) {
			return null;
		}
		List<String> elements = IntStream.range(parent.getNumberOfElements(), name.getNumberOfElements())
			.mapToObj((index) -> name.getElement(index, ConfigurationPropertyName.Form.ORIGINAL))
			.toList();
		return new Written(name, elements, text, variable, origin(name, source));
	}

	static @Nullable Object value(ConfigurationPropertyName name, ConfigurationPropertySource source) {
		ConfigurationProperty property = source.getConfigurationProperty(name);
		return (property != null) ? property.getValue() : null;
	}

	/**
	 * Describe where a property was set, for messages.
	 */
	static String origin(ConfigurationPropertyName name, ConfigurationPropertySource source) {
		ConfigurationProperty property = source.getConfigurationProperty(name);
		return (property != null) ? String.valueOf(property.getOrigin()) : "an unknown source";
	}

	/**
	 * A property as it was written.
	 *
	 * @param name the whole key
	 * @param elements its parts below the parent, at least one
	 * @param value the value, with placeholders resolved
	 * @param variable whether it is an environment variable
	 * @param origin where it was set, for messages
	 */
	public record Written(ConfigurationPropertyName name, List<String> elements, String value, boolean variable,
			String origin) {

		/**
		 * Return the whole key.
		 * @return the key, as in a properties file
		 */
		public String key() {
			return this.name.toString();
		}

	}

}
