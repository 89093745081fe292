package io.rpcnet.internal.cluster.metadata;

import java.net.InetAddress;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

import io.rpcnet.internal.settings.BoundProperties;

/**
 * Publishes where the actuator is, under the names that Spring Boot Admin reads. Spring
 * Boot Admin expects it below {@code /actuator} on the application's web server, so only
 * deviations are published.
 *
 * @param environment the properties and the port of the actuator
 * @param metadata receives the entries; those of the application are not replaced
 */
public record ActuatorEntries(Environment environment, NodeMetadata metadata) {

	private static final String DEFAULT_PATH = "/actuator";

	public void add() {
		String port = this.environment.getProperty("local.management.port");
		if (port == null) {
			return;
		}
		boolean separate = !port.equals(this.environment.getProperty("local.server.port"));
		if (separate) {
			add("management.port", port);
			add("management.scheme", scheme());
			add("management.address", address());
		}
		String path = (separate ? path("management.server.base-path")
				: path("server.servlet.context-path", "spring.mvc.servlet.path", "spring.webflux.base-path"))
				+ clean(this.environment.getProperty("management.endpoints.web.base-path", DEFAULT_PATH));
		add("management.context-path", path.equals(DEFAULT_PATH) ? null : path.isEmpty() ? "/" : path);
		add("health.path", this.environment.getProperty("management.endpoints.web.path-mapping.health"));
	}

	private void add(String name, @Nullable String value) {
		if (value != null && !this.metadata.entries().containsKey(name)) {
			this.metadata.entry(name, value);
		}
	}

	// Without its own properties, the actuator uses those of the web server
	private @Nullable String scheme() {
		return !BoundProperties.areSet("management.server.ssl", this.environment) ? null
				: this.environment.getProperty("management.server.ssl.enabled", Boolean.class, true) ? "https" : "http";
	}

	// Other machines cannot use a loopback or wildcard address
	private @Nullable String address() {
		String address = this.environment.getProperty("management.server.address", "localhost");
		InetAddress number = NetUtil.createInetAddressFromIpAddressString(address);
		if (number == null) {
			return "localhost".equalsIgnoreCase(address) ? null : address;
		}
		return (number.isLoopbackAddress() || number.isAnyLocalAddress()) ? null
				: address.contains(":") ? "[" + number.getHostAddress() + "]" : address;
	}

	// Only the properties that match the kind of web application are expected to be set
	private String path(String... settings) {
		return Stream.of(settings)
			.map((setting) -> clean(this.environment.getProperty(setting, "")))
			.collect(Collectors.joining());
	}

	private static String clean(String path) {
		return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
	}

}
