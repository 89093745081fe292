package io.rpcnet.internal.server.limit;

/**
 * Recognizes from the {@link Round rounds} of a method that its calls wait in a queue
 * which is too long for their deadlines. Latency alone is no evidence, because a
 * dependency may be slow without a queue. Only {@link #seesQueue} is thread-safe.
 */
final class QueueDetector {

	/** The rate of results is flat if it changes by less than this factor. */
	private static final double FLAT = 1.5;

	/** Latency rises if it grows by this share of the elapsed time. */
	private static final double MIN_RISE = 0.1;

	/** How many rises in a row show that a queue is filling. */
	private static final int RISES = 2;

	/** The share of the timeout that even the fastest call takes in a filling queue. */
	private static final double MIN_WAIT = 0.2;

	/** The same as a share of the mean latency. Long polls vary more. */
	private static final double MIN_SHARE_OF_MEAN = 0.6;

	/** Among fewer results, the fastest one varies by chance. */
	private static final int MIN_RESULTS = 4;

	/** A resource has stalled if it delivers less than this share of its healthy rate. */
	private static final double STALLED = 0.25;

	/** Replaces {@link #MIN_WAIT} for a stalled resource, which may recover in time. */
	private static final double MIN_WAIT_IF_STALLED = 0.8;

	/** How many late results in a row precede a full queue. */
	private static final int LATE_RESULTS = 16;

	/** The same if no call timed out before them, unlike with long polls. */
	private static final int SUDDEN_LATE_RESULTS = 8;

	/** The share of the timeout that one of them reaches, unlike those before a hang. */
	private static final double NEAR_DEADLINE = 0.85;

	/** In a full queue, less than one of this many calls has a result. */
	private static final int CALLS_PER_RESULT = 8;

	/** The same if all results are near their deadline, so that few reach the caller. */
	private static final double CALLS_PER_LAST_MOMENT_RESULT = 1.5;

	private double healthyRate;

	private double lastRate;

	private boolean wasMostlySlow;

	private double lastFastest;

	private double lastSlowest;

	private long lastInFlight;

	private double capacity;

	private int rises;

	private long lateResults;

	private boolean nearDeadline;

	private boolean hadTimeouts;

	private boolean expected;

	/** With more in-flight calls, the queue is too long. Infinite without a queue. */
	private volatile double tolerated = Double.POSITIVE_INFINITY;

	void add(Round round) {
		// Behind a long queue, a rarely called method has no result in some rounds
		if (round.isEmpty() && round.inFlight() > this.lastInFlight && this.lastFastest > round.timeout()) {
			return;
		}
		this.rises = isRising(round) ? this.rises + 1 : 0;
		trackLateResults(round);
		this.expected &= !round.isHealthy();
		if (round.isMostlyQuick()) {
			this.healthyRate = round.totalRate();
		}
		this.capacity = Math.max(round.slowRate(), this.lastRate);
		this.lastRate = round.slowRate();
		this.wasMostlySlow = round.isMostlySlow();
		this.lastFastest = round.fastestWaiting();
		this.lastSlowest = round.slowest();
		this.lastInFlight = round.inFlight();
		if (isFull(round)) {
			this.tolerated = 0;
		}
		else {
			// By Little's law, one more call would miss its deadline
			this.tolerated = isFilling(round) ? round.slowRate() * round.timeout() : Double.POSITIVE_INFINITY;
		}
	}

	/** Return whether a queue is filling or full, even if its calls may still succeed. */
	boolean seesQueue() {
		return Double.isFinite(this.tolerated);
	}

	boolean isTooLong(long inFlight) {
		return inFlight > this.tolerated;
	}

	/** Forget the evidence, once it has been acted on. */
	void reset() {
		this.tolerated = Double.POSITIVE_INFINITY;
		this.rises = 0;
		this.lateResults = 0;
		this.nearDeadline = false;
	}

	/**
	 * Record that a resource has stalled during an overload. Its queue then fills without
	 * any results, like in a hang, and would stay full after the stall.
	 */
	void expectQueue() {
		this.expected = true;
	}

	/** Return how many calls per second have recently passed the queue. */
	double capacity() {
		return this.capacity;
	}

	// More in-flight calls yield no more results, and only wait longer
	private boolean isRising(Round round) {
		// The round in which a queue begins to fill does not show its capacity yet
		boolean flat = !this.wasMostlySlow
				|| (round.slowRate() > this.lastRate / FLAT && round.slowRate() < this.lastRate * FLAT);
		// A few overdue results are enough, if each is slower than those before
		boolean enough = (round.isOverdue() && round.fastest() > this.lastSlowest)
				|| (round.isMostlySlow() && round.slowResults() >= MIN_RESULTS && flat);
		return enough && round.inFlight() > this.lastInFlight
				&& round.fastestWaiting() > this.lastFastest + MIN_RISE * round.length();
	}

	private boolean isFilling(Round round) {
		double minWait = (round.slowRate() < STALLED * this.healthyRate) ? MIN_WAIT_IF_STALLED : MIN_WAIT;
		boolean allWait = round.fastest() > Math.max(minWait * round.timeout(),
				MIN_SHARE_OF_MEAN * round.meanLatency());
		return this.rises >= RISES && allWait;
	}

	private void trackLateResults(Round round) {
		if (round.isMostlySlow() && round.hasOnlyLateWaits()) {
			this.lateResults += round.lastLateResults();
			this.nearDeadline |= round.slowest() > NEAR_DEADLINE * round.timeout();
		}
		else if (round.totalRate() > 0) {
			this.lateResults = round.isMostlySlow() ? round.lastLateResults() : 0;
			this.nearDeadline = this.lateResults > 0 && round.slowest() > NEAR_DEADLINE * round.timeout();
			this.hadTimeouts = round.slow() > round.slowResults();
		}
	}

	// If deadlines stop the handlers, the queue stops growing, and hardly yields a result
	private boolean isFull(Round round) {
		double callsPerResult = (round.fastest() > NEAR_DEADLINE * round.timeout()) ? CALLS_PER_LAST_MOMENT_RESULT
				: CALLS_PER_RESULT;
		int needed = this.hadTimeouts ? LATE_RESULTS : SUDDEN_LATE_RESULTS;
		boolean hasFilled = this.expected || (this.lateResults >= needed && this.nearDeadline);
		return hasFilled && round.isMostlySlow() && round.slow() > callsPerResult * round.slowResults();
	}

}
