package io.rpcnet.internal.client.result;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

import org.jspecify.annotations.Nullable;

/**
 * Counts the calls of an application that have at most one result, until the code that
 * waits for that result has run. Thread-safe.
 */
public final class PendingCalls {

	private final Map<String, Counter> routes = new ConcurrentHashMap<>();

	/** Null until a shutdown waits. */
	private volatile @Nullable CountDownLatch idle;

	/** Return the counter of a method. */
	public Counter of(String route) {
		return this.routes.computeIfAbsent(route, (key) -> new Counter());
	}

	/**
	 * Block until no call is pending.
	 * @param deadline in nanoseconds of {@code System.nanoTime()}
	 * @return the number of calls that are pending at the deadline, by route
	 */
	public Map<String, Long> await(long deadline) {
		CountDownLatch latch = new CountDownLatch(1);
		this.idle = latch;
		try {
			return (isIdle() || latch.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) ? Map.of() : byRoute();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return byRoute();
		}
		finally {
			this.idle = null;
		}
	}

	// The ends are read first, so that a call which starts another is never missed
	private boolean isIdle() {
		long ended = this.routes.values().stream().mapToLong((route) -> route.ended.sum()).sum();
		return ended == this.routes.values().stream().mapToLong((route) -> route.begun.sum()).sum();
	}

	private Map<String, Long> byRoute() {
		Map<String, Long> pending = new TreeMap<>();
		this.routes.forEach((route, counter) -> pending.put(route, counter.begun.sum() - counter.ended.sum()));
		pending.values().removeIf((count) -> count <= 0);
		return pending;
	}

	/** Counts the calls of one method, and their stages. */
	public final class Counter {

		private final LongAdder begun = new LongAdder();

		private final LongAdder ended = new LongAdder();

		private Counter() {
		}

		void begin() {
			this.begun.increment();
		}

		void end() {
			this.ended.increment();
			CountDownLatch waiting = PendingCalls.this.idle;
			if (waiting != null && isIdle()) {
				waiting.countDown();
			}
		}

		/** Return an executor whose tasks count until they have run. */
		Executor counting(Executor executor) {
			return (task) -> {
				begin();
				try {
					executor.execute(() -> run(task));
				}
				catch (RuntimeException ex) {
					end();
					throw ex;
				}
			};
		}

		private void run(Runnable task) {
			try {
				task.run();
			}
			finally {
				end();
			}
		}

	}

}
