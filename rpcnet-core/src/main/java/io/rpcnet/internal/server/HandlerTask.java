package io.rpcnet.internal.server;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.MonoSink;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.server.ServerCall.HandlerEnd;
import io.rpcnet.internal.server.pool.PoolTask;
import io.rpcnet.internal.server.route.ServiceMethod;

/**
 * One invocation of a blocking handler, or of the {@link CallLocalReceiver} before it, on
 * the handler scheduler. If the call is cancelled while the task is queued, the handler
 * never starts. If the handler is already running, it counts for the limits and the drain
 * until it returns.
 */
final class HandlerTask extends AtomicInteger implements Runnable, PoolTask.Sheddable {

	/** The property that limits how many tasks run at a time. */
	static final String MAX_THREADS = "rpcnet.server.handlers.max-threads";

	/** A handler that an interrupt has stopped unwinds within this time. */
	private static final long UNWIND_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private static final int QUEUED = 0;

	private static final int RUNNING = 1;

	private static final int CANCELLED = 2;

	private static final int DONE = 3;

	private final ServerCall call;

	private final Callable<@Nullable Object> handler;

	private final MonoSink<Object> sink;

	/** Published by the change to CANCELLED. */
	private @Nullable Cancellation cancellation;

	/**
	 * The calls of the handler that have not ended, or -1 before its first. Changed only
	 * with this monitor.
	 */
	private volatile int nested = -1;

	/** Null unless the handler is running. */
	private volatile @Nullable Thread thread;

	private HandlerTask(ServerCall call, Callable<@Nullable Object> handler, MonoSink<Object> sink) {
		this.call = call;
		this.handler = handler;
		this.sink = sink;
	}

	/**
	 * Schedule a handler.
	 * @param sink receives the result, and signals the cancellation
	 */
	static void schedule(ServerCall call, Callable<@Nullable Object> handler, MonoSink<Object> sink) {
		HandlerTask task = new HandlerTask(call, handler, sink);
		Disposable scheduled = task.submit();
		sink.onCancel(() -> task.cancel(scheduled));
	}

	// Only a rejection by this scheduler proves that the handler has not run. The handler
	// itself may get the same exception from other pools
	private Disposable submit() {
		try {
			// A one-way call may wait, because its caller does not
			ServiceMethod method = this.call.serviceMethod();
			boolean sheddable = this.call.isLimited() && !this.call.isOneWay() && method.isRejectedEarly();
			return method.executor().schedule(this, sheddable ? this : null, this.call.lentThread());
		}
		catch (RejectedExecutionException ex) {
			this.call.recordHandlerRejected();
			throw ex;
		}
	}

	// Disposing removes a queued task from the scheduler, and interrupts a running one
	private void cancel(Disposable scheduled) {
		if (compareAndSet(QUEUED, DONE)) {
			scheduled.dispose();
			return;
		}
		// First, because the handler may return at any time
		HandlerEnd held = this.call.outliveCall();
		this.cancellation = new Cancellation(held, System.nanoTime());
		if (!compareAndSet(RUNNING, CANCELLED)) {
			held.release(null);
		}
		else if (this.call.serviceMethod().isInterruptedOnCancel()) {
			this.call.inFlight().interrupt(scheduled::dispose);
		}
	}

	@Override
	public long deadline() {
		return this.call.deadline();
	}

	@Override
	public void shed() {
		if (compareAndSet(QUEUED, DONE)) {
			this.sink.error(this.call.context().isExpired() ? this.call.deadlineExceeded()
					: this.call.reject("The server is overloaded, and would not finish the call to '"
							+ this.call.route() + "' before its deadline: try again later, or on another node.",
							MAX_THREADS));
		}
	}

	@Override
	public void run() {
		// The timer of the deadline may be late
		if (this.call.context().isExpired()) {
			if (compareAndSet(QUEUED, DONE)) {
				this.sink.error(this.call.deadlineExceeded());
			}
			return;
		}
		// First, because the call may be cancelled at any time
		this.call.permits().handlerStarted();
		if (compareAndSet(QUEUED, RUNNING)) {
			this.thread = Thread.currentThread();
			this.call.recordTaskStarted(this);
			invoke();
		}
		else {
			this.call.permits().handlerReturned();
		}
	}

	// The result is signalled within the scope, so that serializers and exception mappers
	// see the values that the handler has set
	private void invoke() {
		RpcContext.Scope scope = CallScope.NONE;
		Object result = null;
		Throwable failure = null;
		try {
			this.call.monitor().handlerStarted(this.call);
			scope = CallScope.enter(this.call, this.sink.contextView(), owner());
			result = this.handler.call();
		}
		catch (Throwable ex) {
			failure = ex;
		}
		try {
			finish(result, failure);
		}
		finally {
			this.call.monitor().handlerReturned(this.call);
			scope.close();
		}
	}

	private CallScope.Owner owner() {
		if (this.call.serviceMethod().executor().isOfApplication()) {
			return CallScope.Owner.APPLICATION;
		}
		// The filters of a request need their security context afterwards
		return (this.call.lentThread() != null) ? CallScope.Owner.ANY : CallScope.Owner.RPCNET;
	}

	private void finish(@Nullable Object result, @Nullable Throwable failure) {
		this.thread = null;
		this.call.permits().handlerReturned();
		// beginWait() writes and reads in the opposite order
		if (this.nested >= 0) {
			endWaits(Integer.MAX_VALUE);
		}
		if (!compareAndSet(RUNNING, DONE)) {
			endCancelled(result, failure);
		}
		else if (failure != null) {
			this.sink.error(failure);
		}
		else {
			this.sink.success(result);
		}
	}

	@Nullable Thread thread() {
		return this.thread;
	}

	/** Record that the handler has made a call, and return what ends the wait for it. */
	synchronized @Nullable Runnable beginWait() {
		this.nested = Math.max(0, this.nested);
		if (this.thread == null) {
			return null;
		}
		if (this.nested++ == 0) {
			this.call.serviceMethod().executor().setWaiting(true);
		}
		return () -> endWaits(1);
	}

	private synchronized void endWaits(int count) {
		if (this.nested > 0) {
			this.nested = Math.max(0, this.nested - count);
			if (this.nested == 0) {
				this.call.serviceMethod().executor().setWaiting(false);
			}
		}
	}

	private void endCancelled(@Nullable Object result, @Nullable Throwable failure) {
		Cancellation cancelled = ServerCall.opened(this.cancellation);
		try {
			this.call.discard(result);
			if (failure != null) {
				ServerFailures.reportLate(this.call, failure, this.call.serviceMethod().isInterruptedOnCancel()
						&& System.nanoTime() - cancelled.nanos() < UNWIND_NANOS);
			}
			else if (result instanceof CompletionStage<?> future) {
				future.exceptionally((ex) -> {
					ServerFailures.reportLate(this.call, ex, false);
					return null;
				});
			}
		}
		finally {
			cancelled.end().release(failure);
		}
	}

	/**
	 * The cancellation of a running handler. Separate, so that other tasks stay small.
	 *
	 * @param end lets a drain continue
	 * @param nanos the time of the cancellation
	 */
	private record Cancellation(HandlerEnd end, long nanos) {
	}

}
