package io.rpcnet.internal.server;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.CallLabels;
import io.rpcnet.CallerDoubt;
import io.rpcnet.CallerSnapshot;
import io.rpcnet.IncomingCall;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.call.AbstractMonitoredCall;
import io.rpcnet.internal.call.CallFailure;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.Deadlines;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.OneWayAnswer;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.codec.MethodCodec;
import io.rpcnet.internal.context.CallSpan;
import io.rpcnet.internal.context.CallerContexts;
import io.rpcnet.internal.context.CallerScope;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.frame.FrameLimits;
import io.rpcnet.internal.log.Causes;
import io.rpcnet.internal.memory.MemoryBudget;
import io.rpcnet.internal.memory.MemoryBudget.Reservation;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.server.limit.HandlerLimit;
import io.rpcnet.internal.server.limit.HiddenQueue;
import io.rpcnet.internal.server.limit.HiddenQueue.Outcome;
import io.rpcnet.internal.server.limit.HiddenQueues;
import io.rpcnet.internal.server.limit.InFlightCalls;
import io.rpcnet.internal.server.limit.OneWayBacklog;
import io.rpcnet.internal.server.limit.Permits;
import io.rpcnet.internal.server.pool.LentThread;
import io.rpcnet.internal.server.route.ServiceMethod;
import io.rpcnet.internal.wire.ArgumentForm;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.LimitException;
import io.rpcnet.internal.wire.RouteMetadata;
import io.rpcnet.service.RpcServerInterceptor;

/**
 * One incoming call: its method, caller, context, deadline and {@link State}, and the
 * work of its handler. {@link RpcResponder} opens the call, and {@link ServerCallMono} or
 * {@link ServerCallFlux} runs it. What it takes from the limits is in its
 * {@link Permits}.
 */
final class ServerCall extends AbstractMonitoredCall implements IncomingCall, RpcServerInterceptor.Call {

	private static final AtomicReferenceFieldUpdater<ServerCall, State> STATE = AtomicReferenceFieldUpdater
		.newUpdater(ServerCall.class, State.class, "state");

	private static final AtomicIntegerFieldUpdater<ServerCall> ENDED = AtomicIntegerFieldUpdater
		.newUpdater(ServerCall.class, "ended");

	private static final AtomicReferenceFieldUpdater<ServerCall, @Nullable Object> WORK = AtomicReferenceFieldUpdater
		.newUpdater(ServerCall.class, Object.class, "work");

	private final ServerRuntime runtime;

	private final RpcPeer peer;

	private final CallAdmission admission;

	private final Permits permits;

	private volatile State state = State.RECEIVED;

	private volatile int ended;

	private volatile boolean abandoned;

	private boolean errorLogged;

	/** The {@link HandlerTask} of a blocking handler, and then the future it returned. */
	private volatile @Nullable Object work;

	/** The error that has broken the pipeline of a reactive handler. */
	private volatile @Nullable Throwable fatal;

	private UserCodeErrors.@Nullable Abortable response;

	private @Nullable CallMetadata metadata;

	private @Nullable RpcContext context;

	private Caller caller = Caller.NOBODY;

	private boolean admitted;

	private @Nullable ServiceMethod method;

	private @Nullable MethodCodec codec;

	private @Nullable ScopedHandler scoped;

	private boolean oneWay;

	/** Changes after the call is opened only if the deadline limits just the start. */
	private volatile boolean limited;

	/** Null unless the caller of a one-way call waits for its start. */
	private @Nullable OneWayAnswer answer;

	private long deadline;

	private @Nullable CallLabels labels;

	private @Nullable String generatedId;

	private volatile boolean callerFailed;

	/**
	 * The Reactor context that the call has arrived with, such as that of web filters.
	 */
	private ContextView inherited = Context.empty();

	/** The Reactor context of the handler, or of the last interceptor that has begun. */
	private volatile ContextView values = Context.empty();

	ServerCall(ServerRuntime runtime, RpcPeer peer, CallAdmission admission, Permits permits) {
		this.permits = permits;
		this.started = EventLoops.arrival();
		this.runtime = runtime;
		this.peer = peer;
		this.admission = admission;

	}

