package io.rpcnet.internal.server.pool;

/**
 * Estimates how long the blocking handler of one method holds a thread. The estimates are
 * optimistic, because calls are rejected on their basis: neither a cold start nor a stall
 * nor earlier slow calls make a burst of fast calls look slow. Not thread-safe.
 */
final class ServiceTime {

	/** A stall delays the calls of at most two rounds, so one of three is unaffected. */
	private static final int ROUNDS = 3;

	private static final int MIN_ROUND_SIZE = 3;

	/** The mean of a backlog follows about this many calls. */
	private static final int AVERAGED = 100;

	/** By this factor, calls are too slow for the load alone to be the cause. */
	private static final int SLOWDOWN = 10;

	private final int roundSize;

	/** The mean of each recent round, in nanoseconds. 0 until it is measured. */
	private final long[] means = new long[ROUNDS];

	private final long[] minimums = new long[ROUNDS];

	private int round;

	private int count;

	private long sum;

	private long minimum = Long.MAX_VALUE;

	/** The mean when the backlog began, or 0 if it is unknown. */
	private long usual;

	private int backlogCount;

	private long backlogMean;

	/**
	 * The mean of the backlog, less its standard error if times vary as much as the mean.
	 */
	private long backlogBound;

	/**
	 * Create an estimate without measurements.
	 * @param threads the number of calls that can run at once
	 */
	ServiceTime(int threads) {
		this.roundSize = Math.max(MIN_ROUND_SIZE, threads);
	}

	void record(long nanos) {
		this.backlogCount = Math.min(this.backlogCount + 1, AVERAGED);
		this.backlogMean += (nanos - this.backlogMean) / this.backlogCount;
		this.backlogBound = (long) (this.backlogMean * (1 - 1 / Math.sqrt(this.backlogCount)));
		this.sum += nanos;
		this.minimum = Math.min(this.minimum, nanos);
		if (++this.count == this.roundSize) {
			this.means[this.round] = this.sum / this.count;
			this.minimums[this.round] = this.minimum;
			this.round = (this.round + 1) % ROUNDS;
			this.count = 0;
			this.sum = 0;
			this.minimum = Long.MAX_VALUE;
		}
	}

	/** Estimate 0 until further calls have finished, because a new backlog has begun. */
	void beginBacklog() {
		this.usual = lowest(this.means, Long.MAX_VALUE);
		this.backlogCount = 0;
		this.backlogMean = 0;
		this.backlogBound = 0;
	}

	/** Return whether calls take many times as long as before the backlog. */
	boolean hasSlowedDown() {
		return this.usual > 0 && mean() / SLOWDOWN > this.usual;
	}

	/** Return the mean time of a call in nanoseconds, or 0 if it is unknown. */
	long mean() {
		return lowest(this.means, this.backlogBound);
	}

	/**
	 * Return the time of the fastest recent call in nanoseconds, or 0 if it is unknown.
	 */
	long fastest() {
		return lowest(this.minimums, Math.min(this.minimum, this.backlogBound));
	}

	private static long lowest(long[] values, long limit) {
		long lowest = limit;
		for (long value : values) {
			lowest = Math.min(lowest, value);
		}
		return lowest;
	}

}
