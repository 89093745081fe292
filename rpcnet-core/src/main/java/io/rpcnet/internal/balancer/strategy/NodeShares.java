package io.rpcnet.internal.balancer.strategy;

import java.util.Arrays;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.balancer.node.NodeLoad;

/**
 * The share of the calls that each of some nodes gets. It follows their weights, and is
 * smaller for nodes that are new, slow or fail. Immutable, and replaced some times a
 * second, so that a call only has to draw a number.
 */
public final class NodeShares {

	/** How long the shares are valid, and how much longer for each node. */
	private static final long VALID_NANOS = 10_000_000;

	private static final long VALID_NANOS_PER_NODE = 100_000;

	/** How long they are valid for each node if one of the nodes has a new fault. */
	private static final long FAULTY_NANOS_PER_NODE = 10_000;

	/** Up to so many times the mean latency, nodes are equal. */
	private static final double SLOW = 2;

	/** Down to this quality, nodes are also equal. */
	private static final double SOUND = 0.95;

	/**
	 * Lower ones count as this, so that all nodes are tried again after the same time.
	 */
	private static final double WORST = 0.3;

	/** A node that fails one of four calls gets a tenth of its share. */
	private static final int POWER = 8;

	/** Without faults, a node is forgiven half of them after this time. */
	private static final double FORGIVEN_NANOS = 3e9;

	/** The part of its share that a node keeps while it cannot be called. */
	private static final double UNAVAILABLE = 1e-5;

	private final long createdAt;

	/** What one call in flight counts at each node: less, the higher its weight. */
	private final double[] perCall;

	private final double[] missing;

	private final double[] latency;

	private final double[] quality;

	private final @Nullable WeightedDraw draw;

	public NodeShares(NodeConnection[] nodes, Balancing balancing) {
		long now = balancing.clock().getAsLong();
		this.createdAt = now;
		double[] weights = each(nodes,
				(node) -> balancing.isByCost() ? weight(node) * node.load().warmth(now, balancing.slowStart()) : 1);
		double weight = Arrays.stream(weights).sum() / nodes.length;
		this.perCall = Arrays.stream(weights).map((own) -> weight / own).toArray();
		this.missing = each(nodes, (node) -> node.load().missing(now));
		this.latency = each(nodes, (node) -> Math.exp(node.load().slowness()));
		double speed = 0;
		for (int i = 0; i < nodes.length; i++) {
			speed += weights[i] / weight / nodes.length / this.latency[i];
		}
		this.quality = new double[nodes.length];
		double[] shares = new double[nodes.length];
		for (int i = 0; i < nodes.length; i++) {
			this.latency[i] *= speed;
			this.quality[i] = balancing.isByCost() ? quality(this.latency[i], nodes[i].load(), now) : 1;
			shares[i] = weights[i] * this.quality[i] * (nodes[i].isResponsive() ? 1 : UNAVAILABLE);
		}
		boolean equal = Arrays.stream(shares).allMatch((share) -> share == shares[0]);
		this.draw = equal ? null : new WeightedDraw(shares);
	}

	private static double[] each(NodeConnection[] nodes, ToDoubleFunction<NodeConnection> value) {
		return Arrays.stream(nodes).mapToDouble(value).toArray();
	}

	/** Return the weight of a node, which other members may set to anything. */
	static int weight(NodeConnection node) {
		return Math.max(1, node.node().weight());
	}

	private static double quality(double latency, NodeLoad load, long now) {
		double quality = Math.min(1, SLOW / latency) * (1 - load.failures());
		return (quality < SOUND) ? Math.pow(Math.max(WORST, quality), POWER * load.blame(now, FORGIVEN_NANOS)) : 1;
	}

	boolean isOutdated(Balancing balancing) {
		return age(balancing) > VALID_NANOS + VALID_NANOS_PER_NODE * this.perCall.length;
	}

	/** Return whether a node has had a fault that these shares do not reflect. */
	boolean isOutdated(NodeLoad chosen, Balancing balancing) {
		return chosen.isFaultySince(this.createdAt) && age(balancing) > FAULTY_NANOS_PER_NODE * this.perCall.length;
	}

	private long age(Balancing balancing) {
		return balancing.clock().getAsLong() - this.createdAt;
	}

	boolean areEqual() {
		return this.draw == null;
	}

	int draw(RandomGenerator random) {
		return (this.draw != null) ? this.draw.next(random) : random.nextInt(this.perCall.length);
	}

	public double perCall(int node) {
		return this.perCall[node];
	}

	/**
	 * Return how busy a node is.
	 * @param inFlight the calls that it has not responded to
	 * @return these and those that errors have ended early, in proportion to its weight
	 */
	double load(int node, int inFlight, RandomGenerator random) {
		double early = this.missing[node];
		// Rounded at random, as the calls of other nodes are also whole numbers
		return (inFlight + ((early > 0) ? (int) (early + random.nextDouble()) : 0)) * this.perCall[node];
	}

	/** Return the latency of a node, relative to the mean. */
	public double latency(int node) {
		return this.latency[node];
	}

	/**
	 * Return what it costs to call a node: 1 if it is idle and sound, and more the
	 * busier, slower or less reliable it is.
	 */
	public double cost(int node, double load) {
		return (1 + load) / this.quality[node];
	}

}
