package io.rpcnet.internal.settings;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.core.env.Environment;

/**
 * Finds out to which properties a bean is bound, and whether any of them is set.
 */
public final class BoundProperties {

	private static final String SETTINGS = "rpcnet.";

	private static final String BOUND_TO = "-io.rpcnet.";

	private BoundProperties() {
	}

	/**
	 * Return the prefix of the properties that are bound to a bean of this library.
	 * @param bean the bean's name, which Boot composes of prefix and class name
	 * @return the prefix, or null for any other bean
	 */
	public static @Nullable String prefix(String bean) {
		int end = bean.startsWith(SETTINGS) ? bean.indexOf(BOUND_TO) : -1;
		return (end > 0) ? bean.substring(0, end) : null;
	}

	/**
	 * Return whether a property with a prefix may be set.
	 * @param prefix the prefix, without a dot at its end
	 * @param environment the environment of the application
	 * @return false only if certainly none is set
	 */
	public static boolean areSet(String prefix, Environment environment) {
		return areSet(ConfigurationPropertyName.of(prefix), ConfigurationPropertySources.get(environment));
	}

	static boolean areSet(ConfigurationPropertyName name, Iterable<ConfigurationPropertySource> sources) {
		for (ConfigurationPropertySource source : sources) {
			if (source.containsDescendantOf(name) != ConfigurationPropertyState.ABSENT) {
				return true;
			}
		}
		return false;
	}

	/** Create a record of properties that has only its default values. */
	public static <T> T defaults(String prefix, Class<T> type) {
		return new Binder(List.of()).bindOrCreate(prefix, type);
	}

	/**
	 * Bind a property that is a list of strings.
	 * @param name the name of the property
	 * @param environment the environment of the application
	 * @return its elements, none if it is not set
	 */
	public static List<String> list(String name, Environment environment) {
		return Binder.get(environment).bind(name, Bindable.listOf(String.class)).orElse(List.of());
	}

}
