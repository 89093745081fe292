package io.rpcnet.internal.server.limit;

/**
 * The concurrency limit of a method, from the detection of a queue until the limit is
 * lifted. It admits as many calls as can pass the queue in a part of their timeout. If
 * its cuts only lower the results, it is undone, and admits all calls until it is lifted
 * or resumed. Times are in seconds. Not thread-safe.
 */
final class AdaptiveLimit {

	/** This many in-flight calls are always admitted. */
	private static final int FLOOR = 2;

	/** The share of its timeout that an admitted call is expected to take. */
	private static final double TARGET = 0.3;

	private static final double RAISE = 1.1;

	private static final double SLIGHTEST_CUT = 0.8;

	private static final double DEEPEST_CUT = 0.5;

	/** Latency is unchanged if it moves by less than this share of the timeout. */
	private static final double UNCHANGED = 0.25;

	/** This many futile cuts undo the limit. */
	private static final int PATIENCE = 3;

	/** Multiplies the patience while calls fail with and without the limit. */
	private static final int BACKOFF = 8;

	/**
	 * The limit is lifted after this many timeouts without a rejection. A shorter gap may
	 * be a GC pause, or callers that try another node. No other limit begins until then.
	 */
	private static final int CALM = 4;

	/** A limit that has worked within this many timeouts has proven an overload. */
	private static final int MEMORY = 20;

	/** The estimated capacity, in calls per second. */
	private double rate;

	/** The results per second at the start, or when calls were last timely. */
	private double workingRate;

	private double latency;

	private int futileCuts;

	private long patience = PATIENCE;

	private boolean undone;

	private double lastAdmitted = Double.NEGATIVE_INFINITY;

	private double lastTimely = Double.NEGATIVE_INFINITY;

	private double lastRejected;

	/** When the limit was undone, or when calls last succeeded without it. */
	private double lastSpared;

	AdaptiveLimit(double rate, double now) {
		this.rate = rate;
		this.workingRate = rate;
		this.lastRejected = now;
	}

	boolean isUndone() {
		return this.undone;
	}

	boolean tryAdmit(long inFlight, double timeout, double now) {
		if (this.undone || inFlight < FLOOR + this.rate * TARGET * timeout) {
			this.lastAdmitted = now;
			return true;
		}
		this.lastRejected = now;
		return false;
	}

	/** Evaluate a round. Return false to lift the limit. */
	boolean adjust(Round round) {
		if (this.undone) {
			resumeIfCallsFail(round);
		}
		else if (round.isTimely()) {
			raise(round);
		}
		// Otherwise, the backlog from before the last cut is still draining
		else if (this.lastAdmitted >= round.began() || round.isEmpty()) {
			cut(round);
		}
		if (round.meanLatency() > 0) {
			this.latency = round.meanLatency();
		}
		return round.ended() - this.lastRejected <= CALM * round.timeout();
	}

	private void raise(Round round) {
		if (this.lastRejected >= round.began()) {
			this.rate = Math.max(RAISE * this.rate, (round.slow() > 0) ? round.slowRate() : round.totalRate());
		}
		this.workingRate = round.peakRate(this.workingRate);
		this.lastTimely = round.ended();
		this.futileCuts = 0;
		this.patience = PATIENCE;
	}

	private void cut(Round round) {
		this.rate = Math.max(Math.min(round.slowRate(), SLIGHTEST_CUT * this.rate), DEEPEST_CUT * this.rate);
		if (this.patience > PATIENCE && round.successShare() > 0) {
			this.patience = PATIENCE;
			this.futileCuts = 0;
		}
		if (isFutile(round) && ++this.futileCuts >= this.patience) {
			this.undone = true;
			this.futileCuts = 0;
			this.lastRejected = round.ended();
			this.lastSpared = round.ended();
		}
	}

	// In front of a queue, a cut lowers the latency, and the results stay the same
	private boolean isFutile(Round round) {
		return round.totalRate() <= this.workingRate / 2 && (round.meanLatency() == 0
				|| Math.abs(round.meanLatency() - this.latency) < UNCHANGED * round.timeout());
	}

	// The resource may have stalled, or calls may wait behind those of another method
	private void resumeIfCallsFail(Round round) {
		boolean proven = round.ended() - this.lastTimely < MEMORY * round.timeout();
		if (proven ? round.successShare() > Round.FEW : round.successShare() > 0) {
			this.lastSpared = round.ended();
		}
		else if (round.began() - this.lastSpared > round.timeout() && round.inFlight() > Round.ENOUGH_CALLS) {
			this.undone = false;
			this.patience *= BACKOFF;
			this.lastRejected = round.ended();
		}
	}

}
