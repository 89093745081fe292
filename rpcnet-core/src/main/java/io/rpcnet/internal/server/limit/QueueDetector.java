package io.rpcnet.internal.server.limit;

/**
 * Recognizes from the {@link Round rounds} of a method that its calls wait in a queue
 * which is too long for their deadlines. High latency is no evidence, because a
 * dependency may be slow without a queue. Latency must rise step by step for nearly all
 * slow calls. Only {@link #seesQueue} and {@link #isTooLong} are thread-safe.
 */
final class QueueDetector {

	/** This many steps show a queue. */
	private static final int STEPS = 3;

	/** The factor by which a step raises the latency, at least. */
	private static final double MIN_STEP = 1.1;

	/** In a queue, hardly a result takes less than this share of the last step's mean. */
	private static final double MIN_WAIT = 0.9;

	/** The rate of results is flat if it grows by less than this factor. */
	private static final double FLAT = 1.5;

	/** A load that exceeds the usual one by this factor is a surge. */
	private static final double SURGE = 1.5;

	/** A full queue of cancellable handlers yields results only after this share. */
	private static final double LAST_MOMENT = 0.85;

	private int steps;

	/** The mean latency at the last step. */
	private double level;

	private double lastStep = Double.NEGATIVE_INFINITY;

	private long lastInFlight;

	/** The results in a row that came at the last moment. */
	private long lastMomentResults;

	/** The results per second while latency did not rise. */
	private double usualRate;

	private double capacity;

	/** With more in-flight calls, the queue is too long. Infinite without a queue. */
	private volatile double tolerated = Double.POSITIVE_INFINITY;

	void add(Round round) {
		boolean rising = round.inFlight() > this.lastInFlight && round.meanLatency() > MIN_STEP * this.level;
		boolean filling = rising && round.slowRate() < FLAT * this.capacity;
		countSteps(round, rising);
		if (round.ended() - this.lastStep > round.timeout()) {
			this.usualRate = round.peakRate(this.usualRate);
		}
		this.lastInFlight = round.inFlight();
		if (hasBecomeFull(round)) {
			this.steps = STEPS;
			this.capacity = Math.max(this.capacity, round.slowRate());
		}
		this.tolerated = (this.steps >= STEPS) ? tolerated(round, filling) : Double.POSITIVE_INFINITY;
	}

	// A queue that fills during a stall shows no steps, and cancellations end its growth.
	// A slow dependency looks the same, so this is true only once for the same latency
	private boolean hasBecomeFull(Round round) {
		long before = this.lastMomentResults;
		if (round.meanLatency() > LAST_MOMENT * round.timeout() && round.hasMostlyTimeouts()) {
			this.lastMomentResults += round.slowResults();
		}
		else if (round.slowResults() > 0 && round.meanLatency() <= LAST_MOMENT * round.timeout()) {
			this.lastMomentResults = 0;
		}
		return before < Round.ENOUGH_CALLS && this.lastMomentResults >= Round.ENOUGH_CALLS;
	}

	private void countSteps(Round round, boolean rising) {
		if (round.slow() == 0 && !round.isEmpty()) {
			reset();
		}
		else if (round.hasOvertakers()) {
			this.steps = Math.max(0, this.steps - 1);
			this.level = round.meanLatency();
		}
		else if (rising && round.hasReliableLatency()) {
			this.steps = Math.min(STEPS, this.steps + 1);
			this.level = round.meanLatency();
			this.lastStep = round.ended();
			this.capacity = round.slowRate();
		}
	}

	private double tolerated(Round round, boolean filling) {
		if (round.hasMostlyMisses()) {
			return Round.ENOUGH_CALLS;
		}
		// A surge cannot wait for misses: at triple load, the first comes with a
		// backlog of three timeouts. By Little's law, a slowdown under the usual load
		// misses deadlines before it has this many in-flight calls
		double backlog = Math.max(this.capacity, SURGE * this.usualRate) * round.timeout();
		return filling ? Math.max(Round.ENOUGH_CALLS, backlog) : Double.POSITIVE_INFINITY;
	}

	/** Return whether there is a queue, even if its calls may still succeed. */
	boolean seesQueue() {
		return Double.isFinite(this.tolerated);
	}

	boolean isTooLong(long inFlight) {
		return inFlight > this.tolerated;
	}

	/** Forget the evidence. */
	void reset() {
		this.tolerated = Double.POSITIVE_INFINITY;
		this.steps = 0;
		this.level = 0;
	}

	/** Return the latency below which a slow result has not waited in the queue. */
	double minWait() {
		return MIN_WAIT * this.level;
	}

	/** Return how many calls per second have recently passed the queue. */
	double capacity() {
		return this.capacity;
	}

}
