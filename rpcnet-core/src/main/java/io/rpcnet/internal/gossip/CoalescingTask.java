package io.rpcnet.internal.gossip;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import reactor.core.scheduler.Scheduler;

/**
 * Runs a task on request, at most once per interval. The first request runs it at once,
 * and all requests during the following interval share one run at its end. Thread-safe.
 */
final class CoalescingTask {

	private final Scheduler engine;

	private final Duration interval;

	private final Runnable task;

	private boolean requested;

	private boolean scheduled;

	CoalescingTask(Scheduler engine, Duration interval, Runnable task) {
		this.engine = engine;
		this.interval = interval;
		this.task = task;
	}

	synchronized void request() {
		this.requested = true;
		if (!this.scheduled) {
			this.scheduled = true;
			Rounds.unlessClosed(() -> this.engine.schedule(this::run));
		}
	}

	private void run() {
		if (takeRequest()) {
			Rounds.unlessClosed(() -> this.engine.schedule(this::run, this.interval.toMillis(), TimeUnit.MILLISECONDS));
			this.task.run();
		}
	}

	private synchronized boolean takeRequest() {
		this.scheduled = this.requested;
		this.requested = false;
		return this.scheduled;
	}

}
