package io.rpcnet.internal.balancer.strategy;

import java.util.random.RandomGenerator;

import io.rpcnet.internal.balancer.node.NodeLoad;

/**
 * Decides which calls leave the preferred zone. Their share grows little by little while
 * other zones are much faster, and shrinks while they are not. If the own zone is slow
 * because of its load, this finds the share that it can take.
 * <p>
 * Threads may lose an update: see {@link NodeLoad}.
 */
final class Overflow {

	/** Each side always gets this share of the calls, to measure how fast it is. */
	private static final double MEASURED = 0.02;

	/** How many times as fast another zone has to be, as a natural logarithm. */
	private static final double MUCH_FASTER = Math.log(2);

	/**
	 * How long it takes until all calls have moved. This is longer than it takes to
	 * measure the nodes, so that the effect of some calls is known before others follow.
	 */
	private static final double MOVED_NANOS = 10e9;

	/** After a pause, a single comparison must not move many calls. */
	private static final double MAX_MOVED = 0.05;

	/**
	 * The few calls that measure a slow zone must come before its faults are forgiven.
	 */
	private static final double FORGIVEN_NANOS = 30e9;

	private double share = MEASURED;

	private long comparedAt;

	/**
	 * Compare the nodes that a call would go to.
	 * @param near the node of the preferred zone
	 * @param far the node of another zone
	 * @param now the time in nanoseconds
	 */
	void compare(NodeLoad near, NodeLoad far, long now) {
		double moved = Math.min(MAX_MOVED, Math.max(0, now - this.comparedAt) / MOVED_NANOS);
		double lead = effort(near) - effort(far);
		boolean faster = lead > MUCH_FASTER && lead * near.blame(now, FORGIVEN_NANOS) > MUCH_FASTER;
		this.share = Math.max(MEASURED, Math.min(1 - MEASURED, this.share + (faster ? moved : -moved)));
		this.comparedAt = now;
	}

	/**
	 * Return how long a call takes that is retried until it succeeds, as a logarithm.
	 */
	private static double effort(NodeLoad load) {
		return load.slowness() - Math.log(1 - load.failures());
	}

	/** Return whether the next call leaves the zone. */
	boolean next(RandomGenerator random) {
		return random.nextDouble() < this.share;
	}

}
