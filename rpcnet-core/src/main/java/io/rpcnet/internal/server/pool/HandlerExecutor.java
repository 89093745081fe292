package io.rpcnet.internal.server.pool;

import java.util.concurrent.RejectedExecutionException;

import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.scheduler.Scheduler;

/**
 * Runs the blocking handler of one method.
 */

public interface HandlerExecutor {

	/**
	 * Schedule a handler.
	 * @param call is rejected, now or later, if it would miss its deadline; null if the
	 * handler must run however long it waits
	 * @param lent a thread that may run the handler, or null
	 * @return removes the handler from the queue, or interrupts it
	 * @throws RejectedExecutionException if the executor is at capacity
	 */
	Disposable schedule(Runnable handler, PoolTask.@Nullable Sheddable call, @Nullable LentThread lent);

	/**
	 * Record that a running handler begins or ends to wait for responses of other calls.
	 * Does nothing by default.
	 */
	default void setWaiting(boolean waiting) {
	}

	/**
	 * Return whether the application has defined the scheduler, which may set
	 * thread-locals for each task.
	 */
	default boolean isOfApplication() {
		return false;
	}

	/** Return the executor for a method of a contract. */
	static HandlerExecutor of(Scheduler scheduler, String contract) {
		if (scheduler instanceof HandlerPool pool) {
			return pool.addMethod(contract);
		}
		return (scheduler instanceof HandlerExecutor own) ? own : new OfApplication(scheduler);
	}

	/**
	 * Runs handlers on a scheduler of the application.
	 *
	 * @param scheduler the scheduler
	 */
	record OfApplication(Scheduler scheduler) implements HandlerExecutor {

		@Override
		public Disposable schedule(Runnable handler, PoolTask.@Nullable Sheddable call, @Nullable LentThread lent) {
			return this.scheduler.schedule(handler);
		}

		@Override
		public boolean isOfApplication() {
			return true;
		}

	}

}
