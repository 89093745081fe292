package io.rpcnet.internal.server;

import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Exceptions;

import io.rpcnet.CallerDoubt;
import io.rpcnet.CallerSnapshot;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.context.CallerScope;
import io.rpcnet.internal.log.Causes;
import io.rpcnet.internal.server.QueuedCall.HandlerEnd;
import io.rpcnet.internal.server.limit.DecodedMemory;
import io.rpcnet.internal.server.limit.DecodedMemory.Reservation;
import io.rpcnet.internal.server.limit.HandlerLimit;
import io.rpcnet.internal.server.limit.HiddenQueues;
import io.rpcnet.internal.server.limit.InFlightCalls;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.wire.LimitException;

/**
 * The part of a {@link ServerCall} that tracks the work of its handler: the slots and
 * memory that it holds, its thread and its future. A superclass, so that a call stays one
 * allocation.
 */
abstract class RunningCall extends QueuedCall {

	private static final AtomicReferenceFieldUpdater<RunningCall, @Nullable HandlerLimit> TAKEN = AtomicReferenceFieldUpdater
		.newUpdater(RunningCall.class, HandlerLimit.class, "taken");

	private static final AtomicReferenceFieldUpdater<RunningCall, @Nullable Object> WORK = AtomicReferenceFieldUpdater
		.newUpdater(RunningCall.class, Object.class, "work");

	private static final AtomicReferenceFieldUpdater<RunningCall, @Nullable Reservation> ARGUMENT_MEMORY = AtomicReferenceFieldUpdater
		.newUpdater(RunningCall.class, Reservation.class, "argumentMemory");

	private final RequestLimits.Connection limits;

	private volatile boolean abandoned;

	/** The limit of the method or its contract, while this call holds a slot of it. */
	private volatile @Nullable HandlerLimit taken;

	/** The {@link HandlerTask} of a blocking handler, and then the future it returned. */
	private volatile @Nullable Object work;

	/** The error that has broken the pipeline of a reactive handler. */
	private volatile @Nullable Throwable fatal;

	/** Null unless the arguments are large. */
	private volatile @Nullable Reservation argumentMemory;

	/** Null unless a large item of the caller's stream has been decoded. */
	private volatile @Nullable Reservation itemMemory;

	private UserCodeErrors.@Nullable Abortable response;

	RunningCall(RequestLimits.Connection limits) {
		this.limits = limits;
	}

	abstract RpcContext context();

	@Override
	final boolean hasStaticLimit() {
		return serviceMethod().limit() != null || this.limits.shared().isLimited();
	}

	final InFlightCalls inFlight() {
		return this.limits.open();
	}

	@Override
	public final boolean isAbandoned() {
		return this.abandoned;
	}

	/** Mark the call as cancelled or timed out. */
	void abandon() {
		this.abandoned = true;
		if (this.work instanceof CompletionStage<?> future) {
			abandon(future);
		}
	}

	/** Release a result that is too late to be sent. Return whether it needed that. */
	final boolean discard(@Nullable Object result) {
		boolean counted = serviceMethod().contractMethod().result().isReferenceCounted();
		if (counted) {
			LateResults.release(result);
		}
		return counted;
	}

	/** Set the publisher that a fatal error aborts. */
	final void respondWith(UserCodeErrors.Abortable response) {
		this.response = response;
	}

	@Override
	public final void failIfFatal(Throwable thrown) {
		// The tasks of a blocking handler are not part of its response
		if (Exceptions.isFatal(thrown) && this.response != null && !hasEnded()
				&& serviceMethod().contractMethod().result().style().isReactive()) {
			this.fatal = thrown;
			this.response.abort(thrown);
		}
	}

	/**
	 * Return whether the call has failed with this error or one of its causes. Reactor
	 * rethrows such an error, so several stages of the call see it.
	 */
	final boolean hasFailedWith(Throwable thrown) {
		Throwable known = this.fatal;
		return known != null
				&& (known == thrown || Causes.of(UserCodeErrors.described(thrown)).anyMatch((cause) -> cause == known));
	}

	/** Record that a thread has begun to run the blocking handler. */
	final void track(HandlerTask task) {
		WORK.lazySet(this, task);
	}

	@Override
	public final @Nullable Runnable beginWait() {
		return (this.work instanceof HandlerTask task) ? task.beginWait() : null;
	}

	/** Report the thread of a blocking handler that takes long. */
	final void reportSlowHandler() {
		Thread thread = (this.work instanceof HandlerTask task) ? task.thread() : null;
		if (thread != null) {
			monitor().slow(thread, false);
		}
	}

	/** Record the future that the handler has returned. */
	final void track(CompletionStage<?> future) {
		if (serviceMethod().cancelsFuture()) {
			SharedFutures.join(future);
		}
		this.work = future;
		// abandon() writes and reads in the opposite order
		if (this.abandoned) {
			abandon(future);
		}
	}

