package io.rpcnet.cluster;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for cluster membership, bound to {@code rpcnet.cluster}.
 *
 * @param enabled Whether this node joins a cluster. Defaults to true if the node has an
 * RPC listener or seeds, or runs in development mode. An attached worker never joins.
 * @param address Network address that the gossip listener binds to. Defaults to all
 * addresses.
 * @param port TCP port of the gossip listener, or 0 for any free port, which is published
 * as 'local.rpcnet.cluster.port'. Defaults to 7946. If 7946 is in use, a node in
 * development mode, or with seeds but no RPC listener, uses a free port.
 * @param advertisedAddress Host name or IP address at which other members reach the
 * gossip listener. Defaults to 'rpcnet.cluster.address' if that is a specific address,
 * otherwise to a routable address of this machine.
 * @param advertisedPort Port at which other members reach the gossip listener. Defaults
 * to the bound port.
 * @param seeds Gossip addresses ('host:port') through which this node joins the cluster.
 * All DNS records of a host are used. Without seeds, the node starts a new cluster.
 * @param startup Startup behavior until another member is found: 'lazy' joins in the
 * background, 'wait' starts after 'rpcnet.cluster.startup-timeout' at the latest, and
 * 'fail-fast' then fails to start. A node without seeds other than itself never waits.
 * @param startupTimeout Maximum time to wait for another member if
 * 'rpcnet.cluster.startup' is 'wait' or 'fail-fast'.
 * @param namespace Name of the cluster, with 2 to 64 letters, digits and inner dots,
 * underscores or dashes. Nodes in different namespaces do not discover each other.
 * @param ssl TLS configuration for gossip between members.
 * @param readiness Conditions that must be met for this node to be ready.
 * @param expectedSize Number of nodes with 'rpcnet.cluster.expected-role' in a healthy
 * cluster, or 0 to disable network partition detection. A node that sees half of them or
 * fewer for five seconds, counting itself if it has that role, is in the minority.
 * @param expectedRole Role of the nodes that 'rpcnet.cluster.expected-size' counts.
 * @param onMinority Action of a node in the minority of a network partition: 'report'
 * logs a warning and sets a gauge. With 'out-of-service', which requires an odd expected
 * size of at least 3, the node is also not ready.
 * @since 0.1.0
 */
@ConfigurationProperties("rpcnet.cluster")
public record ClusterProperties(@Nullable Boolean enabled, @Nullable InetAddress address, @Nullable Integer port,
		@Nullable String advertisedAddress, @Nullable Integer advertisedPort, @DefaultValue List<String> seeds,
		@DefaultValue("lazy") Startup startup, @DefaultValue("30s") Duration startupTimeout,
		@DefaultValue("rpcnet") String namespace, @DefaultValue Ssl ssl, @DefaultValue Readiness readiness,
		@DefaultValue("0") int expectedSize, @DefaultValue("director") NodeRole expectedRole,
		@DefaultValue("report") OnMinority onMinority) {

	/**
	 * Create an instance, copying the seeds.
	 */
	public ClusterProperties {
		seeds = List.copyOf(seeds);
	}

	/**
	 * TLS configuration for gossip between members.
	 *
	 * @param enabled Whether gossip uses mutual TLS (mTLS).
	 * @param bundle Name of the SSL bundle for gossip. Defaults to
	 * 'rpcnet.server.ssl.bundle', and then to 'rpcnet.client.ssl.bundle'.
	 * @param peerIdentities DNS names, such as '*.shop.example.com', or SPIFFE IDs, one
	 * of which a member's certificate must match. By default, any trusted certificate is
	 * accepted.
	 */
	public record Ssl(@DefaultValue("true") boolean enabled, @Nullable String bundle,
			@DefaultValue List<String> peerIdentities) {

		/**
		 * Create an instance, copying the names.
		 */
		public Ssl {
			peerIdentities = List.copyOf(peerIdentities);
		}

	}

	/**
	 * Startup behavior while the node has not found another member.
	 */
	public enum Startup {

		/** Start immediately and join the cluster in the background. */
		LAZY,

		/** Wait for another member, and start anyway after the timeout. */
		WAIT,

		/** Wait for another member, and fail to start after the timeout. */
		FAIL_FAST

	}

	/**
	 * Action to take when the node does not see a majority of the expected nodes.
	 */
	public enum OnMinority {

		/** Log a warning and set a gauge for alerting. */
		REPORT,

		/**
		 * Also mark the node as not ready, so that a load balancer routes clients to
		 * other nodes.
		 */
		OUT_OF_SERVICE

	}

	/**
	 * Conditions that must be met for this node to be ready.
	 * <p>
	 * An unready node becomes ready again as soon as nothing is missing. Damping does not
	 * apply when the node resumes after a drain.
	 *
	 * @param minWorkers Number of available workers that this node needs to be ready,
	 * counting itself if it is a worker. Defaults to 1 for a director, otherwise to 0.
	 * @param requiredContracts Contracts that this or another node must export for this
	 * node to be ready. Case, dashes and dots in names are ignored.
	 * @param damping Time that a ready node stays ready after required workers or
	 * contracts become unavailable. It does not delay a drain.
	 */
	public record Readiness(@Nullable Integer minWorkers, @DefaultValue List<String> requiredContracts,
			@DefaultValue("3s") Duration damping) {

		/**
		 * Create an instance, copying the names.
		 */
		public Readiness {
			requiredContracts = List.copyOf(requiredContracts);
		}

	}

}
