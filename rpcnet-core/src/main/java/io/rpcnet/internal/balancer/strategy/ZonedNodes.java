package io.rpcnet.internal.balancer.strategy;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.balancer.node.NodeConnection;

/**
 * Nodes that can take a call, those of the preferred zone apart from all others.
 * Thread-safe.
 */
final class ZonedNodes {

	private final Balancing balancing;

	private final NodeGroup near;

	private final NodeGroup far;

	private final Overflow overflow;

	/**
	 * Create the groups.
	 * @param overflow decides which calls leave the preferred zone
	 */
	ZonedNodes(List<NodeConnection> nodes, Balancing balancing, Overflow overflow) {
		this.overflow = overflow;
		this.balancing = balancing;
		String zone = balancing.zone();
		this.near = new NodeGroup(
				(zone != null) ? nodes.stream().filter((node) -> zone.equals(node.node().zone())).toList() : nodes,
				balancing);
		this.far = new NodeGroup(
				(zone != null) ? nodes.stream().filter((node) -> !zone.equals(node.node().zone())).toList() : List.of(),
				balancing);
	}

	/** Choose a node, or return null when none is connected. */
	@Nullable NodeConnection pick() {
		NodeConnection chosen = this.near.pick();
		if (this.far.isEmpty()) {
			return chosen;
		}
		NodeConnection other = this.far.pick();
		if (chosen == null || other == null || chosen.isUnresponsive() || other.isUnresponsive()) {
			return preferResponsive(chosen, other);
		}
		if (this.balancing.isByCost()) {
			this.overflow.compare(chosen.load(), other.load(), this.balancing.clock().getAsLong());
		}
		return this.overflow.next(this.balancing.random().get()) ? other : chosen;
	}

	/**
	 * Choose the node of a key, or return null when none is connected.
	 */
	@Nullable NodeConnection pick(String key) {
		NodeConnection chosen = this.near.pick(key);
		return (chosen != null && !chosen.isUnresponsive()) ? chosen : preferResponsive(chosen, this.far.pick(key));
	}

	private static @Nullable NodeConnection preferResponsive(@Nullable NodeConnection near,
			@Nullable NodeConnection far) {
		if (near == null || far == null) {
			return (near != null) ? near : far;
		}
		return (near.isUnresponsive() && !far.isUnresponsive()) ? far : near;
	}

}