	/**
	 * Read the request's metadata, and check that the call may be handled. Return false
	 * if the caller must be verified first, by {@link #verifyCaller}.
	 * @throws RpcException if the call is rejected
	 */
	boolean open(Payload payload, Interaction interaction) {
		CallMetadata read = read(payload);
		if (this.answer != null) {
			this.answer.markLocal();
		}
		ServiceMethod found = this.admission.method(read);
		this.method = found;
		if (!found.mayBlock()) {
			// The blocking handlers of this read must not wait for this one
			EventLoops.runDeferred();
		}
		else {
			reserveLentThread(true);
		}
		CallLabels named = this.admission.labels(found);
		this.labels = named;
		this.codec = this.admission.codec(found, read, interaction);
		// If no caller waits for the start of a one-way call, none would see it expire
		this.limited = read.remainingMillis() != RouteMetadata.ANY_TIME && !(limitsOnlyStart() && this.answer == null);
		this.deadline = this.limited ? started() + TimeUnit.MILLISECONDS.toNanos(read.remainingMillis()) : 0;
		Caller known = this.admission.admit(found, read);
		if (known != null) {
			this.caller = known;
			this.admitted = true;
		}
		this.context = context(named, read);
		CallTracer tracer = this.runtime.tracer();
		if (tracer != null) {
			this.span = tracer.server(found.contractMethod(), read.requestId(), this.peer.address(), read.trace(),
					read.baggage());
		}
		if (this.limited && read.remainingMillis() == 0) {
			throw deadlineExceeded();
		}
		if (this.admitted) {
			this.admission.checkParameters(found, read);
		}
		recordRequest(payload.data());
		STATE.lazySet(this, State.ACCEPTED);
		monitor().begun();
		// The first payload of a channel may be an item, which the call does not keep
		int size = payload.data().readableBytes();
		if (interaction != Interaction.REQUEST_CHANNEL && size > MemoryBudget.UNCOUNTED
				&& size <= FrameLimits.FRAGMENT_SIZE && !this.permits.takeSmallRequest(size)) {
			recordHandlerRejected();
			throw MemoryBudget.exhausted();
		}
		return this.admitted;
	}

	/**
	 * Read the request's metadata, unless that is done.
	 * @throws RpcException if the metadata is malformed
	 */
	CallMetadata read(Payload payload) {
		CallMetadata known = this.metadata;
		if (known == null) {
			known = CallMetadata.decode(payload.hasMetadata() ? payload.metadata() : Unpooled.EMPTY_BUFFER,
					this.runtime.routes().names());
			this.metadata = known;
		}
		return known;
	}

	/** Find the method of a call that is rejected without being opened, for metrics. */
	void identify() {
		if (this.metadata != null) {
			this.method = this.runtime.routes().find(this.metadata.route(), this.metadata.version());
		}
	}

	private RpcContext context(CallLabels named, CallMetadata read) {
		RpcContext created = InternalRpcContext.incoming(named, read.requestId(), read.entries(), this.peer.address(),
				this.admission.identity(this.caller, read.token()), this.limited, this.deadline);
		InternalRpcContext.link(created, this);
		return created;
	}

	/**
	 * Verify the caller, which may take time. Completes on the event loop when the call
	 * may continue, and fails if it is rejected.
	 */
	Mono<Void> verifyCaller() {
		CallMetadata read = opened(this.metadata);
		Flux<Caller> verified = this.admission.verify(serviceMethod(), read).doOnNext((known) -> {
			this.caller = known;
			this.admitted = true;
			this.context = context(labels(), read);
			this.admission.checkParameters(serviceMethod(), read);
		}).flux();
		Duration remaining = context().remaining();
		return ((remaining != null) ? Deadlines.limit(verified, remaining, this::deadlineExceeded) : verified).then();
	}

	Caller caller() {
		return this.caller;
	}

	/**
	 * Add the caller's security context to a Reactor context, if there is Spring
	 * Security.
	 */
	Context putSecurityInto(Context reactor) {
		CallerContexts contexts = this.runtime.contexts();
		return (contexts != null) ? contexts.putInto(reactor, this.caller) : reactor;
	}

	@Override
	public String route() {
		return (this.metadata != null) ? this.metadata.route() : "";
	}

	@Override
	public int version() {
		return serviceMethod().version();
	}

	@Override
	public Method method() {
		return serviceMethod().contractMethod().javaMethod();
	}

