package io.rpcnet.internal.server;

import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;

import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.IncomingCall;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.AbstractMonitoredCall;
import io.rpcnet.internal.context.CallSpan;

/**
 * The part of a {@link ServerCall} that tracks its progress, and reports it to metrics,
 * the access log and its span. A superclass, so that a call stays one allocation.
 */
abstract class MonitoredServerCall extends AbstractMonitoredCall implements IncomingCall {

	private static final AtomicReferenceFieldUpdater<MonitoredServerCall, @Nullable Progress> PROGRESS = AtomicReferenceFieldUpdater
		.newUpdater(MonitoredServerCall.class, Progress.class, "progress");

	private static final AtomicIntegerFieldUpdater<MonitoredServerCall> ENDED = AtomicIntegerFieldUpdater
		.newUpdater(MonitoredServerCall.class, "ended");

	private boolean argumentsRead;

	private volatile boolean invoked;

	/** Null until the call is accepted. */
	private volatile @Nullable Progress progress;

	private volatile int ended;

	private boolean errorLogged;

	/**
	 * Called once when the call ends, before its end is reported.
	 * @param failure the status of the failure, or null for success
	 * @param cause its exception, or null
	 * @param nanos the time since the start of the call
	 */
	abstract void onEnd(@Nullable RpcStatus failure, @Nullable Throwable cause, long nanos);

	@Override
	public final String requestedRoute() {
		return route();
	}

	@Override
	public final void reportBlocking(Thread loop) {
		monitor().slow(loop, true);
	}

	final @Nullable CallSpan span() {
		return this.span;
	}

	@Override
	public final ContextView trace() {
		CallSpan current = span();
		return (current != null) ? current.putInto(Context.empty()) : Context.empty();
	}

	/** Return whether the call was accepted, so that application code may have run. */
	final boolean hasBegun() {
		return this.progress != null;
	}

	final boolean hasEnded() {
		return this.ended != 0;
	}

	/** Return whether a limit or the scheduler rejected the handler, and it never ran. */
	final boolean isHandlerRejected() {
		// After a rejection, an interceptor may have invoked the handler again
		return this.progress == Progress.HANDLER_REJECTED && !this.argumentsRead;
	}

	/** Return whether the handler has been invoked, or is about to be. */
	final boolean hasReachedHandler() {
		return this.progress == Progress.HANDLER_STARTED || this.argumentsRead;
	}

	final boolean hasReadArguments() {
		return this.argumentsRead;
	}

	/** Return whether an unexpected exception of this call has been logged. */
	final boolean hasLoggedError() {
		return this.errorLogged;
	}

	final void recordLoggedError() {
		this.errorLogged = true;
	}

	/** Record that the call is accepted. */
	final void begin() {
		PROGRESS.lazySet(this, Progress.ACCEPTED);
		monitor().begun();
	}

	/** Record that the call has passed its interceptors, and may reach its handler. */
	final void recordInvocation() {
		this.invoked = true;
	}

	/** Return whether the handler has certainly not run. */
	final boolean hasEndedBeforeHandler() {
		return !this.invoked || isHandlerRejected();
	}

	final void recordHandlerRejected() {
		// An interceptor may invoke the handler again after it has already run
		PROGRESS.compareAndSet(this, Progress.ACCEPTED, Progress.HANDLER_REJECTED);
	}

	/** Record that the handler will not run, although its task may have started. */
	final void recordArgumentsRejected() {
		this.progress = Progress.HANDLER_REJECTED;
	}

	/** Record that a task has started, which is the handler once that is invoked. */
	final void recordTaskStarted() {
		if (this.invoked) {
			this.progress = Progress.HANDLER_STARTED;
		}
	}

	final void recordArgumentsRead() {
		this.argumentsRead = true;
	}

	/**
	 * Record the end of the call. Only the first end counts.
	 * @param failure the status of the failure, or null for success
	 * @return whether this is the first end
	 */
	final boolean end(@Nullable RpcStatus failure, @Nullable Throwable cause) {
		if (this.ended != 0 || !ENDED.compareAndSet(this, 0, 1)) {
			return false;
		}
		long nanos = System.nanoTime() - this.started;
		onEnd(failure, cause, nanos);
		recordOutcome(failure, cause);
		try {
			if (hasBegun()) {
				monitor().ended(this, failure, nanos);
			}
			else if (failure != null) {
				monitor().rejected(this, failure);
			}
			if (failure != null) {
				monitor().failed(this, failure, cause);
			}
		}
		catch (Throwable ex) {
			logThrown(ex);
		}
		return true;
	}

	@Override
	@SuppressWarnings("try")
	public final void logThrown(Throwable thrown) {
		try (RpcContext.Scope scope = enterQuietly()) {
			super.logThrown(thrown);
		}
	}

	/**
	 * How far an accepted call has come. Only blocking or rejected handlers leave the
	 * first state.
	 */
	private enum Progress {

		ACCEPTED, HANDLER_REJECTED, HANDLER_STARTED

	}

}
