package io.rpcnet.internal.server.pool;

import java.util.concurrent.RejectedExecutionException;

import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.scheduler.Scheduler;

/**
 * Runs the blocking handler of one method.
 */
@FunctionalInterface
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

	/** Return the executor for a method of a contract. */
	static HandlerExecutor of(Scheduler scheduler, String contract) {
		if (scheduler instanceof HandlerPool pool) {
			return pool.addMethod(contract);
		}
		return (scheduler instanceof HandlerExecutor own) ? own : (handler, call, lent) -> scheduler.schedule(handler);
	}

}
