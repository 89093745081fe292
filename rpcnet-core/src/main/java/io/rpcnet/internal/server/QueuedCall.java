package io.rpcnet.internal.server;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.CallFailure;
import io.rpcnet.internal.server.limit.HiddenQueue;
import io.rpcnet.internal.server.limit.HiddenQueue.Outcome;
import io.rpcnet.internal.server.route.ServiceMethod;

/**
 * The part of a {@link ServerCall} that counts it in the {@link HiddenQueue} of its
 * method, until its handler has really ended. A superclass, so that a call stays one
 * allocation. Its flag fits into the padding of that object.
 */
abstract class QueuedCall extends MonitoredServerCall {

	private static final VarHandle COUNTED;

	static {
		try {
			COUNTED = MethodHandles.lookup().findVarHandle(QueuedCall.class, "counted", boolean.class);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** The thread that clears this flag must remove the call from the queue. */
	private volatile boolean counted;

	abstract ServiceMethod serviceMethod();

	/** Return whether the call has a deadline. */
	abstract boolean isLimited();

	abstract long deadline();

	abstract boolean isOneWay();

	/** Return whether the node, the contract or the method has a concurrency limit. */
	abstract boolean hasStaticLimit();

	/** Return the queue of an open call, or null if the call is exempt. */
	private @Nullable HiddenQueue queue() {
		return (isLimited() && !isOneWay()) ? serviceMethod().hiddenQueue() : null;
	}

	/**
	 * Count this call, unless the adaptive limit rejects it.
	 * @return the message of the rejection, or null
	 */
	final @Nullable String enterQueue() {
		HiddenQueue queue = queue();
		// An interceptor may invoke the handler more than once
		if (queue == null || this.counted) {
			return null;
		}
		if (!queue.tryEnter(this.started, timeout())) {
			return queue.rejection();
		}
		if (!COUNTED.compareAndSet(this, false, true) || (hasEnded() && clearCounted())) {
			queue.leave(Outcome.OTHER, 0, timeout());
		}
		return null;
	}

	/**
	 * Record the end of the call.
	 * @param failure the status of the failure, or null for success
	 */
	final void leaveQueue(@Nullable RpcStatus failure, @Nullable Throwable cause, long nanos) {
		HiddenQueue queue = queue();
		if (queue == null) {
			return;
		}
		// An interceptor may have replaced the timeout of the handler
		Outcome outcome = outcome(isAbandoned() ? RpcStatus.CANCELLED : failure, cause);
		if (clearCounted()) {
			queue.leave(outcome, nanos, timeout());
		}
		if (outcome == Outcome.TIMEOUT && !hasStaticLimit() && queue.reportTimeout()) {
			monitor().overloaded();
		}
	}

	/**
	 * Let the handler remain in the queue after the end of this call.
	 * @param release frees what else the handler holds
	 */
	final HandlerEnd remainInQueue(Runnable release) {
		HiddenQueue queue = queue();
		HiddenQueue.AbandonedHandler handler = (queue != null && clearCounted()) ? queue.abandon(timeout()) : null;
		return (failure) -> {
			if (handler != null) {
				handler.leave(outcome(hasWorked(failure) ? null : RpcStatus.CANCELLED, null),
						System.nanoTime() - this.started);
			}
			release.run();
		};
	}

	private boolean clearCounted() {
		return COUNTED.compareAndSet(this, true, false);
	}

	// A business error has passed the queue like any other result
	private static boolean isResponse(RpcStatus status, @Nullable Throwable cause) {
		return status != RpcStatus.CANCELLED && CallFailure.isExpected(status, cause);
	}

	private boolean hasWorked(@Nullable Throwable failure) {
		return failure == null || LateFailure.of(failure, serviceMethod()).followsWork();
	}

	private Outcome outcome(@Nullable RpcStatus failure, @Nullable Throwable cause) {
		if (failure == null || isResponse(failure, cause)) {
			return Outcome.RESULT;
		}
		return CallFailure.isTimeout(failure, this.started, deadline()) ? Outcome.TIMEOUT : Outcome.OTHER;
	}

	private long timeout() {
		return deadline() - this.started;
	}

	/** Frees what a handler holds after the end of its call. */
	interface HandlerEnd {

		/**
		 * Call once, when the handler has ended.
		 * @param failure its exception, or null
		 */
		void release(@Nullable Throwable failure);

	}

}
