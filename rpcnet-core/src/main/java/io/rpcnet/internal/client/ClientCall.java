package io.rpcnet.internal.client;

import java.lang.reflect.Method;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

import io.rpcnet.CallLabels;
import io.rpcnet.CallerSnapshot;
import io.rpcnet.IncomingCall;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcClientInterceptor;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.balancer.node.Attempt;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.call.AbstractMonitoredCall;
import io.rpcnet.internal.call.CallFailure;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.ForwardedRequest;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.Publishers;
import io.rpcnet.internal.call.RetryReason;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.client.settings.RetryPolicy;
import io.rpcnet.internal.cluster.AttachedMembers;
import io.rpcnet.internal.context.CallSpan;
import io.rpcnet.internal.context.CallerResolver;
import io.rpcnet.internal.context.ThreadLocals;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.credentials.CallToken;
import io.rpcnet.internal.credentials.TokenSource;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.tls.CertificateNames;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.RemoteFailure;
import io.rpcnet.internal.wire.TraceParent;

/**
 * One outgoing call: its arguments, context and deadline. It reports its progress to
 * metrics, the access log, its span and the load balancer. {@link ClientCallMono} or
 * {@link ClientCallFlux} runs the call, and {@link CallAttempts} sends it.
 */
public final class ClientCall extends AbstractMonitoredCall implements RpcClientInterceptor.Call {

	private static final AtomicIntegerFieldUpdater<ClientCall> PROGRESS = AtomicIntegerFieldUpdater
		.newUpdater(ClientCall.class, "progress");

	private static final AtomicReferenceFieldUpdater<ClientCall, @Nullable Runnable> END_WAIT = AtomicReferenceFieldUpdater
		.newUpdater(ClientCall.class, Runnable.class, "endWait");

	private static final int NEW = 0;

	private static final int BEGUN = 1;

	private static final int ENDED = 2;

	/** The caller on whose behalf this call is made. */
	final CallerSnapshot caller;

	private final ClientMethod method;

	private final String requestId;

	/** The call whose context an interceptor replaced to create this call. */
	private final @Nullable ClientCall original;

	/** Also changed by cancellation, which may happen on any thread. */
	private volatile int progress;

	/** The node that the call was last sent to. */
	private volatile @Nullable Node node;

	/** Null unless this call, and not a copy of it, is sent. */
	private @Nullable CallAttempts attempts;

	/** Tells the handler that makes this call that it has ended. */
	private volatile @Nullable Runnable endWait;

	private final @Nullable Object[] arguments;

	private final Map<String, String> tags;

	private final Map<String, String> metadata;

	private final @Nullable String affinity;

	private final ClientMethod.Policy policy;

	private final CallDeadline deadline;

	private final @Nullable CallToken tokens;

	private @Nullable EncodedArguments encoded;

	/** The request that is forwarded, whose method stands for a whole contract. */
	private @Nullable ForwardedRequest forwarded;

	/** Null until the call sends a stream. */
	private volatile @Nullable SentStream stream;

	private ClientCall(ClientMethod method, ClientMethod.Policy policy, @Nullable Object[] arguments, String requestId,
			Map<String, String> tags, Map<String, String> metadata, @Nullable String affinity, CallDeadline deadline,
			@Nullable ClientCall original, CallerSnapshot caller, @Nullable CallToken tokens) {
		this.method = method;
		this.requestId = requestId;
		this.original = original;
		this.caller = caller;
		this.arguments = arguments;
		this.tags = tags;
		this.metadata = metadata;
		this.affinity = affinity;
		this.policy = policy;
		this.deadline = deadline;
		this.tokens = tokens;
		this.encoded = (original != null) ? original.encoded : null;
	}

	/**
	 * Create a call. Nothing is sent yet.
	 * @param reactor the context of the subscriber
	 * @param consumed counts the arguments that a fallback cannot read again, or null
	 */
	static ClientCall of(ClientMethod method, @Nullable Object[] arguments, CallerSnapshot caller, ContextView reactor,
			@Nullable AtomicInteger consumed) {
		RpcContext given = method.contextArgument(arguments);
		TokenSource tokens = method.tokens();
		CallToken token = (tokens != null) ? tokens.of(caller, reactor) : null;
		if (given != null) {
			method.warnings().checkThreadDeadline(method.contractMethod().route(), given);
		}
		RpcContext chosen = method.callers()
			.withValues(caller, (given != null) ? given : CallerResolver.options(caller, reactor));
		ClientMethod.Policy policy = method.policy().get();
		Map<String, String> tags = (chosen != null && !chosen.tags().isEmpty()) ? chosen.tags()
				: policy.settings().tags();
		ClientCall call = new ClientCall(method, policy, arguments, requestId(chosen, caller.call()), tags,
				(chosen != null) ? chosen.metadata() : Map.of(), (chosen != null) ? chosen.affinity() : null,
				CallDeadline.of(method.contractMethod().interaction(), policy.settings(), chosen, caller), null, caller,
				token);
		call.encoded = EncodedArguments.of(method, arguments, consumed);
		return call;
	}

