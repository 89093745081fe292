package io.rpcnet.internal.settings;

import java.util.concurrent.ConcurrentHashMap;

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
	public static void publish(ConfigurableEnvironment environment, String name, int port) {
		MutablePropertySources sources = environment.getPropertySources();
		MapPropertySource ports = (MapPropertySource) sources.get(SOURCE);
		if (ports == null) {
			ports = new MapPropertySource(SOURCE, new ConcurrentHashMap<>());
			sources.addFirst(ports);
		}
		ports.getSource().put(name, port);
	}

}
