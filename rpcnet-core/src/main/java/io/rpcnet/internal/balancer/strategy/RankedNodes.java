package io.rpcnet.internal.balancer.strategy;

import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.wire.NodeReadiness;

/**
 * Nodes that can take a call, grouped by the readiness that they had at one time. A group
 * gets calls only while no better one has a responsive node. Thread-safe.
 */
final class RankedNodes {

	private final List<NodeConnection> nodes;

	private final Function<List<NodeConnection>, ZonedNodes> zones;

	/** The best first. Usually all nodes are ready, and there is one group. */
	private final Rank[] ranks;

	RankedNodes(List<NodeConnection> nodes, Function<List<NodeConnection>, ZonedNodes> zones) {
		this.nodes = nodes;
		this.zones = zones;
		this.ranks = nodes.stream()
			.collect(Collectors.groupingBy((node) -> node.readiness().rank(), TreeMap::new, Collectors.toList()))
			.entrySet()
			.stream()
			.map((group) -> new Rank(group.getKey(), zones.apply(group.getValue())))
			.toArray(Rank[]::new);
	}

	/**
	 * Choose a node, and one that refuses calls only if no other is connected.
	 * @param affinity the key whose node is preferred, or null for any node
	 * @return its connection, or null when none is connected
	 */
	@Nullable NodeConnection pick(@Nullable String affinity) {
		NodeConnection fallback = null;
		for (Rank rank : this.ranks) {
			NodeConnection chosen = (affinity != null) ? rank.nodes().pick(affinity) : rank.nodes().pick();
			if (chosen == null) {
				continue;
			}
			if (chosen.readiness().rank() != rank.value()) {
				// These groups are about to be replaced
				return new RankedNodes(this.nodes, this.zones).pick(affinity);
			}
			if (!chosen.isUnresponsive() && rank.value() != NodeReadiness.REFUSING.rank()) {
				return chosen;
			}
			fallback = (fallback != null) ? fallback : chosen;
		}
		return fallback;
	}

	private record Rank(int value, ZonedNodes nodes) {
	}

}