	/** Create a call that forwards another application's request. */
	public static ClientCall of(ClientMethod method, @Nullable Object[] arguments, ForwardedRequest request) {
		CallMetadata received = request.metadata();
		ClientCall call = new ClientCall(method, method.policy().get(), arguments, received.requestId(),
				received.tags(), request.entries(), null, CallDeadline.of(received), null, CallerSnapshot.ANONYMOUS,
				CallToken.of(request.token()));
		call.forwarded = request;
		return call;
	}

	private static String requestId(@Nullable RpcContext chosen, @Nullable RpcContext handled) {
		if (chosen != null && chosen.requestId() != null) {
			return chosen.requestId();
		}
		return (handled != null && handled.requestId() != null) ? handled.requestId() : CallMetadata.newRequestId();
	}

	/** Return a copy of this call with the context that an interceptor has set. */
	ClientCall with(RpcContext chosen) {
		RpcContext context = (InternalRpcContext.namesCaller(chosen) && chosen.peer() == null) ? addOptions(chosen)
				: chosen;
		return new ClientCall(clientMethod(), this.policy, this.arguments,
				(context.requestId() != null) ? context.requestId() : requestId(), context.tags(), context.metadata(),
				context.affinity(), this.deadline.with(context), this, this.caller, this.tokens);
	}

	// A captured context lacks the timeout, the values and the other options of this call
	private RpcContext addOptions(RpcContext captured) {
		RpcContext.Builder merged = captured.mutate();
		if (captured.tags().isEmpty()) {
			this.tags.forEach(merged::tag);
		}
		this.metadata.forEach((type, text) -> merged.metadata(type, captured.metadata().getOrDefault(type, text)));
		if (captured.affinity() == null && this.affinity != null) {
			merged.affinity(this.affinity);
		}
		if (captured.remaining() == null && this.deadline.limited()) {
			InternalRpcContext.setDeadline(merged, this.deadline.nanos());
		}
		return merged.build();
	}

	@Override
	public String requestedRoute() {
		return (this.forwarded != null) ? this.forwarded.metadata().route() : route();
	}

	/** Return the route as the original caller knows it, for messages. */
	String printableRoute() {
		return Printable.text(requestedRoute());
	}

	@Override
	public RpcPeer.@Nullable Name callerName() {
		return (this.forwarded != null) ? this.forwarded.peer().name() : null;
	}

	/**
	 * Return the id that the caller of a forwarded call has if it is an attached worker,
	 * or null if it cannot be one.
	 */
	@Nullable String callingWorker() {
		ForwardedRequest request = this.forwarded;
		if (request == null) {
			return null;
		}
		X509Certificate certificate = request.peer().certificate();
		String id = request.peerId();
		return (certificate != null && id != null) ? AttachedMembers.id(CertificateNames.nameOf(certificate), id)
				: null;
	}

	/** Check that the caller of a forwarded call can be sent a response or an item. */
	void requireRoomToForward(ByteBuf response) {
		if (this.forwarded != null) {
			this.forwarded.peer().requireRoom(response);
		}
	}

	boolean isForwarded() {
		return this.forwarded != null;
	}

	@Override
	public @Nullable CallLabels handler() {
		RpcContext handled = this.caller.call();
		return (handled != null) ? InternalRpcContext.labels(handled) : null;
	}

	@Override
	public @Nullable CallFailure classify(RpcStatus status, @Nullable Throwable cause) {
		return ClientFailures.classify(this, status, cause);
	}

	/**
	 * Return the Reactor context with the parent span, which follows the caller as its
	 * token does.
	 */
	private ContextView traced(CallTracer tracer, ContextView reactor) {
		RpcContext handled = this.caller.call();
		if ((handled != null) ? InternalRpcContext.isEntered(handled) : this.caller.entries().isEmpty()) {
			return reactor;
		}
		// A task of the caller may have started its own trace
		if (!this.caller.isPassedOn() && !ThreadLocals.observation(reactor).isEmpty()) {
			return reactor;
		}
		IncomingCall incoming = incoming();
		ContextView own = (incoming != null) ? incoming.trace() : this.caller.entries();
		CallSpan found = reactor.getOrDefault(CallSpan.class, null);
		return (found != null && found == own.<CallSpan>getOrDefault(CallSpan.class, null)) ? reactor
				: tracer.parentOf(own, reactor);
	}

	/** Return the trace header of requests, or null if the call is not traced. */
	@Nullable TraceParent traceHeader() {
		if (this.forwarded != null && clientMethod().tracer() == null) {
			// The called node continues the trace of the original caller
			return this.forwarded.metadata().trace();
		}
		CallSpan current = this.span;
		return (current != null) ? current.header() : null;
	}