	@Override
	public RpcContext context() {
		return opened(this.context);
	}

	ServiceMethod serviceMethod() {
		return opened(this.method);
	}

	/** Return the called method, or null if the route is unknown. */
	@Nullable ServiceMethod knownMethod() {
		return this.method;
	}

	MethodCodec codec() {
		return opened(this.codec);
	}

	ArgumentForm argumentForm() {
		return opened(this.metadata).arguments();
	}

	ServerRuntime runtime() {
		return this.runtime;
	}

	RpcPeer peer() {
		return this.peer;
	}

	@Override
	public RpcPeer.@Nullable Name callerName() {
		return this.peer.name();
	}

	@Override
	public @Nullable CallFailure classify(RpcStatus status, @Nullable Throwable cause) {
		return ServerFailureClassifier.classify(this, status, cause);
	}

	/** Return whether the access rule of the method has admitted the caller. */
	boolean isAdmitted() {
		return this.admitted;
	}

	@Override
	public MethodMonitor monitor() {
		return (this.method != null) ? this.method.monitor() : this.runtime.routes().unknownRoute();
	}

	/**
	 * Set the publisher that sends the response. Call before any application code runs.
	 * @param subscriber the Reactor context of the response's subscriber
	 * @return the Reactor context of the outermost interceptor, or of the handler
	 */
	Context respondWith(UserCodeErrors.Abortable response, Context subscriber) {
		this.response = response;
		Context created = new HandlerContext(subscriber, this);
		this.inherited = subscriber;
		this.values = created;
		return created;
	}

	ContextView inherited() {
		return this.inherited;
	}

	ContextView values() {
		return this.values;
	}

	void setValues(ContextView values) {
		this.values = values;
	}

	boolean hasContext() {
		return this.context != null;
	}

	@Override
	public RpcContext.Scope enterQuietly() {
		return CallScope.enterQuietly(this);
	}

	/** Record that the arguments are read, so that the handler is invoked next. */
	void acceptArguments() {
		if (this.answer != null && !this.answer.tryStart()) {
			throw context().isExpired() ? deadlineExceeded()
					: new RpcException(RpcStatus.CANCELLED, "The call has ended before its handler could start.");
		}
		if (limitsOnlyStart()) {
			this.limited = false;
			InternalRpcContext.liftDeadline(context());
		}
		this.state = State.RUNNING;
	}

	CallOrigin origin() {
		return this.admission.origin();
	}

	private boolean limitsOnlyStart() {
		return this.oneWay && opened(this.metadata).onlyToStart();
	}

	/**
	 * Decide whether the call ends because its deadline has passed. A one-way call with a
	 * general timeout either expires or starts, but never both.
	 */
	boolean tryExpire() {
		return !limitsOnlyStart() || opened(this.answer).preventStart();
	}

	/**
	 * Keep the handler of a one-way call from starting.
	 * @return whether that was in time, and its caller still waits for the answer
	 */
	boolean preventStart() {
		return this.answer != null && this.answer.preventStart() && this.answer.isAwaited();
	}

	/** Return a thread that may run the blocking handler, or null. */
	@Nullable LentThread lentThread() {
		return this.admission.origin().thread();
	}

	/** Set whether the thread of an HTTP request must wait for a task of this call. */
	void reserveLentThread(boolean reserved) {
		LentThread thread = lentThread();
		if (thread != null) {
			thread.setReserved(reserved);
		}
	}

	boolean isIntercepted() {
		return !this.runtime.interceptors().isEmpty();
	}

	/**
	 * Mark the call as one-way, before anything can reject it.
	 * @param answer null for a fire-and-forget request
	 */
	void markOneWay(@Nullable OneWayAnswer answer) {
		this.answer = answer;
		this.oneWay = true;
	}

	boolean isOneWay() {
		return this.oneWay;
	}

	@Override
	public boolean hidesFailure() {
		return this.oneWay && (this.answer == null || !this.answer.isAwaited());
	}

	boolean isLimited() {
		return this.limited;
	}

	/**
	 * Return the deadline, in nanoseconds of {@code System.nanoTime()}. Only valid if the
	 * call {@link #isLimited is limited}.
	 */
	long deadline() {
		return this.deadline;
	}

