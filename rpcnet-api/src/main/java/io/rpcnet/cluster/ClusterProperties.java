package io.rpcnet.cluster;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for cluster membership, bound to {@code rpcnet.cluster}.
 *
 * @param enabled Whether this node joins a cluster. Defaults to true if the node has an
 * RPC listener, if 'rpcnet.cluster.seeds' is set, or in development mode
 * ('rpcnet.dev.enabled'). A node never joins a cluster if 'rpcnet.node.attach-to' is set.
 * @param address Network address that the gossip listener binds to. Gossip uses TCP.
 * Defaults to all addresses.
 * @param port TCP port of the gossip listener. Defaults to 7946. If that port is in use,
 * a node in development mode, or with seeds but no RPC listener, uses any free port. Set
 * to 0 to use any free port, which is then available as 'local.rpcnet.cluster.port'.
 * @param advertisedAddress Host name or IP address, without a port, that other members
 * use to connect to the gossip listener. Defaults to 'rpcnet.cluster.address' if that is
 * a specific address, otherwise to a routable address of this machine.
 * @param advertisedPort Port that other members use to connect to the gossip listener.
 * Defaults to the bound port.
 * @param seeds Gossip addresses of the members through which this node joins the cluster,
 * as a list of 'host:port'. All DNS records of a host are used. Without seeds, the node
 * starts a new cluster that other nodes can join.
 * @param startup Startup behavior while this node has not found another member: 'lazy'
 * starts immediately and joins in the background, 'wait' waits up to
 * 'rpcnet.cluster.startup-timeout' and then starts anyway, and 'fail-fast' fails to start
 * after that timeout. A node does not wait if it has no seeds or is its own only seed.
 * @param startupTimeout Maximum time to wait for another member at startup if
 * 'rpcnet.cluster.startup' is 'wait' or 'fail-fast'. Must be greater than zero.
 * @param namespace Name of the cluster. Nodes in different namespaces do not discover
 * each other. Must be 2 to 64 letters, digits, dots, underscores or dashes, and must
 * start and end with a letter or digit.
 * @param ssl TLS configuration for gossip between members.
 * @param readiness Conditions that must be met for this node to be ready.
 * @param expectedSize Number of nodes with the role 'rpcnet.cluster.expected-role' in a
 * healthy cluster, used to detect a network partition (split brain). A node that sees
 * half of them or fewer for five seconds, counting itself if it has that role, is in the
 * minority and applies 'rpcnet.cluster.on-minority'. Set to 0 to disable the detection.
 * @param expectedRole Role of the nodes that 'rpcnet.cluster.expected-size' counts.
 * @param onMinority Action to take when this node sees no more than half of the nodes
 * that 'rpcnet.cluster.expected-size' specifies: 'report' logs a warning and sets a gauge
 * for alerting, and 'out-of-service' also marks the node as not ready, so that a load
 * balancer routes clients to other nodes. The value 'out-of-service' requires an odd
 * expected size of at least 3.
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
	@ConstructorBinding
	public ClusterProperties {
		seeds = List.copyOf(seeds);
	}

	/**
	 * Create an instance without network partition detection.
	 * @param enabled whether to join a cluster, or null for the default
	 * @param address the address to bind to, or null for all addresses
	 * @param port the gossip port, or null for 7946
	 * @param advertisedAddress the host that other members connect to, or null for the
	 * default
	 * @param advertisedPort the port that other members connect to, or null for the bound
	 * port
	 * @param seeds the seed addresses, as host:port
	 * @param startup the startup behavior
	 * @param startupTimeout the maximum time to wait for another member at startup
	 * @param namespace the name of the cluster
	 * @param ssl the TLS configuration
	 * @param readiness the readiness conditions
	 */
	public ClusterProperties(@Nullable Boolean enabled, @Nullable InetAddress address, @Nullable Integer port,
			@Nullable String advertisedAddress, @Nullable Integer advertisedPort, List<String> seeds, Startup startup,
			Duration startupTimeout, String namespace, Ssl ssl, Readiness readiness) {
		this(enabled, address, port, advertisedAddress, advertisedPort, seeds, startup, startupTimeout, namespace, ssl,
				readiness, 0, NodeRole.DIRECTOR, OnMinority.REPORT);
	}

	/**
	 * TLS configuration for gossip between members.
	 *
	 * @param enabled Whether gossip uses mutual TLS (mTLS).
	 * @param bundle Name of the SSL bundle for gossip, which contains this node's
	 * certificate, its private key and the certificate authority (CA) of the cluster.
	 * Defaults to 'rpcnet.server.ssl.bundle', and then to 'rpcnet.client.ssl.bundle'.
	 * @param peerIdentities Identities that are accepted in the certificates of other
	 * members. Each entry is a DNS name, such as '*.shop.example.com', or a SPIFFE ID,
	 * such as 'spiffe://example.com/shop/*'. A member's certificate must match at least
	 * one entry. By default, any certificate from a trusted CA is accepted.
	 */
	public record Ssl(@DefaultValue("true") boolean enabled, @Nullable String bundle,
			@DefaultValue List<String> peerIdentities) {

		/**
		 * Create an instance, copying the names.
		 */
		@ConstructorBinding
		public Ssl {
			peerIdentities = List.copyOf(peerIdentities);
		}

		/**
		 * Create an instance that accepts any certificate from a trusted CA.
		 * @param enabled whether gossip uses mutual TLS
		 * @param bundle the name of the SSL bundle, or null for the server's bundle
		 */
		public Ssl(boolean enabled, @Nullable String bundle) {
			this(enabled, bundle, List.of());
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
	 *
	 * @param minWorkers Minimum number of workers that must be available for this node to
	 * be ready, including this node if it is a worker. Must not be negative. Defaults to
	 * 1 for a director and 0 for other roles.
	 * @param requiredContracts Names of the contracts that must be available for this
	 * node to be ready. Each contract must be exported by at least one node, which can be
	 * this node. Case, dashes and dots in names are ignored.
	 * @param damping Time that a ready node stays ready after required workers or
	 * contracts become unavailable. Set to 0 for no delay. A node that starts draining is
	 * always marked as not ready immediately.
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
