package io.rpcnet.internal.http;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import reactor.core.scheduler.Schedulers;

/**
 * Checks the progress of unfinished request bodies. Nearly all bodies arrive at once, so
 * one timer serves them all, and runs only while there are any. Thread-safe.
 */
final class SlowBodyWatch {

	private static final long PERIOD_MILLIS = 250;

	private final Set<RequestBody> bodies = ConcurrentHashMap.newKeySet();

	private final AtomicBoolean scheduled = new AtomicBoolean();

	void add(RequestBody body) {
		this.bodies.add(body);
		schedule();
	}

	void remove(RequestBody body) {
		this.bodies.remove(body);
	}

	private void schedule() {
		if (!this.scheduled.get() && this.scheduled.compareAndSet(false, true)) {
			Schedulers.parallel().schedule(this::check, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
		}
	}

	private void check() {
		this.scheduled.set(false);
		if (!this.bodies.isEmpty()) {
			schedule();
			this.bodies.forEach(RequestBody::checkProgress);
		}
	}

}
