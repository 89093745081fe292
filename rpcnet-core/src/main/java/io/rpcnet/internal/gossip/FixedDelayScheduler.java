package io.rpcnet.internal.gossip;

import java.util.concurrent.TimeUnit;

import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Scheduler;

/**
 * The engine's scheduler, with a fixed delay between the runs of a periodic task. The
 * default fixed rate would make up for all missed runs at once after a pause.
 *
 * @param scheduler the thread of the engine
 * @param timer runs a task once after a delay
 * @param repeater runs each repetition of a periodic task
 */
record FixedDelayScheduler(Scheduler scheduler, Timer timer, Timer repeater) implements Scheduler {

	@Override
	public Disposable schedule(Runnable task) {
		return this.scheduler.schedule(task);
	}

	@Override
	public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
		return this.timer.schedule(task, delay, unit);
	}

	@Override
	public Disposable schedulePeriodically(Runnable task, long initialDelay, long period, TimeUnit unit) {
		Disposable.Swap next = Disposables.swap();
		repeat(task, initialDelay, period, unit, next);
		return next;
	}

	private void repeat(Runnable task, long delay, long period, TimeUnit unit, Disposable.Swap next) {
		next.update(this.repeater.schedule(() -> {
			try {
				task.run();
			}
			finally {
				if (!next.isDisposed()) {
					Rounds.unlessClosed(() -> repeat(task, period, period, unit, next));
				}
			}
		}, delay, unit));
	}

	@Override
	public Worker createWorker() {
		return this.scheduler.createWorker();
	}

	@Override
	public boolean isDisposed() {
		return this.scheduler.isDisposed();
	}

	@Override
	public void dispose() {
		this.scheduler.dispose();
	}

	/**
	 * Runs a task once after a delay.
	 */
	interface Timer {

		Disposable schedule(Runnable task, long delay, TimeUnit unit);

	}

}
