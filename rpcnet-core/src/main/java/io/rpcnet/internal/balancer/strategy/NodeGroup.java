package io.rpcnet.internal.balancer.strategy;

import java.util.List;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.balancer.node.NodeConnection;

/**
 * Nodes that share calls. Thread-safe.
 * <p>
 * Two nodes are drawn in proportion to their {@link NodeShares}, and the less busy one is
 * chosen. Two are enough for a spread that is nearly as even as if all were compared. The
 * time does not depend on the number of nodes, and callers do not all run to the same
 * one.
 *
 * @see "Mitzenmacher: The Power of Two Choices in Randomized Load Balancing, 2001"
 */
final class NodeGroup {

	/** A node with more calls in flight has to compete with another one. */
	private static final int MANY_CALLS = 10;

	private final NodeConnection[] nodes;

	private final Balancing balancing;

	private volatile @Nullable NodeShares shares;

	private volatile @Nullable Rendezvous rendezvous;

	NodeGroup(List<NodeConnection> nodes, Balancing balancing) {
		this.nodes = nodes.toArray(NodeConnection[]::new);
		this.balancing = balancing;
	}

	boolean isEmpty() {
		return this.nodes.length == 0;
	}

	/** Choose a node, or return null when none is connected. */
	@Nullable NodeConnection pick() {
		if (this.nodes.length < 2) {
			return (this.nodes.length == 1 && this.nodes[0].isUsable()) ? this.nodes[0] : null;
		}
		NodeShares known = this.shares;
		if (known == null || known.isOutdated(this.balancing)) {
			known = renewed();
		}
		int chosen = choose(known);
		if (known.isOutdated(this.nodes[chosen].load(), this.balancing)) {
			chosen = choose(renewed());
		}
		return this.nodes[chosen].isResponsive() ? this.nodes[chosen] : anyFrom(chosen);
	}

	private NodeShares renewed() {
		NodeShares renewed = new NodeShares(this.nodes, this.balancing);
		this.shares = renewed;
		return renewed;
	}

	private int choose(NodeShares known) {
		RandomGenerator random = this.balancing.random().get();
		int one = known.draw(random);
		// With equal shares, two different nodes are compared. With others, the shares
		// are exact because a node may be drawn twice
		int other = known.areEqual() ? anyBut(one, random) : known.draw(random);
		double load = load(one, known, random);
		if (other != one) {
			return better(one, load, other, load(other, known, random), known);
		}
		if (load > MANY_CALLS) {
			other = anyBut(one, random);
			return better(one, known.cost(one, load), other, known.cost(other, load(other, known, random)), known);
		}
		return one;
	}

	private double load(int node, NodeShares known, RandomGenerator random) {
		return known.load(node, this.nodes[node].inFlight(), random);
	}

	/**
	 * Choose the node of a key, or return null when none is connected.
	 */
	@Nullable NodeConnection pick(String key) {
		Rendezvous known = this.rendezvous;
		if (known == null) {
			known = new Rendezvous(this.nodes);
			this.rendezvous = known;
		}
		return known.pick(key);
	}

	private int anyBut(int one, RandomGenerator random) {
		return (one + 1 + random.nextInt(this.nodes.length - 1)) % this.nodes.length;
	}

	private int better(int one, double cost, int other, double otherCost, NodeShares known) {
		if (!this.nodes[one].isResponsive() || !this.nodes[other].isResponsive()) {
			return this.nodes[one].isResponsive() ? one : other;
		}
		// A node of low weight is either idle or busier than others. One call more or
		// less must not decide, or it would get more than its share
		double step = Math.abs(known.perCall(one) - known.perCall(other));
		return (cost - otherCost <= step) ? one : other;
	}

	private @Nullable NodeConnection anyFrom(int start) {
		NodeConnection unresponsive = null;
		for (int i = 0; i < this.nodes.length; i++) {
			NodeConnection candidate = this.nodes[(start + i) % this.nodes.length];
			if (candidate.isResponsive()) {
				return candidate;
			}
			if (unresponsive == null && candidate.isUsable()) {
				unresponsive = candidate;
			}
		}
		// If all nodes are unresponsive, this one or the network is more likely at fault
		return unresponsive;
	}

}
