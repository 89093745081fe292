package io.rpcnet.internal.cluster;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

import io.rpcnet.cluster.ClusterProperties;
import io.rpcnet.cluster.ClusterProperties.OnMinority;
import io.rpcnet.internal.net.AdvertisedAddress;
import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.settings.OneMachine;
import io.rpcnet.internal.settings.PropertyChecks;
import io.rpcnet.internal.settings.RelaxedName;
import io.rpcnet.internal.tls.TlsContext;

/**
 * Reads the properties of membership, and rejects impossible values.
 */
public final class MembershipSettingsReader {

	private static final int DEFAULT_PORT = 7946;

	private static final int MAX_PORT = 0xFFFF;

	// The engine requires two characters, and takes a slash as a hierarchy in which
	// members of different namespaces see each other
	private static final Pattern NAMESPACE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}[A-Za-z0-9]");

	private MembershipSettingsReader() {
	}

	/**
	 * Read the settings.
	 * @param anyPort whether a free port may replace the default port if that is in use
	 */
	public static MembershipSettings read(ClusterProperties cluster, Environment environment, @Nullable TlsContext tls,
			boolean anyPort, EarlierMembers earlier, @Nullable Neighbours neighbours) {
		check("port", cluster.port(), 0);
		check("advertised-port", cluster.advertisedPort(), 1);
		String host = cluster.advertisedAddress();
		require(host == null || AdvertisedAddress.isHost(host), "advertised-address", host,
				"Expected a host name or an IP address, without a port.");
		require(NAMESPACE.matcher(cluster.namespace()).matches(), "namespace", cluster.namespace(),
				"Expected 2 to 64 letters, digits, '.', '_' or '-', beginning and ending with a letter or digit.");
		require(cluster.startupTimeout().compareTo(Duration.ZERO) > 0, "startup-timeout", cluster.startupTimeout(),
				"Expected a duration longer than zero.");
		check(cluster.readiness());
		checkExpected(cluster);
		int listened = (cluster.port() != null) ? cluster.port() : DEFAULT_PORT;
		List<HostAndPort> seeds = HostAndPort.parseAll("rpcnet.cluster.seeds", cluster.seeds(),
				"Expected host:port, such as 'node-1.example.com:7946' or '[2001:db8::1]:7946'.");
		String advertised = (host != null) ? host : OneMachine.host("rpcnet.cluster", environment);
		return new MembershipSettings(new InetSocketAddress(cluster.address(), listened),
				anyPort && cluster.port() == null, advertised, cluster.advertisedPort(), seeds, earlier, neighbours,
				cluster.startup(), cluster.startupTimeout(), cluster.namespace(), tls);
	}

	private static void check(String name, @Nullable Integer port, int least) {
		require(port == null || (port >= least && port <= MAX_PORT), name, port,
				"Expected a port from %d to %d.".formatted(least, MAX_PORT));
	}

	private static void checkExpected(ClusterProperties cluster) {
		int size = cluster.expectedSize();
		require(size >= 0, "expected-size", size, "Expected the number of nodes, or 0 if it is not known.");
		require(cluster.onMinority() != OnMinority.OUT_OF_SERVICE || (size >= 3 && size % 2 == 1), "expected-size",
				size,
				"With 'rpcnet.cluster.on-minority' set to 'out-of-service', expected an odd number of "
						+ "3 or more: with two nodes, a crash of either would take both out of service. To get "
						+ "only a warning, set 'rpcnet.cluster.on-minority' to 'report'.");
	}

	private static void require(boolean valid, String name, @Nullable Object value, String reason) {
		PropertyChecks.require(valid, "rpcnet.cluster." + name, value, reason);
	}

	/**
	 * Reject impossible readiness properties, which nodes without a cluster also have.
	 */
	public static void check(ClusterProperties.Readiness settings) {
		require(settings.minWorkers() == null || settings.minWorkers() >= 0, "readiness.min-workers",
				settings.minWorkers(), "Expected 0 or more.");
		require(!settings.damping().isNegative(), "readiness.damping", settings.damping(),
				"Expected a duration of 0 or longer.");
		for (String name : settings.requiredContracts()) {
			require(!RelaxedName.of(name).letters().isEmpty(), "readiness.required-contracts", name,
					"Expected contract names, such as 'text.WordCount'.");
		}
	}

}
