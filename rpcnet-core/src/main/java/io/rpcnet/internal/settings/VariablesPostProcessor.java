package io.rpcnet.internal.settings;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.support.SystemEnvironmentPropertySourceEnvironmentPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Keeps environment variables from setting what they are not meant to set. They would
 * hide the values in files. These are empty variables with the name of a property, and
 * the address that Kubernetes puts into {@code RPCNET_SERVER_PORT} when there is a
 * service named {@code rpcnet-server}. The application can still read them by their own
 * names.
 */
final class VariablesPostProcessor implements EnvironmentPostProcessor, Ordered {

	/** Spring understands the names of variables as properties only in its own source. */
	private static final String IDLE_SOURCE = "rpcnetIdleVariables";

	private static final String SOURCE = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;

	// Runs before Boot replaces this source with its own, which supports prefixes
	@Override
	public int getOrder() {
		return SystemEnvironmentPropertySourceEnvironmentPostProcessor.DEFAULT_ORDER - 1;
	}

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		MutablePropertySources sources = environment.getPropertySources();
		if (sources.get(SOURCE) instanceof SystemEnvironmentPropertySource variables) {
			Map<String, Object> idle = idle(variables.getSource());
			if (!idle.isEmpty()) {
				Map<String, Object> others = new HashMap<>(variables.getSource());
				others.keySet().removeAll(idle.keySet());
				sources.replace(SOURCE, new SystemEnvironmentPropertySource(SOURCE, others));
				sources.addAfter(SOURCE, new MapPropertySource(IDLE_SOURCE, idle));
			}
		}
	}

	private static Map<String, Object> idle(Map<String, Object> variables) {
		Map<String, Object> idle = new HashMap<>(variables);
		idle.entrySet().removeIf((variable) -> !isIdle(variable.getKey(), String.valueOf(variable.getValue())));
		if (!idle.isEmpty()) {
			List<String> settings = KnownSettings.read().names();
			idle.keySet().removeIf((name) -> RelaxedName.of(name).among(settings).isEmpty());
		}
		return idle;
	}

	private static boolean isIdle(String name, String value) {
		return name.toUpperCase(Locale.ROOT).startsWith("RPCNET_")
				&& (value.isBlank() || ServiceLinks.isAddress(value));
	}

}
