package io.rpcnet.internal.client;

import java.util.concurrent.TimeUnit;

/**
 * Limits how many calls of one contract are retried, so that callers do not add to the
 * load of nodes that are overloaded: a share of the calls of the last ten seconds, but at
 * least {@value #ALWAYS}. Thread-safe.
 */
public final class RetryBudget {

	private static final int ALWAYS = 10;

	private static final int SLICES = 10;

	private static final long SLICE = TimeUnit.SECONDS.toNanos(1);

	/**
	 * The calls of the present slice. Written by all event loops without a lock: an
	 * accurate counter would cost more than it is worth.
	 */
	private int calls;

	private final int[] pastCalls = new int[SLICES];

	private final int[] repeats = new int[SLICES];

	private int slice;

	/** When the present slice began, in nanoseconds of {@code System.nanoTime()}. */
	private volatile long began;

	public RetryBudget(long now) {
		this.began = now;
	}

	/**
	 * Count a call.
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 */
	void count(long now) {
		this.calls++;
		if (now - this.began >= SLICE) {
			turn(now);
		}
	}

	/**
	 * Take one repetition from the budget.
	 * @param percent the share of calls that may be retried
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 * @return false if it is spent
	 */
	synchronized boolean tryTake(int percent, long now) {
		turn(now);
		long recent = this.calls;
		long taken = 0;
		for (int i = 0; i < SLICES; i++) {
			recent += this.pastCalls[i];
			taken += this.repeats[i];
		}
		if (taken >= Math.max(ALWAYS, recent * percent / 100)) {
			return false;
		}
		this.repeats[this.slice]++;
		return true;
	}

	private synchronized void turn(long now) {
		long passed = (now - this.began) / SLICE;
		for (int i = 0; i < Math.min(passed, SLICES); i++) {
			this.pastCalls[this.slice] = this.calls;
			this.calls = 0;
			this.slice = (this.slice + 1) % SLICES;
			this.pastCalls[this.slice] = 0;
			this.repeats[this.slice] = 0;
		}
		if (passed > 0) {
			this.began += passed * SLICE;
		}
	}

}
