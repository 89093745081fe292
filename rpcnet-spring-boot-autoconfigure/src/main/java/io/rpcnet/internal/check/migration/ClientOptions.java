package io.rpcnet.internal.check.migration;

import java.util.List;
import java.util.stream.Stream;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;

import io.rpcnet.internal.settings.WrittenProperties;

/**
 * Finds the configuration properties of an HTTP client that are not known to be harmless.
 *
 * @param environment contains the properties
 */
record ClientOptions(Environment environment) {

	/** How HTTP requests find their target, and how they are logged and measured. */
	private static final List<String> HARMLESS = List.of("url", "base-url", "follow-redirects", "redirects",
			"imperative", "reactive", "logger-level", "micrometer", "enabled", "cache", "eager-load", "stats",
			"clients");

	/**
	 * Environment variables have no dashes, but the key of a difference must not depend
	 * on the source.
	 */
	private static final List<String> DASHED = List.of("read-timeout", "connect-timeout", "error-decoder",
			"request-interceptors", "response-interceptor", "default-request-headers", "default-query-parameters",
			"default-header", "query-map-encoder", "exception-propagation-policy", "cookie-handling", "sticky-session",
			"x-forwarded", "health-check");

	Stream<Difference> below(String prefix, String scope) {
		ConfigurationPropertyName parent = ConfigurationPropertyName.adapt(prefix, '.');
		return WrittenProperties.sources(this.environment)
			.flatMap(IterableConfigurationPropertySource::stream)
			.filter(parent::isAncestorOf)
			.map((name) -> option(
					name.getElement(parent.getNumberOfElements(), ConfigurationPropertyName.Form.UNIFORM)))
			.filter((option) -> !HARMLESS.contains(option))
			.map((option) -> Difference.lost(scope, option, "'%s.%s'".formatted(prefix, option),
					Replacement.find(option).orElse(Replacement.CLIENT_INTERCEPTOR)));
	}

	boolean isSet(String property) {
		ConfigurationPropertyName name = ConfigurationPropertyName.adapt(property, '.');
		return WrittenProperties.sources(this.environment).anyMatch((source) -> source.stream().anyMatch(name::equals));
	}

	private static String option(String uniform) {
		return Stream.concat(HARMLESS.stream(), DASHED.stream())
			.filter((known) -> known.replace("-", "").equals(uniform))
			.findFirst()
			.orElse(uniform);
	}

}
