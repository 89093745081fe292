package io.rpcnet.internal.observability;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;

import org.jspecify.annotations.Nullable;

/**
 * Limits how many refusals of one kind are recorded: up to ten a second, so that refused
 * callers cannot fill the log. Further ones are counted. Thread-safe, and never blocks.
 */
final class RejectionRateLimiter {

	static final int MOST_A_SECOND = 10;

	private final AtomicLong second = new AtomicLong();

	private final AtomicInteger recorded = new AtomicInteger();

	private final AtomicInteger others = new AtomicInteger();

	private volatile @Nullable IntConsumer last;

	/**
	 * Record a refusal, or count it if the limit is reached.
	 * @param refusal records the refusal, and the number of others since the last
	 * recorded one
	 */
	void add(IntConsumer refusal) {
		if (tryAcquire()) {
			refusal.accept(this.others.getAndSet(0));
		}
		else {
			this.last = refusal;
			this.others.incrementAndGet();
		}
	}

	private boolean tryAcquire() {
		long now = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime());
		long before = this.second.get();
		if (now != before && this.second.compareAndSet(before, now)) {
			this.recorded.set(0);
		}
		return this.recorded.incrementAndGet() <= MOST_A_SECOND;
	}

	/**
	 * Record the last refusal that was only counted, with the number of the others.
	 */
	void recordRest() {
		int counted = this.others.getAndSet(0);
		IntConsumer refusal = this.last;
		if (counted > 0 && refusal != null) {
			refusal.accept(counted - 1);
		}
	}

}