	/** Invoke the Java method on this thread. */
	@Nullable Object invoke(@Nullable Object[] arguments) {
		ServiceMethod called = serviceMethod();
		ScopedHandler scoped = scopedHandler();
		Object result = (scoped != null) ? scoped.invoke(arguments) : called.invoke(arguments);
		if (called.contractMethod().result().style() == ResultStyle.FUTURE
				&& result instanceof CompletionStage<?> future) {
			track(future);
			reserveLentThread(false);
		}
		return result;
	}

	/** Return what runs the handler within its scope, or null if it has none. */
	@Nullable ScopedHandler scopedHandler() {
		HandlerScope scope = this.runtime.scope();
		if (scope != null && this.scoped == null && serviceMethod().isScoped()) {
			this.scoped = new ScopedHandler(this, scope);
		}
		return this.scoped;
	}

	/**
	 * Record that the caller's stream failed, and return the failure for the handler.
	 */
	RpcException recordCallerFailure(Throwable failure) {
		this.callerFailed = !(failure instanceof RpcException);
		return (failure instanceof RpcException known) ? known
				: new RpcException(RpcStatus.CANCELLED, "The caller's stream ended before it was complete.", failure);
	}

	boolean hasCallerFailed() {
		return this.callerFailed;
	}

	RpcException deadlineExceeded() {
		return new RpcException(RpcStatus.DEADLINE_EXCEEDED,
				"The deadline of the call to '%s' has passed, so the server has stopped working on it."
					.formatted(route()));
	}

	@Override
	public String requestId() {
		CallMetadata known = this.metadata;
		if (known != null) {
			return known.requestId();
		}
		if (this.generatedId == null) {
			this.generatedId = CallMetadata.newRequestId();
		}
		return this.generatedId;
	}

	@Override
	public CallLabels labels() {
		CallLabels known = this.labels;
		if (known == null) {
			known = this.admission.labels(this.method);
			this.labels = known;
		}
		return known;
	}

	@Override
	public String requestedRoute() {
		return route();
	}

	@Override
	public void reportBlocking(Thread loop) {
		monitor().slow(loop, true);
	}

	@Nullable CallSpan span() {
		return this.span;
	}

	@Override
	public ContextView trace() {
		CallSpan current = span();
		return (current != null) ? current.putInto(Context.empty()) : Context.empty();
	}

	/** Return whether an unexpected exception of this call has been logged. */
	boolean hasLoggedError() {
		return this.errorLogged;
	}

	void recordLoggedError() {
		this.errorLogged = true;
	}

	@Override
	@SuppressWarnings("try")
	public void logThrown(Throwable thrown) {
		try (RpcContext.Scope scope = enterQuietly()) {
			super.logThrown(thrown);
		}
	}

	Permits permits() {
		return this.permits;
	}

	/** Return whether the call was accepted, so that application code may have run. */
	boolean hasBegun() {
		return this.state != State.RECEIVED;
	}

	boolean hasEnded() {
		return this.ended != 0;
	}

	/** Return whether a limit or the scheduler rejected the handler, and it never ran. */
	boolean isHandlerRejected() {
		return this.state == State.REJECTED;
	}

	/** Return whether the handler has certainly not run. */
	boolean hasEndedBeforeHandler() {
		return this.state.compareTo(State.QUEUED) < 0;
	}

	/** Return whether the handler has been invoked, or is about to be. */
	boolean hasReachedHandler() {
		return this.state.compareTo(State.DECODING) >= 0;
	}

	boolean hasReadArguments() {
		return this.state == State.RUNNING;
	}

	/** Record that the call has passed its interceptors, and may reach its handler. */
	void recordInvocation() {
		// An interceptor may try again after a rejection, or after the handler has run
		if (hasEndedBeforeHandler()) {
			STATE.lazySet(this, State.QUEUED);
		}
	}

	/**
	 * Record that a thread has begun a task, which is the handler once that is queued.
	 */
	void recordTaskStarted(HandlerTask task) {
		if (this.state == State.QUEUED || this.state == State.REJECTED) {
			this.state = State.DECODING;
		}
		WORK.lazySet(this, task);
	}

	void recordHandlerRejected() {
		rejectBefore(State.DECODING);
	}