	@Override
	public int version() {
		return clientMethod().version();
	}

	@Override
	public Method method() {
		return clientMethod().contractMethod().javaMethod();
	}

	@Override
	public RpcContext context() {
		RpcContext.Builder context = RpcContext.builder().requestId(requestId());
		this.tags.forEach(context::tag);
		this.metadata.forEach(context::metadata);
		if (this.affinity != null) {
			context.affinity(this.affinity);
		}
		if (this.deadline.limited()) {
			InternalRpcContext.setDeadline(context, this.deadline.nanos());
		}
		return context.build();
	}

	@Override
	public List<@Nullable Object> arguments() {
		return Collections.<@Nullable Object>unmodifiableList(Arrays.<@Nullable Object>asList(this.arguments));
	}

	/** Return the payload with the plain arguments, for one attempt. */
	ByteBuf encodeArguments() {
		return (this.encoded != null) ? this.encoded.payload()
				: clientMethod().codec().arguments().encode(this.arguments);
	}

	/** Return the arguments that all attempts share, or null if each encodes its own. */
	@Nullable EncodedArguments encodedArguments() {
		return this.encoded;
	}

	/**
	 * Return what must complete before the call is sent, or null if it has no files.
	 */
	@Nullable Mono<Void> fileReading() {
		return (this.encoded != null) ? this.encoded.reading() : null;
	}

	/** Return the tags that the node must have. */
	Map<String, String> tags() {
		return this.tags;
	}

	/** Return the application's own metadata entries. */
	Map<String, String> metadata() {
		return this.metadata;
	}

	/** Return the affinity key, or null if any node may be called. */
	@Nullable String affinity() {
		return this.affinity;
	}

	CallDeadline deadline() {
		return this.deadline;
	}

	/** Return the source of each attempt's token, or null if requests carry none. */
	@Nullable CallToken tokens() {
		return this.tokens;
	}

	ClientMethod.Policy policy() {
		return this.policy;
	}

	RetryPolicy retryPolicy() {
		return this.policy.settings().retry();
	}

	/** Return whether the call is for one node only, and so must not be retried. */
	boolean isBroadcast() {
		return !clientMethod().selector().hasChoice();
	}

	/** Return whether the call may be retried although a node may be executing it. */
	boolean allowsDuplicates() {
		return retryPolicy().allowsRetries() && !isBroadcast();
	}

	/**
	 * Return whether a node has rejected the call, and any other could still execute it.
	 */
	boolean mayMove(RemoteFailure failure) {
		return failure.isRejected() && !isBroadcast() && !isSettled();
	}

	/**
	 * Return whether only the first item of a stream has a time limit, and is missing.
	 */
	boolean awaitsFirstItem() {
		return clientMethod().contractMethod().result().many() && this.deadline.firstItem() != null
				&& !this.deadline.limited() && !hasItems();
	}

	boolean isOneWay() {
		return clientMethod().contractMethod().interaction() == Interaction.FIRE_AND_FORGET;
	}

	/** Return this call if it is one-way and its method has returned, or else null. */
	@Nullable OneWayCall returned() {
		return (this.attempts != null && this.attempts.actual() instanceof OneWayCall oneWay && oneWay.hasReturned())
				? oneWay : null;
	}

	/** Return whether the caller sends a stream. */
	boolean isChannel() {
		return clientMethod().contractMethod().stream() != null;
	}

	/**
	 * Return the stream that the caller sends. Only for {@link #isChannel() channels}.
	 */
	SentStream stream() {
		SentStream existing = this.stream;
		if (existing != null) {
			return existing;
		}
		ContractMethod.Stream parameter = Objects.requireNonNull(clientMethod().contractMethod().stream(),
				"The method has no stream parameter");
		Object argument = this.arguments[parameter.position()];
		Publisher<Object> items = (argument != null) ? Publishers.of(parameter.adapter(), argument) : Flux.empty();
		SentStream created = ChannelRequest.stream(items, clientMethod().codec());
		this.stream = created;
		if (argument == null) {
			IllegalArgumentException missing = new IllegalArgumentException(
					"The stream passed to '%s' must not be null: use Flux.empty()".formatted(route()));
			created.recordFailure(missing);
			throw missing;
		}
		return created;
	}

	/** Return whether a node has accepted the stream that the caller sends. */
	boolean isSettled() {
		SentStream sent = this.stream;
		return sent != null && sent.isSettled();
	}

	/**
	 * Rule out further attempts, because a node has accepted the call or it has ended.
	 */
	void settle() {
		SentStream sent = this.stream;
		if (sent != null) {
			sent.settle();
		}
	}

