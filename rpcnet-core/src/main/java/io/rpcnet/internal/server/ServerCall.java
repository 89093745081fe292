package io.rpcnet.internal.server;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.function.Supplier;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

import io.rpcnet.CallLabels;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.call.CallSpan;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.Deadlines;
import io.rpcnet.internal.call.DroppedErrors;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.MonitoredCall;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.codec.MethodCodec;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.security.CallerContexts;
import io.rpcnet.internal.security.RefusedCall;
import io.rpcnet.internal.security.RefusedCallListener;
import io.rpcnet.internal.wire.BorrowedPayload;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.NotExecutedException;
import io.rpcnet.internal.wire.OwnedPayload;
import io.rpcnet.internal.wire.WireErrors;
import io.rpcnet.service.RpcServerInterceptor;

/**
 * One incoming call: holds its state, calls the method, and reports how the call ended.
 */
final class ServerCall implements RpcServerInterceptor.Call, MonitoredCall {

	private static final Logger logger = LoggerFactory.getLogger(ServerCall.class);

	private static final AtomicIntegerFieldUpdater<ServerCall> REPORTED = AtomicIntegerFieldUpdater
		.newUpdater(ServerCall.class, "reported");

	private final ServerRuntime runtime;

	private final RpcPeer peer;

	private final ConnectionLabels connection;

	private final CallAdmission admission;

	private final long started = EventLoops.arrival();

	private @Nullable CallMetadata metadata;

	private @Nullable RpcContext context;

	private Caller caller = Caller.NOBODY;

	private boolean admitted;

	private @Nullable ServiceMethod method;

	private @Nullable MethodCodec codec;

	private boolean limited;

	private long deadline;

	private @Nullable CallLabels labels;

	private @Nullable CallSpan span;

	private @Nullable String madeUpId;

	private boolean begun;

	/** Whether the handler got no thread, perhaps after it had run before. */
	private boolean rejected;

	private boolean handled;

	private long requestBytes;

	private long responseBytes;

	private boolean answering;

	private volatile boolean callerFailed;

	private volatile boolean abandoned;

	private volatile int reported;

	ServerCall(ServerRuntime runtime, RpcPeer peer, ConnectionLabels connection, CallAdmission admission) {
		this.runtime = runtime;
		this.peer = peer;
		this.connection = connection;
		this.admission = admission;
	}