	// An interceptor may invoke the handler again while an earlier invocation runs
	private void rejectBefore(State tooFar) {
		STATE.updateAndGet(this, (now) -> (now.compareTo(tooFar) < 0) ? State.REJECTED : now);
	}

	/**
	 * Record that the handler will not run, and return the failure for the caller.
	 * @param property the property of the limit that was reached
	 */
	RpcException reject(String message, String property) {
		recordHandlerRejected();
		return new RpcException(RpcStatus.RESOURCE_EXHAUSTED, message, RpcStatus.RESOURCE_EXHAUSTED.type(), true, null,
				new LimitException(property));
	}

	/**
	 * Take the permits that the handler needs.
	 * @param single whether the call has one request and at most one result
	 * @return the failure if a limit is reached, or null
	 */
	@Nullable RpcException admitHandler(boolean single) {
		HandlerLimit limit = serviceMethod().limit();
		HandlerLimit reached = (limit != null) ? this.permits.take(limit) : null;
		if (reached != null) {
			return reject(reached.message(), reached.property());
		}
		HiddenQueue queue = single ? hiddenQueue() : null;
		return (queue == null || this.permits.enter(queue, this.started, timeout())) ? null
				: reject(queue.rejection(), HiddenQueues.PROPERTY);
	}

	private @Nullable HiddenQueue hiddenQueue() {
		return (this.limited && !this.oneWay) ? serviceMethod().hiddenQueue() : null;
	}

	private long timeout() {
		return this.deadline - this.started;
	}

	/**
	 * Enter the backlog of a one-way method, unless the call cannot be sent again or has
	 * a deadline for its handler.
	 * @return the turn to wait for, or null if the handler may start
	 */
	OneWayBacklog.@Nullable Turn enterBacklog() {
		OneWayBacklog backlog = (this.answer != null) ? serviceMethod().backlog() : null;
		if (backlog == null || (this.limited && !limitsOnlyStart())) {
			return null;
		}
		OneWayBacklog.Turn turn = this.permits.enter(backlog);
		return (turn == null || turn.hasBegun()) ? null : turn;
	}

	/**
	 * Return whether a drain could not finish the handler, which another node can run.
	 */
	boolean isTooLateForBacklog() {
		return this.answer != null && this.answer.isAwaited() && this.permits.isTooLate();
	}

	InFlightCalls inFlight() {
		return this.permits.limits().open();
	}

	/**
	 * Return whether to execute the call now, or else its response might be dropped.
	 * @param reserve whether its execution begins, so that it needs the room
	 */
	boolean expectsRoomForResponse(boolean reserve) {
		int size = this.oneWay ? 0 : this.permits.limits().expectedResponse(route());
		if (size == 0) {
			return true;
		}
		long backlog = this.peer.link().unsent();
		return reserve ? this.permits.takeResponse(size, backlog)
				: MemoryBudget.OF_PROCESS.expectsRoomForResponse(backlog);
	}

	/**
	 * Take the permits to decode the arguments.
	 * @return their memory, or null if they need none
	 * @throws RpcException if the node has no memory for them, or for the response
	 */
	@Nullable Reservation admitArguments(ByteBuf values) {
		ValueCodec declared = codec().arguments().codecOf(values, argumentForm());
		boolean counts = declared != null && MemoryBudget.countsValues(declared, values);
		boolean expected = expectsRoomForResponse(true);
		Reservation memory = (expected && declared != null && counts) ? this.permits.takeArguments(declared, values)
				: null;
		if (!expected || (counts && memory == null)) {
			rejectBefore(State.RUNNING);
			throw MemoryBudget.exhausted();
		}
		return memory;
	}

	@Override
	public boolean isAbandoned() {
		return this.abandoned;
	}

	/** Mark the call as cancelled or timed out. */
	void abandon() {
		preventStart();
		InternalRpcContext.cancel(context());
		this.abandoned = true;
		if (this.work instanceof CompletionStage<?> future) {
			abandon(future);
		}
	}

	/** Release a result that is too late to be sent. Return whether it needed that. */
	boolean discard(@Nullable Object result) {
		boolean counted = serviceMethod().contractMethod().result().isReferenceCounted();
		if (counted) {
			LateResults.release(result);
		}
		return counted;
	}

