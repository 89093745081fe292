package io.rpcnet.benchmarks.chaos;

import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

import org.jspecify.annotations.Nullable;

import io.rpcnet.benchmarks.harness.Latencies;

/**
 * How the calls of one method ended, by what disturbed them. Thread-safe.
 */
final class DisturbedCalls {

	private final Map<Disturbance, Calls> calls = new ConcurrentSkipListMap<>();

	/**
	 * Record the end of a call.
	 * @param disturbance what disturbed it
	 * @param nanos how long it took
	 * @param status the status with which it failed, or null if it was answered
	 */
	void add(Disturbance disturbance, long nanos, @Nullable String status) {
		Calls same = this.calls.computeIfAbsent(disturbance, (first) -> new Calls());
		same.durations.add(nanos);
		same.slowest.accumulateAndGet(nanos, Math::max);
		same.count.increment();
		if (status != null) {
			same.failures.computeIfAbsent(status, (name) -> new LongAdder()).increment();
		}
	}

	/**
	 * Return the figures of the calls that have ended.
	 * @return the figures by disturbance
	 */
	Map<Disturbance, Figures> figures() {
		Map<Disturbance, Figures> figures = new EnumMap<>(Disturbance.class);
		this.calls.forEach((disturbance, same) -> figures.put(disturbance, same.figures()));
		return figures;
	}

	/**
	 * The figures of calls with the same method and disturbance. The times include those
	 * of calls that failed.
	 *
	 * @param calls how many there were
	 * @param failures how many failed, by status
	 * @param p99Millis the time that one call in a hundred exceeds
	 * @param slowestMillis the time of the slowest call
	 */
	record Figures(long calls, Map<String, Long> failures, double p99Millis, double slowestMillis) {

		long failed() {
			return this.failures.values().stream().mapToLong(Long::longValue).sum();
		}

	}

	private static final class Calls {

		private final LongAdder count = new LongAdder();

		private final Latencies durations = new Latencies();

		private final AtomicLong slowest = new AtomicLong();

		private final Map<String, LongAdder> failures = new ConcurrentHashMap<>();

		private Figures figures() {
			Map<String, Long> failed = new TreeMap<>();
			this.failures.forEach((status, times) -> failed.put(status, times.sum()));
			return new Figures(this.count.sum(), failed, this.durations.micros(0.99) / 1000, this.slowest.get() / 1e6);
		}

	}

}