	/**
	 * Read the request's metadata, and check that the call may be answered. Return false
	 * if the caller must be verified first, by {@link #verifyCaller}.
	 * @throws RpcException if the call is refused
	 */
	boolean open(Payload payload, Interaction interaction) {
		CallMetadata read = read(payload);
		ServiceMethod found = this.admission.method(read);
		this.method = found;
		CallLabels named = this.connection.of(found);
		this.labels = named;
		this.codec = this.admission.codec(found, read, interaction);
		Duration remaining = read.remaining();
		this.limited = remaining != null;
		this.deadline = (remaining != null) ? this.started + remaining.toNanos() : 0;
		Caller known = this.admission.admit(found, read);
		if (known != null) {
			this.caller = known;
			this.admitted = true;
		}
		this.context = context(named, read);
		CallTracer tracer = this.runtime.tracer();
		if (tracer != null) {
			this.span = tracer.server(found.contractMethod(), read.requestId(), this.peer.address(), read.trace());
		}
		if (remaining != null && remaining.isZero()) {
			throw deadlineExceeded();
		}
		this.requestBytes = payload.data().readableBytes();
		this.begun = true;
		found.monitor().begun();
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

	private RpcContext context(CallLabels named, CallMetadata read) {
		return InternalRpcContext.incoming(named, read.requestId(), read.entries(), this.peer.address(),
				this.admission.identity(this.caller, read.token()), this.limited, this.deadline);
	}

	/**
	 * Verify the caller, which may take time. Completes on the event loop when the call
	 * may go on, and fails if it is refused.
	 */
	Mono<Void> verifyCaller() {
		CallMetadata read = opened(this.metadata);
		Flux<Caller> verified = this.admission.verify(serviceMethod(), read).doOnNext((known) -> {
			this.caller = known;
			this.admitted = true;
			this.context = context(labels(), read);
		}).flux();
		Duration remaining = context().remaining();
		return ((remaining != null) ? Deadlines.limit(verified, remaining, this::deadlineExceeded) : verified).then();
	}

	/**
	 * Set the security context of this thread to that of the caller.
	 * @param ownsThread whether the thread does nothing else until the scope is closed
	 * @return the scope, to be closed on the same thread, or null without Spring Security
	 */
	RpcContext.@Nullable Scope setSecurity(boolean ownsThread) {
		CallerContexts contexts = this.runtime.contexts();
		return (contexts != null) ? contexts.set(this.caller, ownsThread) : null;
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

	MethodCodec codec() {
		return opened(this.codec);
	}

	void countRequestBytes(int bytes) {
		this.requestBytes += bytes;
	}

	/**
	 * Return whether the call was accepted, so that code of the application may have run.
	 */
	boolean hasBegun() {
		return this.begun;
	}

	/**
	 * Record that there is no thread for the handler.
	 */
	void rejectHandler() {
		this.rejected = true;
	}

	/**
	 * Record that the handler runs on a thread of its own.
	 */
	void startHandler() {
		this.handled = true;
	}

	/**
	 * Return whether the call was cancelled or its deadline has passed.
	 */
	boolean isAbandoned() {
		return this.abandoned;
	}

	@Nullable CallSpan span() {
		return this.span;
	}

	/**
	 * Make the call, its span and its caller current on this thread.
	 * @param context the context of this call, or one derived from it
	 * @param ownsThread whether the thread does nothing else until the scope is closed
	 * @return the scope, to be closed on the same thread
	 */
	RpcContext.Scope makeCurrent(RpcContext context, boolean ownsThread) {
		RpcContext.Scope scope = InternalRpcContext.enter(context);
		RpcContext.Scope security = null;
		try {
			security = setSecurity(ownsThread || InternalRpcContext.isOutermost(scope));
			RpcContext.Scope traced = (this.span != null) ? this.span.makeCurrent() : null;
			return (security == null && traced == null) ? scope : join(scope, security, traced);
		}
		catch (Throwable ex) {
			join(scope, security, null).close();
			throw ex;
		}
	}

	// Code of the application may throw here, but the next call needs a clean thread
	private static RpcContext.Scope join(RpcContext.Scope scope, RpcContext.@Nullable Scope security,
			RpcContext.@Nullable Scope traced) {
		return () -> {
			try (scope; security) {
				if (traced != null) {
					traced.close();
				}
			}
		};
	}

	Mono<Void> answerNothing(Payload payload) {
		return ServerCallMono.fireAndForget(this, payload).onErrorComplete().then();
	}

	Mono<Payload> answerOnce(Payload payload) {
		return ServerCallMono.requestResponse(this, payload);
	}

	/**
	 * Call the method through the interceptors.
	 * @param payload the request's payload, released when it is read
	 */
	Mono<Object> intercept(Payload payload) {
		return callInterceptors(0, () -> ServerCallMono.handler(this, payload).flux()).singleOrEmpty();
	}

	/**
	 * Call the method.
	 * @param payload the request's payload, released when it is read
	 * @param to the subscriber that receives the result
	 */
	void handle(Payload payload, ServerCallMono<?> to) {
		if (!serviceMethod().readsAtOnce()) {
			BorrowedPayload.keep(payload);
		}
		serviceMethod().callOnce(this, () -> CallArguments.read(this, payload), to);
	}

	/**
	 * Encode the result. Return null if the method has none.
	 */
	@Nullable Payload encodeResult(Object result) {
		ValueCodec results = codec().result();
		return (results != null) ? encode(results, result) : null;
	}

	boolean isIntercepted() {
		return !this.runtime.interceptors().isEmpty();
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

	Flux<Payload> answerStream(Payload payload) {
		return answerMany(() -> CallArguments.read(this, payload));
	}

	Flux<Payload> answerChannel(Payload first, Flux<Payload> payloads) {
		return answerMany(() -> CallArguments.read(this, first, payloads));
	}

	private Flux<Payload> answerMany(Supplier<@Nullable Object[]> arguments) {
		return new ServerCallFlux(this,
				isIntercepted() ? limit(callInterceptors(0, () -> handleMany(arguments)), ServerCallMono.GRACE)
						: handleMany(arguments));
	}

	/**
	 * Encode an item of a stream, and record it. Return null if the method has no result.
	 */
	@Nullable Payload encodeItem(Object item) {
		ValueCodec codec = codec().result();
		if (codec == null) {
			return null;
		}
		Payload payload = encode(codec, item);
		MethodMonitor monitor = serviceMethod().monitor();
		if (!this.answering) {
			this.answering = true;
			monitor.firstItem(System.nanoTime() - this.started);
		}
		monitor.item();
		return payload;
	}

	private Flux<Object> handleMany(Supplier<@Nullable Object[]> arguments) {
		return limit(serviceMethod().callMany(this, arguments).doOnCancel(this::abandon), Duration.ZERO)
			.onErrorMap(this::mapFailure);
	}

	private Flux<Object> limit(Flux<Object> results, Duration grace) {
		Duration remaining = context().remaining();
		return (remaining != null) ? Deadlines.limit(results, remaining.plus(grace), this::deadlineExceeded) : results;
	}

	private Flux<Object> callInterceptors(int index, Supplier<Flux<Object>> handler) {
		if (index == this.runtime.interceptors().size()) {
			return handler.get();
		}
		RpcServerInterceptor interceptor = this.runtime.interceptors().get(index);
		return Flux.defer(() -> intercept(interceptor, () -> callInterceptors(index + 1, handler)))
			.onErrorMap(this::mapFailure);
	}

	@SuppressWarnings("try")
	private Flux<Object> intercept(RpcServerInterceptor interceptor, RpcServerInterceptor.Chain chain) {
		try (RpcContext.Scope security = setSecurity(false)) {
			return interceptor.intercept(this, chain);
		}
	}

	/**
	 * Record that the call succeeded.
	 */
	void succeed() {
		report(null, null);
	}

	/**
	 * Record that the caller cancelled the call.
	 */
	void cancel() {
		report(RpcStatus.CANCELLED, null);
	}

	private void report(@Nullable RpcStatus failure, @Nullable Throwable cause) {
		if (this.reported != 0 || !REPORTED.compareAndSet(this, 0, 1)) {
			return;
		}
		if (this.limited && !this.abandoned && this.context != null) {
			InternalRpcContext.liftDeadline(this.context);
		}
		try {
			if (this.span != null) {
				this.span.end(failure, cause);
			}
		}
		catch (Throwable ex) {
			logThrown(ex);
		}
		try {
			reportTo((this.method != null) ? this.method.monitor() : this.runtime.routes().unknownRoute(), failure);
		}
		catch (Throwable ex) {
			logThrown(ex);
		}
		if (cause instanceof RpcException known && known.status() == failure) {
			reportRefusal(known);
		}
	}

	private void reportTo(MethodMonitor monitor, @Nullable RpcStatus failure) {
		if (this.begun) {
			monitor.ended(this, failure, System.nanoTime() - this.started);
		}
		else if (failure != null) {
			monitor.refused(this, failure);
		}
	}

	// The gate reports its own refusals
	private void reportRefusal(RpcException failure) {
		if (!this.admitted || !AccessFailures.isRefusal(failure)) {
			return;
		}
		RefusedCall refused = new RefusedCall(route(), context().principal(), this.peer.certificate(),
				this.peer.address(), failure.status(), AccessFailures.reason(failure.status(), route()), true);
		for (RefusedCallListener listener : this.runtime.refusals()) {
			try {
				listener.refused(refused);
			}
			catch (Throwable ex) {
				logThrown(ex);
			}
		}
	}

	/**
	 * Mark the call as cancelled or late, so that its handler's errors are ignored.
	 */
	void abandon() {
		this.abandoned = true;
	}

	/**
	 * Record that a stream failed, and return the error to send. Return null if the
	 * caller's own stream failed, because this has ended the call on both sides.
	 */
	@Nullable Throwable failStream(Throwable failure) {
		if (this.callerFailed) {
			report(RpcStatus.CANCELLED, failure);
			return null;
		}
		return fail(failure);
	}

	private Payload encode(ValueCodec codec, Object value) {
		try {
			ByteBuf data = codec.encode(value);
			this.responseBytes += data.readableBytes();
			return OwnedPayload.of(data);
		}
		catch (RpcException ex) {
			throw log(ex);
		}
	}

	RpcException log(RpcException failure) {
		return this.runtime.failures().log(failure, this);
	}

	/**
	 * Log an exception of the application's code that no subscriber can receive. Never
	 * throws.
	 */
	@SuppressWarnings("try")
	void logThrown(Throwable thrown) {
		try (CallLogScope scope = CallLogScope.open(this)) {
			UserCodeErrors.log(this, thrown);
		}
	}

	/**
	 * Record that the caller's stream failed, and return the failure for the handler.
	 */
	RpcException recordCallerFailure(Throwable failure) {
		this.callerFailed = !(failure instanceof RpcException);
		return (failure instanceof RpcException known) ? known
				: new RpcException(RpcStatus.CANCELLED, "The caller's stream ended before it was complete.", failure);
	}

	RpcException deadlineExceeded() {
		return new RpcException(RpcStatus.DEADLINE_EXCEEDED,
				"The deadline of the call to '%s' has passed, so the server has stopped working on it."
					.formatted(route()));
	}

	/**
	 * Return a failure with the status that the caller receives, as interceptors see it.
	 */
	RpcException mapFailure(Throwable failure) {
		InternalRpcContext.clearRetainedMdc();
		return this.runtime.failures().map(failure, this.method, this);
	}

	/**
	 * Record that the call failed, and return the error to send.
	 */
	Throwable fail(Throwable failure) {
		RpcException known = mapFailure(failure);
		report(known.status(), known);
		// An interceptor may have called the handler more than once, or other nodes
		boolean unexecuted = this.rejected && !this.handled && !(known instanceof NestedCallException);
		return WireErrors.encode(unexecuted ? NotExecutedException.of(known) : known, requestId());
	}

	/**
	 * Refuse the call without opening it, and return the error to send.
	 * @param payload the request's payload, not released here, or null when it is unknown
	 */
	Throwable refuse(@Nullable Payload payload, RpcException failure) {
		if (payload != null && payload.hasMetadata()) {
			try {
				CallMetadata read = CallMetadata.decode(payload.sliceMetadata(), this.runtime.routes().names());
				this.metadata = read;
				this.method = this.runtime.routes().find(read.route(), read.version());
			}
			catch (RpcException ex) {
				// The call is refused anyway
			}
		}
		return fail(failure);
	}

	/**
	 * Record and log that a call failed whose caller expects no response.
	 */
	RpcException failSilently(Throwable failure) {
		RpcException known = mapFailure(failure);
		report(known.status(), known);
		logger.debug("One-way call to '{}' failed with {}, request id {}: {}", Printable.text(route()), known.status(),
				requestId(), Printable.text(known.getMessage()));
		return known;
	}

	@Override
	public String toString() {
		return "Call to '%s', request id %s".formatted(route(), requestId());
	}

	@Override
	public String requestId() {
		CallMetadata known = this.metadata;
		if (known != null) {
			return known.requestId();
		}
		if (this.madeUpId == null) {
			this.madeUpId = CallMetadata.newRequestId();
		}
		return this.madeUpId;
	}

	@Override
	public CallLabels labels() {
		CallLabels known = this.labels;
		if (known == null) {
			known = (this.method != null) ? this.connection.of(this.method) : this.connection.unknown();
			this.labels = known;
		}
		return known;
	}

	@Override
	public long requestBytes() {
		return this.requestBytes;
	}

	@Override
	public long responseBytes() {
		return this.responseBytes;
	}

	/**
	 * Return when the request arrived, in nanoseconds of {@code System.nanoTime()}.
	 */
	long started() {
		return this.started;
	}

	/**
	 * Add a hook for dropped errors to a Reactor context. It logs failures after the end
	 * of a call at DEBUG. Reactor would log them as errors, though nobody can act on
	 * them.
	 */
	static Context quiet(Context reactor) {
		return DroppedErrors.quiet(reactor, logger, "A call failed after it had ended");
	}

	static <T> T opened(@Nullable T part) {
		if (part == null) {
			throw new IllegalStateException("The call is not open");
		}
		return part;
	}

}
