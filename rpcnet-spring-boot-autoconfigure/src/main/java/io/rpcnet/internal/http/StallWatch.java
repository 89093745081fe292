package io.rpcnet.internal.http;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Checks the progress of unfinished request and response bodies. Nearly all bodies are
 * transferred at once, so one timer serves them all, and runs only while there are any.
 * Thread-safe.
 */
public final class StallWatch {

	private static final long PERIOD_MILLIS = 250;

	private final Set<Transfer> transfers = ConcurrentHashMap.newKeySet();

	private final AtomicBoolean scheduled = new AtomicBoolean();

	void add(Transfer transfer) {
		this.transfers.add(transfer);
		schedule();
	}

	void remove(Transfer transfer) {
		this.transfers.remove(transfer);
	}

	private void schedule() {
		if (!this.scheduled.get() && this.scheduled.compareAndSet(false, true)) {
			RpcScheduler.TIMERS.get().schedule(this::check, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
		}
	}

	private void check() {
		this.scheduled.set(false);
		if (!this.transfers.isEmpty()) {
			schedule();
			this.transfers.forEach(Transfer::checkProgress);
		}
	}

	/** A body that is being received or sent. */
	interface Transfer {

		/** End the transfer if it has stalled. Must not block. */
		void checkProgress();

	}

}
