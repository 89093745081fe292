package io.rpcnet.internal.cli.report;

/**
 * Counts how long calls took, with an error of less than two percent, in a fixed amount
 * of memory.
 */
final class Latencies {

	/** How many counters there are for each doubling of the time. */
	private static final int STEPS = 64;

	private static final int SHIFT = 6;

	private final long[] counts = new long[STEPS * (Long.SIZE - SHIFT)];

	private long total;

	private long longest;

	/**
	 * Count a call.
	 * @param nanos how long it took
	 */
	void add(long nanos) {
		long micros = Math.max(0, nanos / 1000);
		this.counts[index(micros)]++;
		this.total++;
		this.longest = Math.max(this.longest, micros);
	}

	private static int index(long micros) {
		int shift = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(micros) - SHIFT - 1);
		return shift * STEPS + (int) (micros >> shift);
	}

	private static long upperEnd(int index) {
		int shift = Math.max(0, index / STEPS - 1);
		return ((long) (index - shift * STEPS) + 1 << shift) - 1;
	}

	/**
	 * Return how many microseconds a share of the calls took at most.
	 * @param share the share, as 0.99
	 */
	long within(double share) {
		long left = (long) Math.ceil(share * this.total);
		for (int i = 0; i < this.counts.length; i++) {
			left -= this.counts[i];
			if (left <= 0) {
				return Math.min(upperEnd(i), this.longest);
			}
		}
		return this.longest;
	}

	long total() {
		return this.total;
	}

}
