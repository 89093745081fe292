package io.rpcnet.internal.server.pool;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/**
 * Finds out whether the handlers of an overloaded contract compete for the processors.
 * Then more threads finish no more calls, but make each call slower, until all calls miss
 * their deadlines without having waited. Not thread-safe.
 */
final class ProcessorLoad {

	/** Handlers that use this share of all processors are limited by them. */
	private static final double SATURATED = 1.0 / 3;

	private final int processors;

	private final int roundSize;

	private int count;

	private long cpuNanos;

	private long roundBegan;

	/** The calls per nanosecond that the processors allow, or 0 if they are no limit. */
	private double throughput;

	/**
	 * Create a load without measurements.
	 * @param threads the number of calls that can run at once
	 */
	ProcessorLoad(int processors, int threads) {
		this.processors = processors;
		this.roundSize = 2 * Math.min(threads, Integer.MAX_VALUE / 2);
	}

	/** Return the CPU time of this thread in nanoseconds. Constant if it is unknown. */
	static long ofCurrentThread() {
		ThreadMXBean threads = ManagementFactory.getThreadMXBean();
		return threads.isCurrentThreadCpuTimeSupported() ? threads.getCurrentThreadCpuTime() : 0;
	}

	void reset(long now) {
		this.throughput = 0;
		beginRound(now);
	}

	private void beginRound(long now) {
		this.count = 0;
		this.cpuNanos = 0;
		this.roundBegan = now;
	}

	void record(long cpuNanos, long now) {
		this.cpuNanos += cpuNanos;
		if (++this.count == this.roundSize) {
			double elapsed = Math.max(1, now - this.roundBegan);
			this.throughput = (this.cpuNanos / elapsed >= SATURATED * this.processors) ? this.count / elapsed : 0;
			beginRound(now);
		}
	}

	/**
	 * Return whether the processors would take longer than a given time for some calls.
	 * Never for as few calls as are needed to keep the processors busy.
	 */
	boolean exceeds(int calls, double nanos) {
		return this.throughput > 0 && calls > this.processors + 1 && calls / this.throughput > nanos;
	}

}
