package io.rpcnet.internal.server.pool;

import java.util.concurrent.TimeUnit;

/**
 * Whether a contract is overloaded. A burst may use all the time until its deadlines. But
 * once a call has not fit, calls with a similar or shorter timeout may wait for only a
 * part of it. Otherwise, the queue would stay so long that most responses arrive just too
 * late. Not thread-safe.
 */
final class OverloadState {

	/** Under overload, a call may wait for this fraction of its spare time. */
	private static final int WAIT_DIVISOR = 4;

	private static final long SHORTEST_CALM = TimeUnit.MILLISECONDS.toNanos(100);

	private static final long LONGEST_CALM = TimeUnit.SECONDS.toNanos(1);

	private final ProcessorLoad load;

	private long lastRejection;

	/** The longest timeout to which the overload applies, or 0 without overload. */
	private long longestTimeout;

	OverloadState(ProcessorLoad load) {
		this.load = load;
	}

	boolean isActive() {
		return this.longestTimeout != 0;
	}

	/** End the overload if the shortened queue has had time to empty. */
	void expire(long now) {
		long calm = Math.max(SHORTEST_CALM, Math.min(this.longestTimeout / WAIT_DIVISOR / 2, LONGEST_CALM));
		if (now - this.lastRejection > calm) {
			this.longestTimeout = 0;
		}
	}

	/** Record that a call with the given timeout would have missed its deadline. */
	void begin(long timeout, long now) {
		expire(now);
		if (!isActive()) {
			this.load.reset(now);
		}
		// Callers with the same timeout arrive with slightly different times left
		this.longestTimeout = Math.max(this.longestTimeout, timeout + timeout / 2);
		recordRejection(timeout, now);
	}

	void recordCpuTime(long nanos, long now) {
		this.load.record(nanos, now);
	}

	/**
	 * Decide whether to admit a call that could still meet its deadline.
	 * @param spare its timeout, less the time that its handler needs
	 * @param wait how long it would wait for a thread
	 * @param calls the number of running and waiting calls, including this one
	 */
	boolean tryAdmit(long timeout, double spare, double wait, int calls, long now) {
		double allowed = Math.max(0, spare) / WAIT_DIVISOR;
		if (timeout > this.longestTimeout || !isActive() || (wait <= allowed && !this.load.exceeds(calls, allowed))) {
			return true;
		}
		recordRejection(timeout, now);
		return false;
	}

	// Calls with a much shorter timeout prove nothing about those with the longest
	private void recordRejection(long timeout, long now) {
		if (timeout >= this.longestTimeout / 3) {
			this.lastRejection = now;
		}
	}

}
