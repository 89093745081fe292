package io.rpcnet.internal.server;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.CallLabels;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.CallFailure;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.Deadlines;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.OneWayAnswer;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.codec.MethodCodec;
import io.rpcnet.internal.context.CallerContexts;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.contract.ResultStyle;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.server.limit.DecodedMemory;
import io.rpcnet.internal.server.limit.OneWayBacklog;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.server.pool.LentThread;
import io.rpcnet.internal.server.route.ServiceMethod;
import io.rpcnet.internal.wire.ArgumentForm;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.RouteMetadata;
import io.rpcnet.service.RpcServerInterceptor;

/**
 * One incoming call: its method, caller, context and deadline. {@link RpcResponder} opens
 * the call, and {@link ServerCallMono} or {@link ServerCallFlux} runs it.
 */
final class ServerCall extends RunningCall implements RpcServerInterceptor.Call {

	private final ServerRuntime runtime;

	private final RpcPeer peer;

	private final CallAdmission admission;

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

	/** Null unless a backlog limits the start of a one-way handler. */
	private volatile OneWayBacklog.@Nullable Turn turn;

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

	ServerCall(ServerRuntime runtime, RpcPeer peer, CallAdmission admission, RequestLimits.Connection limits) {
		super(limits);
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
		begin();
		// The first payload of a channel may be an item, which the call does not keep
		if (interaction != Interaction.REQUEST_CHANNEL && DecodedMemory.countsUndecoded(payload.data())) {
			holdUndecoded(payload.data());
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

	/**
	 * Find the route and request id of a call that is rejected without being opened.
	 * @param payload the request's payload, not released here
	 */
	void identify(Payload payload) {
		try {
			CallMetadata request = read(payload);
			this.method = this.runtime.routes().find(request.route(), request.version());
		}
		catch (RpcException ex) {
			// The call is rejected anyway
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

	@Override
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

	@Override
	void onEnd(@Nullable RpcStatus failure, @Nullable Throwable cause, long nanos) {
		giveBackSlot();
		releaseMemoryIfDone();
		leaveQueue(failure, cause, nanos);
		endTurn();
		if (this.context != null) {
			InternalRpcContext.link(this.context, null);
			if (this.limited && !isAbandoned()) {
				InternalRpcContext.liftDeadline(this.context);
			}
		}
	}

	/**
	 * Set the publisher that sends the response. Call before any application code runs.
	 * @param subscriber the Reactor context of the response's subscriber
	 * @return the Reactor context of the outermost interceptor, or of the handler
	 */
	Context respondWith(UserCodeErrors.Abortable response, Context subscriber) {
		respondWith(response);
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
		recordArgumentsRead();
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
	 * @return the answer if its caller still waits for it, or else null
	 */
	@Nullable OneWayAnswer preventStart() {
		return (this.answer != null && this.answer.preventStart() && this.answer.isAwaited()) ? this.answer : null;
	}

	/**
	 * Enter the backlog of a one-way method, unless the call cannot be sent again or has
	 * a deadline for its handler.
	 * @return the turn to wait for, or null if the handler may start
	 */
	OneWayBacklog.@Nullable Turn enterBacklog() {
		OneWayBacklog backlog = (this.answer != null && this.turn == null) ? serviceMethod().backlog() : null;
		if (backlog == null || (this.limited && !limitsOnlyStart())) {
			return null;
		}
		OneWayBacklog.Turn entered = backlog.enter(inFlight().drainTimeout());
		this.turn = entered;
		// end() writes and reads in the opposite order
		if (hasEnded()) {
			endTurn();
		}
		return entered.hasBegun() ? null : entered;
	}

	/**
	 * Return whether a drain could not finish the handler, which another node can run.
	 */
	boolean isTooLateForBacklog() {
		return this.turn != null && inFlight().isRejectingBacklog() && opened(this.answer).isAwaited();
	}

	private void endTurn() {
		OneWayBacklog.Turn own = this.turn;
		if (own != null) {
			own.end(hasReadArguments());
		}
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
	ServerCall asOneWay(@Nullable OneWayAnswer answer) {
		this.answer = answer;
		this.oneWay = true;
		return this;
	}

	@Override
	boolean isOneWay() {
		return this.oneWay;
	}

	@Override
	public boolean hidesFailure() {
		return this.oneWay && (this.answer == null || !this.answer.isAwaited());
	}

	@Override
	boolean isLimited() {
		return this.limited;
	}

	/**
	 * Return the deadline, in nanoseconds of {@code System.nanoTime()}. Only valid if the
	 * call {@link #isLimited is limited}.
	 */
	@Override
	long deadline() {
		return this.deadline;
	}

	@Override
	void abandon() {
		preventStart();
		InternalRpcContext.cancel(context());
		super.abandon();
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

	static <T> T opened(@Nullable T part) {
		if (part == null) {
			throw new IllegalStateException("The call is not open");
		}
		return part;
	}

}
