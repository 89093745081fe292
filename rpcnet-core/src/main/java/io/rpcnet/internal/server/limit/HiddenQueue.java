package io.rpcnet.internal.server.limit;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

import org.jspecify.annotations.Nullable;

/**
 * Watches one method for a queue inside the application, such as that of a connection
 * pool. The handlers are measured in {@link Round rounds}. Once the {@link QueueDetector}
 * finds a queue, an {@link AdaptiveLimit} rejects the excess, if the node enables that.
 * <p>
 * There is no timer: the first call after a round evaluates it. Other calls take the lock
 * only if they are slow, or while there is a queue. Arguments are in nanoseconds of
 * {@code System.nanoTime()}. Thread-safe.
 */
public final class HiddenQueue {

	/** A result that takes less than this share of its timeout has not waited. */
	private static final double QUICK = 0.15;

	private final String route;

	private final HiddenQueues node;

	private final Round round = new Round();

	private final QueueDetector detector = new QueueDetector();

	private final LongAdder calls = new LongAdder();

	private final LongAdder quickResults = new LongAdder();

	/** The handlers that have outlived their call since the last timely round. */
	private volatile AtomicInteger abandoned = new AtomicInteger();

	private volatile @Nullable AdaptiveLimit limit;

	public HiddenQueue(String route, HiddenQueues node) {
		this.route = route;
		this.node = node;
	}

	/**
	 * Count a call, unless it must be rejected.
	 * @return whether it is counted, so that {@link #leave} or {@link #abandon} must
	 * follow
	 */
	public boolean tryEnter(long now, long timeout) {
		if (this.limit != null || this.detector.seesQueue() || this.round.isOver(seconds(now), seconds(timeout))) {
			return tryEnterWithLock(seconds(now), seconds(timeout));
		}
		this.calls.increment();
		return true;
	}

	private synchronized boolean tryEnterWithLock(double now, double timeout) {
		if (this.round.isOver(now, timeout)) {
			this.round.end(now, timeout, this.quickResults.sumThenReset(), inFlight());
			evaluate(this.round);
			this.round.begin(now, !isLimited(), this.detector.minWait());
		}
		if (this.limit == null && this.node.isLimiting() && this.detector.isTooLong(inFlight())) {
			this.limit = new AdaptiveLimit(this.detector.capacity(), now);
			this.detector.reset();
			this.round.begin(now, false, 0);
		}
		AdaptiveLimit current = this.limit;
		if (current != null && !current.tryAdmit(inFlight(), timeout, now)) {
			return false;
		}
		this.calls.increment();
		return true;
	}

	private boolean isLimited() {
		AdaptiveLimit current = this.limit;
		return current != null && !current.isUndone();
	}

	private void evaluate(Round ended) {
		if (isLimited()) {
			this.detector.reset();
		}
		else {
			this.detector.add(ended);
		}
		AdaptiveLimit current = this.limit;
		if (current != null && !current.adjust(ended)) {
			this.limit = null;
		}
		if (ended.isTimely() && this.abandoned.get() > 0) {
			// They delay no other call, and may never end
			this.abandoned = new AtomicInteger();
		}
	}

	/** Record the end of a call and its handler. */
	public void leave(Outcome outcome, long latency, long timeout) {
		this.calls.decrement();
		record(outcome, latency, timeout);
	}

	/** Record the end of a call whose handler continues, and so remains in the queue. */
	public AbandonedHandler abandon(long timeout) {
		AtomicInteger count = this.abandoned;
		count.incrementAndGet();
		this.calls.decrement();
		return (outcome, latency) -> {
			count.decrementAndGet();
			if (count == this.abandoned) {
				record(outcome, latency, timeout);
			}
		};
	}

	private void record(Outcome outcome, long latency, long timeout) {
		if (outcome == Outcome.RESULT && latency < QUICK * timeout) {
			this.quickResults.increment();
		}
		else if (outcome != Outcome.OTHER) {
			synchronized (this) {
				this.round.addSlow(seconds(latency), seconds(timeout), outcome == Outcome.RESULT);
			}
		}
	}

	/**
	 * Report that a call without a static limit has missed its deadline. Logs the node's
	 * warning if a queue is the cause.
	 * @return whether the call has piled up in a queue that has no limit
	 */
	public boolean reportTimeout() {
		if (this.node.isLimiting() || !this.detector.isTooLong(inFlight())) {
			return false;
		}
		this.node.warnOnce(this.route);
		return true;
	}

	/** Return the number of handlers that count for the limit. */
	public long inFlight() {
		return this.calls.sum() + this.abandoned.get();
	}

	/** Return the message of a rejected call. */
	public String rejection() {
		return "Calls to '" + this.route + "' pile up inside the application, so '" + HiddenQueues.PROPERTY
				+ "' rejects the excess: try again later, or on another node.";
	}

	private static double seconds(long nanos) {
		return nanos * 1e-9;
	}

	/** How a handler has ended. */
	public enum Outcome {

		/** It has returned a result or a business error, possibly after its deadline. */
		RESULT,

		/** It has run out of time without a result. */
		TIMEOUT,

		/** It has failed or was cancelled earlier, which is no evidence about a queue. */
		OTHER

	}

	/** A handler that has outlived its call. */
	public interface AbandonedHandler {

		/** Record its end. Call once. */
		void leave(Outcome outcome, long latency);

	}

}
