package io.rpcnet.internal.server.pool;

import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;

import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Runs each blocking handler on a new virtual thread. Their number is not limited, but
 * {@link CarrierQueue} rejects calls that would wait too long for a processor. Disposing
 * the scheduler interrupts no task. Thread-safe.
 *
 * @param general runs the tasks that an application submits itself
 */
record VirtualHandlers(Executor threads, CarrierQueue queue, Scheduler general) implements Scheduler, HandlerExecutor {

	@Override
	public Disposable schedule(Runnable handler, PoolTask.@Nullable Sheddable call, @Nullable LentThread lent) {
		Runnable decorated = Schedulers.onSchedule(handler);
		FutureTask<@Nullable Void> task = new FutureTask<>(() -> HandlerPool.runSafely(decorated), null);
		long arrival = System.nanoTime();
		if (this.queue.offer(call, arrival)) {
			Runnable started = () -> {
				this.queue.start(call, arrival, System.nanoTime());
				task.run();
			};
			if (lent == null || !lent.offer(() -> runInTurn(started))) {
				this.threads.execute(started);
			}
		}
		else if (call != null) {
			call.shed();
		}
		return () -> task.cancel(true);
	}

	// A request thread waits for a carrier like a new thread, so that overload is noticed
	private static void runInTurn(Runnable handler) {
		Thread.yield();
		handler.run();
	}

	@Override
	public Disposable schedule(Runnable task) {
		return this.general.schedule(task);
	}

	@Override
	public Worker createWorker() {
		return this.general.createWorker();
	}

	@Override
	public boolean isDisposed() {
		return this.general.isDisposed();
	}

	@Override
	public void dispose() {
		this.general.dispose();
	}

}
