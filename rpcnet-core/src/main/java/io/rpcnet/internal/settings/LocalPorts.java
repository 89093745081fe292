package io.rpcnet.internal.settings;

import java.util.HashMap;
import java.util.Map;

import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;

/**
 * Publishes the ports of listeners in the environment, as Boot does with
 * {@code local.server.port}.
 */
public final class LocalPorts {

	private static final String SOURCE = "rpcnet.ports";

	private LocalPorts() {
	}

	/**
	 * Publish a port. Replaces a port that was published under the same name.
	 * @param environment the environment of the application
	 * @param name the name of the property, such as {@code local.rpcnet.server.port}
	 * @param port the bound port
	 */
	public static synchronized void publish(ConfigurableEnvironment environment, String name, int port) {
		MutablePropertySources sources = environment.getPropertySources();
		// A copy, because a child context shares the property sources of its parent
		Map<String, Object> ports = new HashMap<>();
		if (sources.get(SOURCE) instanceof MapPropertySource published) {
			ports.putAll(published.getSource());
		}
		ports.put(name, port);
		MapPropertySource source = new MapPropertySource(SOURCE, ports);
		if (sources.contains(SOURCE)) {
			sources.replace(SOURCE, source);
		}
		else {
			sources.addFirst(source);
		}
	}

}
