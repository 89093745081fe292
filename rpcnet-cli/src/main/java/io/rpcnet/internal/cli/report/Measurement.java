package io.rpcnet.internal.cli.report;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.connection.Receiver;
import io.rpcnet.internal.cli.json.Json;

/**
 * Counts the calls of a measurement, and how long they took.
 */
public final class Measurement {

	private final Latencies latencies = new Latencies();

	private final Map<String, Long> failures = new TreeMap<>();

	private @Nullable CallFailedException firstFailure;

	private long inFlight;

	/**
	 * Begin a call.
	 * @param due the nano time at which it should be sent
	 */
	public synchronized Receiver begin(long due) {
		this.inFlight++;
		return (failure) -> end(due, failure);
	}

	private synchronized void end(long due, @Nullable CallFailedException failure) {
		if (failure == null) {
			this.latencies.add(System.nanoTime() - due);
		}
		else {
			this.failures.merge(failure.status(), 1L, Long::sum);
			this.firstFailure = (this.firstFailure != null) ? this.firstFailure : failure;
		}
		this.inFlight--;
		notifyAll();
	}

	public synchronized @Nullable CallFailedException firstFailure() {
		return this.firstFailure;
	}

	/**
	 * Wait for the in-flight calls, and count those that have not ended by then as
	 * failed.
	 * @return the number of calls by outcome, and the latencies in milliseconds
	 */
	public synchronized Json await(Duration timeout) {
		long deadline = System.nanoTime() + timeout.toNanos();
		try {
			while (this.inFlight > 0 && System.nanoTime() < deadline) {
				TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		if (this.inFlight > 0) {
			this.failures.merge("no answer", this.inFlight, Long::sum);
		}
		return result();
	}

	private Json result() {
		Json failed = Json.EMPTY;
		for (Map.Entry<String, Long> failure : this.failures.entrySet()) {
			failed = failed.with(failure.getKey(), failure.getValue());
		}
		Json times = Json.EMPTY;
		for (String percent : List.of("50", "90", "99", "99.9")) {
			times = times.with("p" + percent, millis(this.latencies.within(Double.parseDouble(percent) / 100)));
		}
		return Json.EMPTY.with("succeeded", this.latencies.total())
			.with("failed", failed)
			.with("millis", times.with("max", millis(this.latencies.within(1))));
	}

	private static Json millis(long micros) {
		return Json.literal(String.format(Locale.ROOT, "%.2f", micros / 1000.0));
	}

}
