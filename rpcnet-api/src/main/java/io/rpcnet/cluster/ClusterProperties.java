package io.rpcnet.cluster;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of membership in the cluster, read from {@code rpcnet.cluster}.
 *
 * @param enabled Whether this node is a member of a cluster. By default it is one if it
 * has an RPC listener or seeds.
 * @param address Network address that the gossip listener binds to. By default all.
 * @param port Port of the gossip listener, 7946 by default; 0 takes any free one.
 * @param advertisedAddress Host that other members connect to. By default the bound
 * address if it is a specific one, otherwise a routable address of this machine.
 * @param advertisedPort Port that other members connect to. By default the bound one.
 * @param seeds Addresses, as host:port, of members to join through. All DNS records of a
 * host are used. Without seeds, the node waits for others to join it.
 * @param startup Whether the start waits for another member. With lazy, the node starts
 * alone and joins in the background; with wait, it does so after the timeout; with
 * fail-fast, the start fails after the timeout. A node that has no seeds, or only itself
 * as one, does not wait.
 * @param startupTimeout How long the start waits for another member, with wait and
 * fail-fast.
 * @param namespace Name of the cluster. Members of different namespaces do not see each
 * other.
 * @param ssl TLS of the gossip between members.
 * @param readiness Conditions for this node to be ready.
 * @param expectedSize How many nodes of the expected role there are when all is well; 0
 * if that is not known. A node that sees half of them or fewer for 5 seconds, itself
 * included, is in the minority: it is probably cut off from the others.
 * @param expectedRole Role of the nodes that are expected.
 * @param onMinority What a node in the minority does. With report, it logs a warning, and
 * sets a gauge for an alert; with out-of-service, it is also not ready, so that a
 * balancer sends clients to others. That needs an odd expected size of 3 or more.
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
	 * Create the settings, copying the seeds.
	 */
	@ConstructorBinding
	public ClusterProperties {
		seeds = List.copyOf(seeds);
	}

	/**
	 * Create the settings of a node that expects no certain number of others.
	 * @param enabled as above
	 * @param address as above
	 * @param port as above
	 * @param advertisedAddress as above
	 * @param advertisedPort as above
	 * @param seeds as above
	 * @param startup as above
	 * @param startupTimeout as above
	 * @param namespace as above
	 * @param ssl as above
	 * @param readiness as above
	 */
	public ClusterProperties(@Nullable Boolean enabled, @Nullable InetAddress address, @Nullable Integer port,
			@Nullable String advertisedAddress, @Nullable Integer advertisedPort, List<String> seeds, Startup startup,
			Duration startupTimeout, String namespace, Ssl ssl, Readiness readiness) {
		this(enabled, address, port, advertisedAddress, advertisedPort, seeds, startup, startupTimeout, namespace, ssl,
				readiness, 0, NodeRole.DIRECTOR, OnMinority.REPORT);
	}

	/**
	 * TLS settings of the gossip between members.
	 *
	 * @param enabled Whether gossip is encrypted and both sides need a certificate.
	 * @param bundle Name of the SSL bundle with this node's certificate, its key and the
	 * certificate authority of the cluster. By default that of the RPC listener.
	 * @param peerIdentities DNS names, such as *.shop.example.com, and SPIFFE IDs, such
	 * as spiffe://example.com/shop/*. The certificate of a member must match one of them.
	 * By default any certificate of the authority is accepted.
	 */
	public record Ssl(@DefaultValue("true") boolean enabled, @Nullable String bundle,
			@DefaultValue List<String> peerIdentities) {

		/**
		 * Create the settings, copying the names.
		 */
		@ConstructorBinding
		public Ssl {
			peerIdentities = List.copyOf(peerIdentities);
		}

		/**
		 * Create the settings of a node that accepts any certificate of its authority.
		 * @param enabled as above
		 * @param bundle as above
		 */
		public Ssl(boolean enabled, @Nullable String bundle) {
			this(enabled, bundle, List.of());
		}

	}

	/**
	 * Whether the start waits for another member.
	 */
	public enum Startup {

		/** Starts alone, and joins in the background. */
		LAZY,

		/** Waits for another member, and starts alone after the timeout. */
		WAIT,

		/** Waits for another member, and fails after the timeout. */
		FAIL_FAST

	}

	/**
	 * What a node does that does not see a majority of the expected nodes.
	 */
	public enum OnMinority {

		/** Logs a warning, and sets a gauge for an alert. */
		REPORT,

		/** Is not ready either, so that a balancer sends clients to others. */
		OUT_OF_SERVICE

	}

	/**
	 * Conditions for this node to be ready.
	 *
	 * @param minWorkers How many workers must be available, including this node if it is
	 * one. By default 1 for a director, otherwise 0.
	 * @param requiredContracts Names of contracts that at least one node must export,
	 * which may be this one. Case, dashes and dots do not matter.
	 * @param damping How long a node stays ready after workers or contracts are lost; 0
	 * for no delay. Draining takes effect at once.
	 */
	public record Readiness(@Nullable Integer minWorkers, @DefaultValue List<String> requiredContracts,
			@DefaultValue("3s") Duration damping) {

		/**
		 * Create the settings, copying the names.
		 */
		public Readiness {
			requiredContracts = List.copyOf(requiredContracts);
		}

	}

}
