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
		Repetition repetition = new Repetition(task, period, unit);
		repetition.plan(initialDelay);
		return repetition;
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

	private final class Repetition implements Runnable, Disposable {

		private final Runnable task;

		private final long period;

		private final TimeUnit unit;

		private final Disposable.Swap next = Disposables.swap();

		private Repetition(Runnable task, long period, TimeUnit unit) {
			this.task = task;
			this.period = period;
			this.unit = unit;
		}

		private void plan(long delay) {
			this.next.update(FixedDelayScheduler.this.repeater.schedule(this, delay, this.unit));
		}

		@Override
		public void run() {
			try {
				this.task.run();
			}
			finally {
				if (!this.next.isDisposed()) {
					Rounds.unlessClosed(() -> plan(this.period));
				}
			}
		}

		@Override
		public void dispose() {
			this.next.dispose();
		}

		@Override
		public boolean isDisposed() {
			return this.next.isDisposed();
		}

	}

}
