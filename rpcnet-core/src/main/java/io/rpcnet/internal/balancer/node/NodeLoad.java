package io.rpcnet.internal.balancer.node;

import io.rpcnet.internal.net.EventLoops;

/**
 * What this application has learned about one node from its responses. All connections to
 * the node share it, one after the other.
 * <p>
 * Written by event loops with each response, and read by {@code NodeShares} some times a
 * second. Fields are plain, because a lost update changes little, and an atomic one costs
 * more than choosing the node.
 */
public final class NodeLoad {

	/**
	 * The most that one response counts beside those before it. A single one must not
	 * decide, even if the last one was long ago.
	 */
	private static final double MAX_SHARE = 0.1;

	/** The least that it counts, however many come in a second. */
	private static final double LEAST_SHARE = 0.01;

	/** If there are many responses, those of about this time are averaged. */
	private static final double DECISIVE_NANOS = 5e8;

	/**
	 * A node that fails all calls has this share of failures, so that it stays below 1.
	 */
	private static final double MAX_FAILURES = 0.99;

	/** From this slowness on, fast responses are a sign that the node has recovered. */
	private static final double NOTICEABLE = 0.5;

	/** Without calls, half of what was learned is forgotten after this time. */
	private static final double FORGOTTEN_NANOS = 1800e9;

	/** The calls that errors have ended early are averaged over this time. */
	private static final double AVERAGED_NANOS = 3e8;

	/** In so little time, nothing is forgotten that is worth calculating. */
	private static final long SHORT_NANOS = 10_000_000;

	/** The weight of a new node grows in steps of this size. */
	private static final double WARMTH_STEP = 0.1;

	private double slowness;

	private double failures;

	private long heardAt;

	/** When the node last failed a call, or was as slow as before. */
	private long faultAt;

	private double missing;

	private long missingAt;

	private long usedSince;

	/** Written after {@link #usedSince}, and read before it. */
	private volatile boolean used;

	/** Record that a call to the node begins. */
	public void use() {
		if (!this.used) {
			use(EventLoops.arrival());
		}
	}

	/** Begin slow start again with the next call, because the node has become ready. */
	void restartSlowStart() {
		this.used = false;
	}

	public void use(long now) {
		if (!this.used) {
			this.usedSince = now;
			this.used = true;
		}
	}

	/**
	 * Return how much of its weight the node gets, as its JVM may have just started. The
	 * value grows in steps, so that nodes which were first called at about the same time
	 * remain equal.
	 * @param now the time in nanoseconds
	 * @param slowStart how long it takes to get the full weight, in nanoseconds
	 * @return a tenth to 1
	 */
	public double warmth(long now, long slowStart) {
		if (slowStart <= 0) {
			return 1;
		}
		double age = this.used ? (double) (now - this.usedSince) / slowStart : 0;
		return Math.min(1, Math.max(1, Math.round(age / WARMTH_STEP)) * WARMTH_STEP);
	}

	/**
	 * Return how many times as long as others the node takes to respond, as a natural
	 * logarithm. In a mean of logarithms, a few very slow responses count less than many
	 * that are rather slow. Only the difference between two nodes has a meaning.
	 */
	public double slowness() {
		return this.slowness;
	}

	/** Return the share of the last calls that the node has failed. */
	public double failures() {
		return this.failures;
	}

	/**
	 * Return how far the faults of the node still count.
	 * @param now the time in nanoseconds
	 * @param halfLife after which time they count half, in nanoseconds
	 * @return 1 after a fault, and less the longer ago it was
	 */
	public double blame(long now, double halfLife) {
		return remaining(now - this.faultAt, halfLife);
	}

	public boolean isFaultySince(long time) {
		return this.faultAt - time > 0;
	}

	/**
	 * Return how much a response that comes now counts beside those before it.
	 * @param now the time in nanoseconds
	 */
	double share(long now) {
		return Math.max(LEAST_SHARE, Math.min(MAX_SHARE, (now - this.heardAt) / DECISIVE_NANOS));
	}

	/**
	 * Record a response.
	 * @param surprise how many times as long as expected of this node it took, as a
	 * natural logarithm
	 * @param now the time in nanoseconds
	 */
	public void responded(double surprise, long now) {
		if (this.slowness > NOTICEABLE && surprise > -this.slowness / 2) {
			this.faultAt = now;
		}
		learn(surprise, 0, now);
	}

	/**
	 * Record a failure of the node, which reveals nothing about its latency.
	 * @param now the time in nanoseconds
	 */
	void failed(long now) {
		this.faultAt = now;
		learn(0, MAX_FAILURES, now);
	}

	private void learn(double surprise, double failed, long now) {
		double share = share(now);
		double known = remaining(now - this.heardAt, FORGOTTEN_NANOS);
		this.slowness = known * this.slowness + share * surprise;
		this.failures = known * this.failures + MAX_SHARE * (failed - known * this.failures);
		this.heardAt = now;
	}

	/**
	 * Record that an error has ended a call early. The node must not seem less busy than
	 * others for it.
	 * @param nanos how much longer a response would have taken
	 * @param now the time in nanoseconds
	 */
	void endedEarly(double nanos, long now) {
		this.missing = missing(now) + nanos / AVERAGED_NANOS;
		this.missingAt = now;
	}

	/**
	 * Return how many more calls would be in flight if errors took as long as responses.
	 * By Little's law, this is the rate of errors, multiplied by the time that each
	 * saves.
	 * @param now the time in nanoseconds
	 */
	public double missing(long now) {
		return (this.missing > 0) ? this.missing * Math.exp(-Math.max(0, now - this.missingAt) / AVERAGED_NANOS) : 0;
	}

	private static double remaining(long nanos, double halfLife) {
		// Also negative, as threads differ slightly in what they take for the present
		return (nanos < SHORT_NANOS) ? 1 : Math.pow(0.5, nanos / halfLife);
	}

}
