package io.rpcnet.internal.settings;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;

/**
 * Returns the text of a property, as it was written, while it is bound.
 *
 * @param environment resolves placeholders
 * @param prefixes the keys above the properties to look at
 */
public record RawPropertyText(Environment environment, List<ConfigurationPropertyName> prefixes) {

	/**
	 * Return the text, or null for a property outside the prefixes, and for a value that
	 * is neither a string nor a number.
	 */
	@Nullable String get(ConfigurationPropertyName name, BindContext context) {
		ConfigurationProperty property = context.getConfigurationProperty();
		return (property != null && property.getName().equals(name)
				&& (property.getValue() instanceof CharSequence || property.getValue() instanceof Number)
				&& this.prefixes.stream().anyMatch((prefix) -> prefix.isAncestorOf(name)))
						? this.environment.resolvePlaceholders(property.getValue().toString()) : null;
	}

}
