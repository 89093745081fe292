package io.rpcnet.internal.observability;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;

import org.jspecify.annotations.Nullable;

/**
 * Limits how many rejections of one kind are recorded: up to ten a second, so that
 * rejected callers cannot fill the log. Further ones are counted. Thread-safe, and never
 * blocks.
 */
final class RejectionRateLimiter {

	static final int MAX_PER_SECOND = 10;

	private final AtomicLong second = new AtomicLong();

	private final AtomicInteger recorded = new AtomicInteger();

	private final AtomicInteger others = new AtomicInteger();

	private volatile @Nullable IntConsumer last;

	/**
	 * Record a rejection, or count it if the limit is reached.
	 * @param rejection records the rejection, and the number of others since the last
	 * recorded one
	 */
	void add(IntConsumer rejection) {
		if (tryAcquire()) {
			rejection.accept(this.others.getAndSet(0));
		}
		else {
			this.last = rejection;
			this.others.incrementAndGet();
		}
	}

	private boolean tryAcquire() {
		long now = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime());
		long before = this.second.get();
		if (now != before && this.second.compareAndSet(before, now)) {
			this.recorded.set(0);
		}
		return this.recorded.incrementAndGet() <= MAX_PER_SECOND;
	}

	/**
	 * Record the last rejection that was only counted, with the number of the others.
	 */
	void recordRest() {
		int counted = this.others.getAndSet(0);
		IntConsumer rejection = this.last;
		if (counted > 0 && rejection != null) {
			rejection.accept(counted - 1);
		}
	}

}
