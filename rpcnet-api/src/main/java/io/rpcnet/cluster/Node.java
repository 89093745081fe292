package io.rpcnet.cluster;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.rpcnet.Internal;

/**
 * A member of the cluster, as described by the metadata that it publishes.
 *
 * @param id the unique ID of the process, never reused
 * @param label the display name of the node in logs, the CLI and the web UI
 * @param role the role of the node in the cluster
 * @param state the state of the node
 * @param zone the failure domain that the node runs in, or null
 * @param region the region that the node runs in, or null
 * @param rpcAddress the RPC address, as host:port; null if the node hosts no services
 * @param gossipAddress the gossip address, as host:port; empty for this node before it
 * has joined
 * @param contracts the contracts that the node exports
 * @param weight the load balancing weight, relative to other nodes
 * @param applicationVersion the version of the application, or null when unknown
 * @param tags the tag values by name
 * @param application the name of the application, or null when unknown
 * @param webAddress the address of the application's web server, as http://host:port;
 * null when it has none
 * @param entries additional data that the application publishes, by name
 * @since 0.1.0
 */
public record Node(String id, String label, NodeRole role, NodeState state, @Nullable String zone,
		@Nullable String region, @Nullable String rpcAddress, String gossipAddress, List<NodeContract> contracts,
		int weight, @Nullable String applicationVersion, Map<String, String> tags, @Nullable String application,
		@Nullable String webAddress, Map<String, String> entries) {

	/**
	 * Create a node, copying contracts, tags and entries.
	 */
	public Node {
		contracts = List.copyOf(contracts);
		tags = Map.copyOf(tags);
		entries = Map.copyOf(entries);
	}

	/**
	 * Create a node without the name, web address and entries of its application.
	 * @param id the unique ID of the process
	 * @param label the display name of the node
	 * @param role the role of the node in the cluster
	 * @param state the state of the node
	 * @param zone the failure domain, or null
	 * @param region the region, or null
	 * @param rpcAddress the RPC address as host:port, or null
	 * @param gossipAddress the gossip address as host:port, or empty
	 * @param contracts the contracts that the node exports
	 * @param weight the load balancing weight
	 * @param applicationVersion the version of the application, or null if unknown
	 * @param tags the tag values by name
	 */
	public Node(String id, String label, NodeRole role, NodeState state, @Nullable String zone, @Nullable String region,
			@Nullable String rpcAddress, String gossipAddress, List<NodeContract> contracts, int weight,
			@Nullable String applicationVersion, Map<String, String> tags) {
		this(id, label, role, state, zone, region, rpcAddress, gossipAddress, contracts, weight, applicationVersion,
				tags, null, null, Map.of());
	}

	/**
	 * Return a builder for a node. By default the node is a {@link NodeRole#PEER} that is
	 * {@link NodeState#UP}, has a weight of 100, and has no addresses and no contracts.
	 * @param id the unique ID of the process, never reused
	 * @param label the display name of the node in logs, the CLI and the web UI
	 * @return the builder
	 */
	public static Builder builder(String id, String label) {
		return new Builder(id, label);
	}

	/**
	 * Return a builder that starts with the values of this node.
	 * @return the builder
	 */
	@Internal
	public Builder toBuilder() {
		return new Builder(this.id, this.label).role(this.role)
			.state(this.state)
			.zone(this.zone)
			.region(this.region)
			.rpcAddress(this.rpcAddress)
			.gossipAddress(this.gossipAddress)
			.contracts(this.contracts)
			.weight(this.weight)
			.applicationVersion(this.applicationVersion)
			.tags(this.tags)
			.application(this.application)
			.webAddress(this.webAddress)
			.entries(this.entries);
	}

	/**
	 * Return whether the node exports a contract in any version.
	 * @param contract the contract's name
	 * @return whether it is exported
	 */
	public boolean exports(String contract) {
		return this.contracts.stream().anyMatch((candidate) -> candidate.name().equals(contract));
	}

	/**
	 * Return whether the node exports one version of a contract.
	 * @param contract the contract's name
	 * @param version the contract's version
	 * @return whether it is exported
	 */
	public boolean exports(String contract, int version) {
		return this.contracts.contains(new NodeContract(contract, version));
	}

	/**
	 * Return whether the node has all of the given tags.
	 * @param tags the tag values by name; every node matches an empty map
	 * @return whether all tags match
	 */
	@Internal
	public boolean hasTags(Map<String, String> tags) {
		return tags.isEmpty() || this.tags.entrySet().containsAll(tags.entrySet());
	}

	/**
	 * Return whether the node can receive calls: it is up, is not a client, and has an
	 * RPC address.
	 * @return whether the node may be called
	 */
	@Internal
	public boolean isCallable() {
		return this.state == NodeState.UP && this.role != NodeRole.CLIENT && this.rpcAddress != null;
	}

	/**
	 * Builds a {@link Node}. Not thread-safe.
	 */
	public static final class Builder {

		private final String id;

		private final String label;

		private NodeRole role = NodeRole.PEER;

		private NodeState state = NodeState.UP;

		private @Nullable String zone;

		private @Nullable String region;

		private @Nullable String rpcAddress;

		private String gossipAddress = "";

		private List<NodeContract> contracts = List.of();

		private int weight = 100;

		private @Nullable String applicationVersion;

		private Map<String, String> tags = Map.of();

		private @Nullable String application;

		private @Nullable String webAddress;

		private Map<String, String> entries = Map.of();

		private Builder(String id, String label) {
			this.id = id;
			this.label = label;
		}

		/**
		 * Set the role.
		 * @param role the role of the node in the cluster
		 * @return this builder
		 */
		public Builder role(NodeRole role) {
			this.role = role;
			return this;
		}

		/**
		 * Set the state.
		 * @param state the state of the node
		 * @return this builder
		 */
		public Builder state(NodeState state) {
			this.state = state;
			return this;
		}

		/**
		 * Set the failure domain.
		 * @param zone the zone, or null
		 * @return this builder
		 */
		public Builder zone(@Nullable String zone) {
			this.zone = zone;
			return this;
		}

		/**
		 * Set the region.
		 * @param region the region, or null
		 * @return this builder
		 */
		public Builder region(@Nullable String region) {
			this.region = region;
			return this;
		}

		/**
		 * Set the RPC address.
		 * @param rpcAddress the address as host:port, or null if the node hosts no
		 * services
		 * @return this builder
		 */
		public Builder rpcAddress(@Nullable String rpcAddress) {
			this.rpcAddress = rpcAddress;
			return this;
		}

		/**
		 * Set the gossip address.
		 * @param gossipAddress the address as host:port, or empty
		 * @return this builder
		 */
		public Builder gossipAddress(String gossipAddress) {
			this.gossipAddress = gossipAddress;
			return this;
		}

		/**
		 * Set the exported contracts.
		 * @param contracts all contracts of the node
		 * @return this builder
		 */
		public Builder contracts(List<NodeContract> contracts) {
			this.contracts = contracts;
			return this;
		}

		/**
		 * Set the load balancing weight.
		 * @param weight the share of calls, relative to other nodes
		 * @return this builder
		 */
		public Builder weight(int weight) {
			this.weight = weight;
			return this;
		}

		/**
		 * Set the version of the application.
		 * @param applicationVersion the version, or null when unknown
		 * @return this builder
		 */
		public Builder applicationVersion(@Nullable String applicationVersion) {
			this.applicationVersion = applicationVersion;
			return this;
		}

		/**
		 * Set the tags.
		 * @param tags the tag values by name
		 * @return this builder
		 */
		public Builder tags(Map<String, String> tags) {
			this.tags = tags;
			return this;
		}

		/**
		 * Set the name of the application.
		 * @param application the name, or null when unknown
		 * @return this builder
		 */
		public Builder application(@Nullable String application) {
			this.application = application;
			return this;
		}

		/**
		 * Set the address of the web server.
		 * @param webAddress the address as http://host:port, or null without one
		 * @return this builder
		 */
		public Builder webAddress(@Nullable String webAddress) {
			this.webAddress = webAddress;
			return this;
		}

		/**
		 * Set the additional application data.
		 * @param entries the entry values by name
		 * @return this builder
		 */
		public Builder entries(Map<String, String> entries) {
			this.entries = entries;
			return this;
		}

		/**
		 * Create the node.
		 * @return a node with the values set so far
		 */
		public Node build() {
			return new Node(this.id, this.label, this.role, this.state, this.zone, this.region, this.rpcAddress,
					this.gossipAddress, this.contracts, this.weight, this.applicationVersion, this.tags,
					this.application, this.webAddress, this.entries);
		}

	}

}