	@Override
	public void failIfFatal(Throwable thrown) {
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
	boolean hasFailedWith(Throwable thrown) {
		Throwable known = this.fatal;
		return known != null
				&& (known == thrown || Causes.of(UserCodeErrors.described(thrown)).anyMatch((cause) -> cause == known));
	}

	@Override
	public @Nullable Runnable beginWait() {
		return (this.work instanceof HandlerTask task) ? task.beginWait() : null;
	}

	/** Report the thread of a blocking handler that takes long. */
	void reportSlowHandler() {
		Thread thread = (this.work instanceof HandlerTask task) ? task.thread() : null;
		if (thread != null) {
			monitor().slow(thread, false);
		}
	}

	/** Record the future that the handler has returned. */
	private void track(CompletionStage<?> future) {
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
		// First, because the thread that loses the race may return the permits
		this.permits.futureAbandoned();
		if (!WORK.compareAndSet(this, future, null)) {
			this.permits.futureCompleted();
			return;
		}
		HandlerEnd end = outliveCall();
		try {
			if (serviceMethod().cancelsFuture() && SharedFutures.leave(future)) {
				cancel(future);
			}
		}
		catch (Throwable ex) {
			logThrown(ex);
		}
		future.whenComplete((result, failure) -> {
			this.permits.futureCompleted();
			end.release(failure);
		});
	}

	/** Let the handler count for the drain and its queue after the end of this call. */
	HandlerEnd outliveCall() {
		HiddenQueue.AbandonedHandler place = this.permits.abandonPlace(timeout());
		String route = serviceMethod().contractMethod().route();
		inFlight().addCancelledHandler(route);
		return (failure) -> {
			if (place != null) {
				boolean worked = failure == null || LateFailure.of(failure, serviceMethod()).followsWork();
				place.leave(outcome(worked ? null : RpcStatus.CANCELLED, null), System.nanoTime() - this.started);
			}
			inFlight().removeCancelledHandler(route);
		};
	}

	private Outcome outcome(@Nullable RpcStatus failure, @Nullable Throwable cause) {
		// A business error has passed the queue like any other result
		if (failure == null || (failure != RpcStatus.CANCELLED && CallFailure.isExpected(failure, cause))) {
			return Outcome.RESULT;
		}
		return CallFailure.isTimeout(failure, this.started, this.deadline) ? Outcome.TIMEOUT : Outcome.OTHER;
	}

	/**
	 * Record the end of the call. Only the first end counts.
	 * @param failure the status of the failure, or null for success
	 * @return whether this is the first end
	 */
	boolean end(@Nullable RpcStatus failure, @Nullable Throwable cause) {
		if (this.ended != 0 || !ENDED.compareAndSet(this, 0, 1)) {
			return false;
		}
		long nanos = System.nanoTime() - this.started;
		if (hasBegun()) {
			leaveQueue(failure, cause, nanos);
		}
		if (this.context != null) {
			InternalRpcContext.link(this.context, null);
			if (this.limited && !this.abandoned) {
				InternalRpcContext.liftDeadline(this.context);
			}
		}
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

	private void leaveQueue(@Nullable RpcStatus failure, @Nullable Throwable cause, long nanos) {
		HiddenQueue queue = hiddenQueue();
		if (queue == null && this.answer == null) {
			return;
		}
		// An interceptor may have replaced the timeout of the handler
		Outcome outcome = outcome(this.abandoned ? RpcStatus.CANCELLED : failure, cause);
		this.permits.leave(outcome, hasReadArguments(), nanos, timeout());
		boolean unlimited = serviceMethod().limit() == null && !this.permits.limits().shared().isLimited();
		if (queue != null && outcome == Outcome.TIMEOUT && unlimited && queue.reportTimeout()) {
			monitor().overloaded();
		}
	}

	static <T> T opened(@Nullable T part) {
		if (part == null) {
			throw new IllegalStateException("The call is not open");
		}
		return part;
	}

	/** How far a call has come. It may end in any state, which it then keeps. */
	private enum State {

		/** No application code has run. */
		RECEIVED,

		/** The caller is being verified, or interceptors run. */
		ACCEPTED,

		/** A limit or the scheduler has rejected the handler. */
		REJECTED,

		/** The handler waits for its thread. */
		QUEUED,

		/** The thread of a blocking handler reads the arguments. */
		DECODING,

		/** The handler has been invoked. */
		RUNNING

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
