package io.rpcnet.internal.balancer.strategy;

import java.util.Arrays;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.balancer.node.NodeConnection;

/**
 * Assigns keys to nodes, equally for all callers. When a node leaves, only its own keys
 * move. Labels are hashed, so a node that restarts with its label gets its keys back.
 * Immutable.
 *
 * @see "Thaler, Ravishankar: Using Name-Based Mappings to Increase Hit Rates, 1998"
 */
final class Rendezvous {

	private static final int MANY_CALLS = 10;

	private final NodeConnection[] nodes;

	private final long[] hashes;

	/** The weight of each node relative to the highest. */
	private final double[] weights;

	Rendezvous(NodeConnection[] nodes) {
		this.nodes = nodes;
		this.hashes = new long[nodes.length];
		Map<String, Long> counts = Arrays.stream(nodes)
			.collect(Collectors.groupingBy((node) -> node.primary().label(), Collectors.counting()));
		for (int i = 0; i < nodes.length; i++) {
			String label = nodes[i].primary().label();
			this.hashes[i] = hash((counts.getOrDefault(label, 0L) > 1) ? nodes[i].primary().id() : label);
		}
		double highest = Arrays.stream(nodes).mapToInt(NodeShares::weight).max().orElse(1);
		this.weights = Arrays.stream(nodes).mapToDouble((node) -> NodeShares.weight(node) / highest).toArray();
	}

	/**
	 * Return the node of a key, or its next node if that one is overloaded or
	 * unresponsive.
	 * @return null when no node is connected
	 */
	@Nullable NodeConnection pick(String key) {
		long hash = hash(key);
		NodeConnection responsive = pick(hash, NodeConnection::isResponsive);
		return (responsive != null) ? responsive : pick(hash, NodeConnection::isUsable);
	}

	private @Nullable NodeConnection pick(long hash, Predicate<NodeConnection> condition) {
		NodeConnection best = null;
		NodeConnection next = null;
		double bestScore = Double.NEGATIVE_INFINITY;
		double nextScore = Double.NEGATIVE_INFINITY;
		for (int i = 0; i < this.nodes.length; i++) {
			double score = score(i, hash);
			if (score <= nextScore || !condition.test(this.nodes[i])) {
				continue;
			}
			if (score > bestScore) {
				next = best;
				nextScore = bestScore;
				best = this.nodes[i];
				bestScore = score;
			}
			else {
				next = this.nodes[i];
				nextScore = score;
			}
		}
		return (next != null && best != null && isOverloaded(best)) ? next : best;
	}

	private double score(int node, long key) {
		double drawn = ((mix(this.hashes[node] ^ key) >>> 11) + 1) * 0x1p-53;
		// The logarithm is only needed to compare different weights
		return (this.weights[node] == 1) ? drawn : Math.pow(drawn, 1 / this.weights[node]);
	}

	private boolean isOverloaded(NodeConnection node) {
		int calls = node.inFlight();
		return calls > MANY_CALLS
				&& calls > 2 * Arrays.stream(this.nodes).mapToInt(NodeConnection::inFlight).average().orElse(0);
	}

	/**
	 * Fowler, Noll and Vo's hash. {@code String.hashCode()} is equal for many strings.
	 */
	private static long hash(String text) {
		long hash = 0xcbf29ce484222325L;
		for (int i = 0; i < text.length(); i++) {
			hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
		}
		return mix(hash);
	}

	/** The last steps of MurmurHash3, after which all bits depend on each other. */
	private static long mix(long hash) {
		long mixed = (hash ^ (hash >>> 33)) * 0xff51afd7ed558ccdL;
		mixed = (mixed ^ (mixed >>> 33)) * 0xc4ceb9fe1a85ec53L;
		return mixed ^ (mixed >>> 33);
	}

}