	/** Return and clear the failure of the caller's stream, or null if it has none. */
	@Nullable Throwable takeStreamFailure() {
		SentStream sent = this.stream;
		return (sent != null) ? sent.takeFailure() : null;
	}

	/** Return the incoming call whose handler makes this call, unless it has ended. */
	@Nullable IncomingCall incoming() {
		RpcContext handled = this.caller.call();
		return (handled != null) ? InternalRpcContext.call(handled) : null;
	}

	ClientMethod clientMethod() {
		return this.method;
	}

	@Override
	public MethodMonitor monitor() {
		return this.method.monitor();
	}

	@Override
	public String route() {
		return this.method.contractMethod().route();
	}

	@Override
	public @Nullable Node node() {
		return this.node;
	}

	@Override
	public String requestId() {
		return this.requestId;
	}

	@Override
	public CallLabels labels() {
		ContractMethod called = this.method.contractMethod();
		Node target = this.node;
		return new CallLabels(called.service(), called.name(),
				(target != null) ? Printable.text(target.rpcAddress()) : null,
				(target != null) ? Printable.text(target.label()) : null);
	}

	/** Return the baggage entry of requests, or null if there is none. */
	@Nullable String baggage() {
		CallSpan current = this.span;
		return (current != null) ? current.baggage() : null;
	}

	/**
	 * Record the start of the call.
	 * @param reactor the context of the subscriber
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 */
	void begin(ContextView reactor, long now) {
		this.started = now;
		CallTracer tracer = this.method.tracer();
		this.span = (tracer != null)
				? tracer.client(this.method.contractMethod(), this.requestId, traced(tracer, reactor)) : null;
		IncomingCall incoming = incoming();
		END_WAIT.lazySet(this, (incoming != null) ? incoming.beginWait() : null);
		if (PROGRESS.compareAndSet(this, NEW, BEGUN)) {
			monitor().begun();
			this.method.budget().count(now);
		}
		else {
			// Another thread cancelled the call before it could see the span
			recordOutcome(RpcStatus.CANCELLED, null);
			endWait();
		}
	}

	/** Record the node that an attempt is sent to. */
	void recordAttempt(NodeConnection connection) {
		recordNode(connection.node());
		String region = connection.region();
		if (region != null) {
			monitor().overflowed(region);
		}
	}

	private void recordNode(Node target) {
		this.node = target;
		CallSpan current = this.span;
		if (current != null) {
			current.sentTo(target.label());
		}
		if (this.original != null) {
			this.original.recordNode(target);
		}
	}

	void setAttempts(CallAttempts attempts) {
		this.attempts = attempts;
	}

	void recordRetry(RetryReason reason) {
		this.requestBytes = 0;
		monitor().repeated(reason);
		CallSpan current = this.span;
		if (current != null) {
			current.repeated(reason.toString());
		}
	}

	@Override
	protected void recordFirstItem(long now) {
		super.recordFirstItem(now);
		Attempt last = lastAttempt();
		if (last != null) {
			last.responded(this.method.latency(), null, now);
		}
	}

	/**
	 * Record the end of the call. Only the first end counts.
	 * @param failure the status of the failure, or null for success
	 * @param cause the exception that the caller gets, or null for none
	 */
	void end(@Nullable RpcStatus failure, @Nullable Throwable cause) {
		int before = PROGRESS.getAndSet(this, ENDED);
		if (before == BEGUN) {
			recordOutcome(failure, cause);
			endWait();
		}
		try {
			if (before == BEGUN) {
				long now = EventLoops.arrival();
				// An event loop's clock is the time of its last read, and a call that
				// fails immediately may have begun after that read
				monitor().ended(this, failure, Math.max(0, now - this.started));
				endAtNode(failure, cause, now);
			}
			else if (before == NEW && failure != null) {
				monitor().rejected(this, failure);
			}
			if (before != ENDED && failure != null) {
				monitor().failed(this, failure, cause);
			}
		}
		catch (Throwable ex) {
			logThrown(ex);
		}
	}

	/** Tell the handler that makes this call that it no longer waits for it. */
	void endWait() {
		Runnable ending = (this.endWait != null) ? END_WAIT.getAndSet(this, null) : null;
		if (ending != null) {
			ending.run();
		}
	}

	private void endAtNode(@Nullable RpcStatus failure, @Nullable Throwable cause, long now) {
		Attempt last = lastAttempt();
		NodeConnection called = (last != null) ? last.chosen() : null;
		if (last != null && called != null) {
			this.node = called.node();
			if (cause instanceof RpcException known && known.isQuotaExceeded()) {
				last.exceededQuota(now);
			}
			else {
				last.ended(this.method.latency(), isCallersFault() ? RpcStatus.INVALID_ARGUMENT : failure, now);
			}
		}
	}

	private @Nullable Attempt lastAttempt() {
		return (this.attempts != null) ? this.attempts.last() : null;
	}

}
