package io.rpcnet.internal.diagnosis;

import java.util.concurrent.atomic.LongAdder;

/**
 * A sum over the last {@value #SECONDS} seconds. It remembers its total at the start of
 * each second, so it needs no timer, and adding allocates nothing. Thread-safe.
 */
final class WindowCounter {

	static final int SECONDS = 30;

	private final LongAdder total = new LongAdder();

	/** May overflow, because only differences are used. */
	private final int[] totals = new int[SECONDS + 1];

	private volatile int second;

	/** Add an amount, in a second of {@link RecentCalls#now()}. */
	void add(long amount, int now) {
		if (now > this.second) {
			advance(now);
		}
		this.total.add(amount);
	}

	private synchronized void advance(int now) {
		for (int next = Math.max(this.second + 1, now - SECONDS); next <= now; next++) {
			this.totals[next % this.totals.length] = this.total.intValue();
		}
		this.second = Math.max(this.second, now);
	}

	long total() {
		return this.total.sum();
	}

	long sum(int now) {
		return sum(SECONDS, now);
	}

	/** Return the sum of the current second and a number of earlier ones. */
	synchronized long sum(int seconds, int now) {
		advance(now);
		return Integer.toUnsignedLong(
				this.total.intValue() - this.totals[Math.floorMod(this.second - seconds, this.totals.length)]);
	}

}
