package io.rpcnet.internal.server.limit;

/**
 * The handlers of one method that have ended in one period of measurement. Times are in
 * seconds. Only {@link #isOver} is thread-safe.
 */
final class Round {

	/** Fewer calls are a matter of chance. */
	static final int ENOUGH_CALLS = 8;

	/** Most calls fail if no more than this share succeeds. */
	static final double FEW = 0.25;

	/** The longest round, as a share of the timeout. */
	private static final double LONGEST = 0.5;

	/** The shortest round, as a share of the timeout. */
	private static final double SHORTEST = 0.1;

	/** Calls are timely if they take at most this share of their timeout on average. */
	private static final double TIMELY = 0.5;

	/** The share of a peak that is remembered one round later. */
	private static final double DECAY = 0.9;

	private volatile double began = Double.NEGATIVE_INFINITY;

	/** Zero until a slow call has ended. */
	private volatile double plannedLength;

	private boolean mayBeShort;

	private double ended;

	private long inFlight;

	private long quick;

	private int slow;

	private int slowResults;

	private int misses;

	private double timeout;

	private double sumOfShares;

	private double sumOfLatencies;

	private double minWait;

	private int overtakers;

	/**
	 * Begin the next round.
	 * @param minWait a slow result with a lower latency has overtaken the queue
	 */
	void begin(double now, boolean mayBeShort, double minWait) {
		this.minWait = minWait;
		this.overtakers = 0;
		this.began = now;
		this.plannedLength = 0;
		this.mayBeShort = mayBeShort;
		this.slow = 0;
		this.slowResults = 0;
		this.misses = 0;
		this.sumOfShares = 0;
		this.sumOfLatencies = 0;
	}

	/** Record a call that was not quick, and has a result or has timed out. */
	void addSlow(double latency, double timeout, boolean hasResult) {
		this.slow++;
		this.timeout += (timeout - this.timeout) / this.slow;
		this.sumOfShares += Math.min(1, latency / timeout);
		if (hasResult) {
			this.slowResults++;
			this.sumOfLatencies += latency;
			if (latency < this.minWait) {
				this.overtakers++;
			}
		}
		if (!hasResult || latency > timeout) {
			this.misses++;
		}
		this.plannedLength = this.timeout
				* ((this.mayBeShort && this.slowResults >= ENOUGH_CALLS) ? SHORTEST : LONGEST);
	}

	/** Return whether a new call with this timeout ends the round. */
	boolean isOver(double now, double timeout) {
		double planned = this.plannedLength;
		return now - this.began > ((planned > 0) ? planned : LONGEST * timeout);
	}

	/**
	 * Complete the measurement.
	 * @param timeout the timeout of the call that ends the round
	 * @param quick the number of quick results
	 */
	void end(double now, double timeout, long quick, long inFlight) {
		this.ended = now;
		this.quick = quick;
		this.inFlight = inFlight;
		if (this.slow == 0) {
			this.timeout = timeout;
		}
	}

	double began() {
		return this.began;
	}

	double ended() {
		return this.ended;
	}

	/** Return the number of handlers that were running at the end. */
	long inFlight() {
		return this.inFlight;
	}

	/** Return the mean timeout of the slow calls. */
	double timeout() {
		return this.timeout;
	}

	int slow() {
		return this.slow;
	}

	int slowResults() {
		return this.slowResults;
	}

	boolean isEmpty() {
		return this.quick + this.slow == 0;
	}

	/** Return the share of all calls that have succeeded in time, or zero without any. */
	double successShare() {
		return isEmpty() ? 0 : 1 - (double) this.misses / (this.quick + this.slow);
	}

	/** Return whether most slow calls have missed their deadline. */
	boolean hasMostlyMisses() {
		return this.misses > (1 - FEW) * this.slow;
	}

	/** Return whether most slow calls have timed out without a result. */
	boolean hasMostlyTimeouts() {
		return this.slowResults < FEW * this.slow;
	}

	/** Return whether calls have ended, and the slow ones were timely. */
	boolean isTimely() {
		return !isEmpty() && this.sumOfShares <= TIMELY * this.slow;
	}

	/** Return the results of slow calls per second, which a queue limits. */
	double slowRate() {
		return this.slowResults / (this.ended - this.began);
	}

	/** Return all results per second. */
	double totalRate() {
		return (this.quick + this.slowResults) / (this.ended - this.began);
	}

	/** Return the rate of all results, or an earlier peak if that is still higher. */
	double peakRate(double earlier) {
		return Math.max(totalRate(), DECAY * earlier);
	}

	/** Return the mean latency of the slow results, or zero without one. */
	double meanLatency() {
		return this.sumOfLatencies / Math.max(1, this.slowResults);
	}

	/** Return whether there are enough slow results, or only overdue ones. */
	boolean hasReliableLatency() {
		return this.slowResults >= ENOUGH_CALLS / 2 || (this.slowResults > 0 && successShare() == 0);
	}

	/** Return whether more slow results have overtaken the queue than a pool allows. */
	boolean hasOvertakers() {
		return this.overtakers > this.slowResults / ENOUGH_CALLS;
	}

}
