package io.rpcnet.internal.server.pool;

import org.jspecify.annotations.Nullable;

/**
 * Tracks the virtual threads that wait in the JVM's queue for their first carrier thread,
 * and rejects the calls that would miss their deadline there. A handler that blocks frees
 * its carrier, so only handlers that keep the processors busy make this queue slow.
 * Thread-safe.
 */
final class CarrierQueue {

	/** Carriers start their threads in bursts, so a measurement needs several of each. */
	private static final int STARTS_PER_CARRIER = 8;

	private final int carriers;

	/** The time between two starts, while threads are waiting. */
	private final ServiceTime interval;

	private final OverloadState overload;

	private int waiting;

	private long backlogBegan;

	private long lastStart;

	CarrierQueue(int carriers) {
		this.carriers = carriers;
		this.interval = new ServiceTime(STARTS_PER_CARRIER * carriers);
		this.overload = new OverloadState(new ProcessorLoad(carriers, carriers));
	}

	/**
	 * Add a thread, unless its call would miss its deadline.
	 * @param call the call, or null if it must not be rejected
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 * @return whether it was added, so that {@link #start} must follow
	 */
	synchronized boolean offer(PoolTask.@Nullable Sheddable call, long now) {
		if (this.waiting == 0) {
			this.backlogBegan = now;
			this.lastStart = now;
			this.interval.beginBacklog();
		}
		if (call != null && this.waiting >= this.carriers && !admit(call.deadline() - now, now)) {
			return false;
		}
		this.waiting++;
		return true;
	}

	private boolean admit(long timeout, long now) {
		this.overload.expire(now);
		double wait = (double) this.waiting * this.interval.mean();
		// The first calls of a burst may be much slower than the rest
		if (wait > timeout && now - this.backlogBegan >= timeout / 2) {
			this.overload.begin(timeout, now);
			return false;
		}
		return this.overload.tryAdmit(timeout, timeout, wait, this.waiting, now);
	}

	/** Record that a thread has got a carrier. */
	synchronized void start(PoolTask.@Nullable Sheddable call, long arrival, long now) {
		this.waiting--;
		if (call != null && call.deadline() - now <= 0) {
			// Its handler will not run, so it does not count for the interval
			this.overload.begin(call.deadline() - arrival, now);
		}
		else {
			this.interval.record(Math.max(0, now - this.lastStart));
			this.lastStart = now;
		}
	}

}
