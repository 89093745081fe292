package io.rpcnet.internal.operations.view;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeState;

/**
 * A member of the cluster, or this node itself, as JSON. The components are those of
 * {@link Node}.
 *
 * @param id the id, or null outside of a cluster
 * @param label the label
 * @param role the role, in lower case
 * @param state the state, or null to leave it out
 * @param zone the zone
 * @param region the region
 * @param application the name of the application
 * @param applicationVersion the version of the application
 * @param rpcAddress the address for calls
 * @param gossipAddress the address for gossip
 * @param weight the weight
 * @param tags the tags
 * @param contracts the contracts, or null to leave them out
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Member(@Nullable String id, String label, String role, @Nullable NodeState state, @Nullable String zone,
		@Nullable String region, @Nullable String application, @Nullable String applicationVersion,
		@Nullable String rpcAddress, @Nullable String gossipAddress, int weight, Map<String, String> tags,
		@Nullable List<NodeContract> contracts) {

	/**
	 * Return a node as a member.
	 * @param node the node
	 * @return the member
	 */
	public static Member of(Node node) {
		return identity(node).with(node.state(), node.contracts());
	}

	/**
	 * Return a node without its state and contracts.
	 */
	public static Member identity(Node node) {
		return new Member(node.id(), node.label(), NodeViews.name(node.role()), null, node.zone(), node.region(),
				node.application(), node.applicationVersion(), node.rpcAddress(),
				node.gossipAddress().isEmpty() ? null : node.gossipAddress(), node.weight(), new TreeMap<>(node.tags()),
				null);
	}

	/**
	 * Return the same node with its state and contracts.
	 */
	Member with(NodeState state, List<NodeContract> contracts) {
		return new Member(this.id, this.label, this.role, state, this.zone, this.region, this.application,
				this.applicationVersion, this.rpcAddress, this.gossipAddress, this.weight, this.tags, contracts);
	}

}
