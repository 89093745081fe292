package io.rpcnet.internal.observability;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Adds the label of the node to each line of Spring Boot's structured log formats.
 * Formats are created before any bean, so only a configured label is known, not one that
 * is derived from the node id. A value that the application sets takes precedence.
 */
final class LoggedNodePostProcessor implements EnvironmentPostProcessor {

	private static final String LABEL = "rpcnet.node.label";

	private static final String VALUE = "${" + LABEL + "}";

	private static final String FORMAT = "logging.structured.format.";

	/**
	 * For formats without a property for the node: the field that ECS calls {@code
	 * service.node.name}.
	 */
	private static final Map<String, String> FIELDS = Map.of("gelf", "_service_node_name", "logstash",
			"service_node_name");

	// Has no order, so that it runs after the application's files have been read
	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		Set<String> formats = Stream.of("console", "file")
			.map((output) -> environment.getProperty(FORMAT + output))
			.filter(Objects::nonNull)
			.map((format) -> format.toLowerCase(Locale.ROOT))
			.collect(Collectors.toSet());
		if (!formats.isEmpty() && environment.containsProperty(LABEL)) {
			environment.getPropertySources().addLast(new MapPropertySource("rpcnetLoggedNode", settings(formats)));
		}
	}

	private static Map<String, Object> settings(Set<String> formats) {
		Map<String, Object> settings = new HashMap<>();
		settings.put("logging.structured.ecs.service.node-name", VALUE);
		// Added members appear in every format
		String field = (formats.size() == 1) ? FIELDS.get(formats.iterator().next()) : null;
		if (field != null) {
			settings.put("logging.structured.json.add." + field, VALUE);
		}
		return settings;
	}

}
