package io.rpcnet.internal.cluster;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeJoined;
import io.rpcnet.cluster.NodeRegistry;
import io.rpcnet.internal.cluster.metadata.NodeDescriber;
import io.rpcnet.internal.log.WarningThrottle;

/**
 * Warns when a remembered address leads only to unknown members. A node of another
 * cluster may have been given the address, and the two clusters then merge. The merge is
 * not prevented, because a member that was replaced looks the same. Thread-safe.
 */
final class ReusedAddresses {

	private final WarningThrottle warnings = new WarningThrottle(LoggerFactory.getLogger(ClusterMembership.class));

	private final NodeRegistry nodes;

	private final LostMembers lost;

	private final EarlierMembers earlier;

	// By remembered address, until the node at this address joins
	private final Map<String, Response> doubtful = new ConcurrentHashMap<>();

	/**
	 * Create a check.
	 * @param lost the members that this process has lost
	 * @param earlier the addresses that an earlier process has stored
	 */
	ReusedAddresses(NodeRegistry nodes, LostMembers lost, EarlierMembers earlier) {
		this.nodes = nodes;
		this.lost = lost;
		this.earlier = earlier;
	}

	/**
	 * Examine a SYNC_ACK.
	 * @param sender the gossip address of its sender
	 * @param seeds tests whether an address is that of a seed
	 * @param listed returns the addresses of the members that it lists, with an empty one
	 * for each record that was dropped as a repetition
	 */
	void responded(String sender, Predicate<String> seeds, Supplier<List<String>> listed) {
		Set<String> known = this.nodes.all()
			.stream()
			.map(Node::gossipAddress)
			.collect(Collectors.toCollection(HashSet::new));
		if (known.contains(sender) || seeds.test(sender)) {
			return;
		}
		Set<String> remembered = remembered();
		this.doubtful.keySet().retainAll(remembered);
		if (remembered.contains(sender)) {
			known.addAll(remembered);
			examine(sender, listed.get(),
					(address) -> address.isEmpty() || known.contains(address) || seeds.test(address));
		}
	}

	private Set<String> remembered() {
		Set<String> addresses = new HashSet<>(this.lost.all());
		this.earlier.addresses().forEach((address) -> addresses.add(address.toString()));
		return addresses;
	}

	private void examine(String sender, List<String> listed, Predicate<String> known) {
		List<String> others = listed.stream().filter((address) -> !address.equals(sender)).toList();
		// The sender has just added this node, so one known member is always listed
		if (others.stream().filter(known).count() <= 1) {
			this.doubtful.putIfAbsent(sender, new Response(this.lost.at(sender), others.stream().allMatch(known)));
		}
	}

	/**
	 * Warn if a node has joined through a doubtful address. Nodes of other namespaces
	 * respond, but never join.
	 */
	void changed(ClusterEvent event) {
		Node node = event.node();
		Response response = (event instanceof NodeJoined) ? this.doubtful.remove(node.gossipAddress()) : null;
		if (response != null && !response.isFromReturning(node)) {
			this.warnings.warn("The address {} of a former member now leads only to unknown members, such as "
					+ "{}. If they belong to another cluster, the two clusters have merged: give each "
					+ "cluster a different 'rpcnet.cluster.namespace'", node.gossipAddress(), node.label());
		}
	}

	/**
	 * A SYNC_ACK that lists no other known member.
	 *
	 * @param previous the member that was lost at the address, or null if only the
	 * address is remembered
	 * @param alone whether the sender lists no unknown member either
	 */
	private record Response(@Nullable Node previous, boolean alone) {

		// After a full outage, each member that restarts is alone at first
		private boolean isFromReturning(Node node) {
			if (this.previous == null) {
				return this.alone;
			}
			return this.previous.id().equals(node.id())
					|| (this.alone && NodeDescriber.stableName(this.previous).equals(NodeDescriber.stableName(node)));
		}

	}

}
