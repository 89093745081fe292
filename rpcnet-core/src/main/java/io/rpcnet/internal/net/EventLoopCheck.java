package io.rpcnet.internal.net;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Finds event loops that are stuck: each gets a task, and is stuck if it does not run it
 * in time. A stuck loop gets no further task until it has run the first, and is not
 * waited for again. Thread-safe.
 */
public final class EventLoopCheck {

	private final Duration limit;

	private final Map<String, Probe> open = new LinkedHashMap<>();

	/**
	 * Create a check.
	 * @param limit how long a loop may take to run its task
	 */
	public EventLoopCheck(Duration limit) {
		this.limit = limit;
	}

	/**
	 * Check event loops, and wait for all of them together no longer than the limit.
	 * @param loops the loops by name
	 * @return the names of those that are stuck
	 */
	public synchronized List<String> stuck(Map<String, Executor> loops) {
		this.open.keySet().retainAll(loops.keySet());
		loops.forEach((name, loop) -> this.open.compute(name,
				(key, probe) -> (probe != null && !probe.task().isDone()) ? probe : Probe.to(loop)));
		return this.open.entrySet()
			.stream()
			.filter((probe) -> !probe.getValue().isDoneWithin(this.limit))
			.map(Map.Entry::getKey)
			.toList();
	}

	private record Probe(long sentAt, CompletableFuture<Void> task) {

		private static Probe to(Executor loop) {
			long now = System.nanoTime();
			try {
				return new Probe(now, CompletableFuture.runAsync(() -> {
				}, loop));
			}
			catch (RejectedExecutionException ex) {
				// A loop that has ended counts as stuck
				return new Probe(now, CompletableFuture.failedFuture(ex));
			}
		}

		private boolean isDoneWithin(Duration limit) {
			try {
				this.task.get(Math.max(0, this.sentAt + limit.toNanos() - System.nanoTime()), TimeUnit.NANOSECONDS);
				return true;
			}
			catch (TimeoutException | ExecutionException ex) {
				return false;
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				return false;
			}
		}

	}

}
