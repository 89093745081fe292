package io.rpcnet.internal.settings;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Finds out whether all nodes of a cluster run on this machine, as in development mode
 * without seeds.
 */
public final class OneMachine {

	private static final List<Path> MARKS_OF_CONTAINERS = List.of(Path.of("/.dockerenv"),
			Path.of("/run/.containerenv"));

	private OneMachine() {
	}

	/**
	 * Return the host that nodes of such a cluster advertise to each other. Unlike the
	 * other addresses of a laptop, it stays when the network changes.
	 * @param listener the prefix of the properties of a listener, like
	 * {@code rpcnet.server}
	 * @param environment the environment of the application
	 * @return the loopback address, or null if other machines may connect or the listener
	 * has an explicit address
	 */
	public static @Nullable String host(String listener, Environment environment) {
		return host(listener, environment, () -> isContainer(environment));
	}

	static @Nullable String host(String listener, Environment environment, BooleanSupplier container) {
		boolean local = DevelopmentMode.isEnabled(environment) && Stream
			// Others may have the certificates if their directory is chosen
			.of("rpcnet.dev.directory", "rpcnet.cluster.seeds", "rpcnet.cluster.seeds[0]", listener + ".address",
					listener + ".advertised-address")
			.noneMatch((key) -> StringUtils.hasText(environment.getProperty(key)));
		// Containers may also share the certificates, and each has
		// a separate loopback address
		return (local && !container.getAsBoolean()) ? InetAddress.getLoopbackAddress().getHostAddress() : null;
	}

	private static boolean isContainer(Environment environment) {
		return environment.containsProperty("KUBERNETES_SERVICE_HOST")
				|| MARKS_OF_CONTAINERS.stream().anyMatch(Files::exists);
	}

}