	// The stages of the future may belong to any caller, and so may this thread
	@SuppressWarnings("try")
	private void cancel(CompletionStage<?> future) {
		CallerSnapshot caller = Objects.requireNonNull(InternalRpcContext.caller(context()));
		try (RpcContext.Scope hidden = CallerScope.hide(caller.doubt(CallerDoubt.Reason.LOST))) {
			future.toCompletableFuture().cancel(true);
		}
	}

	private void abandon(CompletionStage<?> future) {
		if (WORK.compareAndSet(this, future, null)) {
			HandlerEnd end = remainInQueue(
					this.limits.holdForFuture(serviceMethod().contractMethod(), serviceMethod().limit()));
			try {
				if (serviceMethod().cancelsFuture() && SharedFutures.leave(future)) {
					cancel(future);
				}
			}
			catch (Throwable ex) {
				logThrown(ex);
			}
			future.whenComplete((result, failure) -> end.release(failure));
		}
	}

	/**
	 * Count this call for the concurrency limits of its method and contract, until it
	 * ends.
	 * @return the failure if a limit is reached, or null
	 */
	final @Nullable RpcException takeSlot() {
		HandlerLimit limit = serviceMethod().limit();
		// An interceptor may invoke the handler more than once
		if (limit == null || this.taken != null) {
			return null;
		}
		HandlerLimit reached = limit.tryTake();
		if (reached != null) {
			return reject(reached.message(), reached.property());
		}
		if (!TAKEN.compareAndSet(this, null, limit)) {
			limit.giveBack();
		}
		else if (hasEnded()) {
			giveBackSlot();
		}
		return null;
	}

	/**
	 * Count a call with at most one result for the static limits and the adaptive limit.
	 * @return the failure if a limit is reached, or null
	 */
	final @Nullable RpcException takeSlotAndEnterQueue() {
		RpcException rejection = takeSlot();
		if (rejection != null) {
			return rejection;
		}
		String message = enterQueue();
		return (message != null) ? reject(message, HiddenQueues.PROPERTY) : null;
	}

	final void giveBackSlot() {
		HandlerLimit limit = (this.taken != null) ? TAKEN.getAndSet(this, null) : null;
		if (limit != null) {
			limit.giveBack();
		}
	}

	/** Keep the memory of the arguments until {@link #releaseMemoryIfDone()}. */
	final void holdArguments(Reservation memory) {
		// An interceptor may invoke the handler more than once
		release(ARGUMENT_MEMORY.getAndSet(this, memory));
		releaseMemoryIfDone();
	}

	/**
	 * Count a payload by its size, until the memory of its decoded values replaces it.
	 * @throws RpcException if the node has no memory for it
	 */
	final void holdUndecoded(ByteBuf data) {
		Reservation memory = DecodedMemory.OF_PROCESS.tryReserveUndecoded(data);
		if (memory == null) {
			recordHandlerRejected();
			throw DecodedMemory.exhausted();
		}
		holdArguments(memory);
	}

	/** Keep the memory of an item until {@link #releaseItem()}, at most. */
	final void holdItem(Reservation memory) {
		this.itemMemory = memory;
		releaseMemoryIfDone();
	}

	final void releaseItem() {
		release(this.itemMemory);
	}

	/**
	 * Release the memory of the request if the call has ended and no thread runs its
	 * handler. Call after each of these changes.
	 */
	final void releaseMemoryIfDone() {
		if ((this.argumentMemory != null || this.itemMemory != null) && hasEnded()
				&& !(this.work instanceof HandlerTask task && task.thread() != null)) {
			release(this.argumentMemory);
			releaseItem();
		}
	}

	private static void release(@Nullable Reservation memory) {
		if (memory != null) {
			memory.release();
		}
	}

	/**
	 * Record that the handler will not run, and return the failure for the caller.
	 * @param property the property of the limit that was reached
	 */
	final RpcException reject(String message, String property) {
		recordHandlerRejected();
		return new RpcException(RpcStatus.RESOURCE_EXHAUSTED, message, RpcStatus.RESOURCE_EXHAUSTED.type(), true, null,
				new LimitException(property));
	}

	/**
	 * Let the handler count for the limits and the drain after the end of this call.
	 * @return frees the slots, to be run once when the handler has returned
	 */
	final HandlerEnd holdSlots() {
		return remainInQueue(this.limits.hold(serviceMethod().contractMethod(), serviceMethod().limit()));
	}

	/** Interrupt the running handler of this cancelled call. */
	final void interrupt(Disposable handler) {
		this.limits.open().interrupt(handler::dispose);
	}

}
