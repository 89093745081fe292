package io.rpcnet.internal.observability;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.thread.RpcThreads;

/**
 * Stores audit events on its own thread, because the application may write them to a
 * database. If too many events wait, new ones are dropped, and their number is logged.
 * Thread-safe.
 */
final class AuditQueue {

	static final int MAX_WAITING = 1000;

	private static final Logger logger = LoggerFactory.getLogger(AuditTrail.LOGGER);

	private final Duration maxWait;

	private final Semaphore places = new Semaphore(MAX_WAITING);

	private final AtomicInteger dropped = new AtomicInteger();

	// Starts with the first event, and ends when it is idle
	private final ThreadPoolExecutor thread;

	private volatile boolean stuck;

	/**
	 * Create a queue.
	 * @param maxWait how long to wait at most for queued events
	 */
	AuditQueue(Duration maxWait, RpcThreads threads) {
		this.maxWait = maxWait;
		this.thread = new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
				threads.named("rpcnet-audit"), new ThreadPoolExecutor.DiscardPolicy());
		this.thread.allowCoreThreadTimeOut(true);
	}

	/**
	 * Queue an event. Never blocks.
	 * @param event stores the event, and may block
	 */
	void add(Runnable event) {
		if (this.places.tryAcquire()) {
			this.thread.execute(() -> write(event));
		}
		else {
			this.dropped.incrementAndGet();
		}
	}

	private void write(Runnable event) {
		try {
			event.run();
		}
		catch (RuntimeException ex) {
			logger.warn("Could not store an audit event", ex);
		}
		finally {
			this.places.release();
		}
		int missing = this.dropped.getAndSet(0);
		if (missing > 0) {
			logger.warn("{} audit events were dropped, because the application stores them too slowly", missing);
		}
	}

	/**
	 * Wait until all queued events are stored, but not longer than the configured time.
	 */
	void flush() {
		if (this.places.availablePermits() == MAX_WAITING) {
			return;
		}
		try {
			this.thread.submit(() -> {
			}).get(this.maxWait.toNanos(), TimeUnit.NANOSECONDS);
			this.stuck = false;
		}
		catch (TimeoutException | ExecutionException ex) {
			this.stuck = true;
			logger.warn("{} audit events were not written within {} ms, because the application stores them too slowly",
					MAX_WAITING - this.places.availablePermits(), this.maxWait.toMillis());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Store the queued events, unless the last attempt timed out, and end the thread.
	 */
	void close() {
		if (!this.stuck) {
			flush();
		}
		this.thread.shutdownNow();
	}

}
