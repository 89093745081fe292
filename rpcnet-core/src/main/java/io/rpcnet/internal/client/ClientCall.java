package io.rpcnet.internal.client;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;

import io.netty.buffer.ByteBuf;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.RSocketErrorException;
import org.jspecify.annotations.Nullable;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

import io.rpcnet.CallLabels;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcClientInterceptor;
import io.rpcnet.cluster.Node;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.balancer.Attempt;
import io.rpcnet.internal.balancer.DirectorNodes;
import io.rpcnet.internal.balancer.MethodLatency;
import io.rpcnet.internal.balancer.NodeConnection;
import io.rpcnet.internal.call.CallSpan;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.call.ForwardedRequest;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.MonitoredCall;
import io.rpcnet.internal.call.RetryReason;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.contract.ContractMethod.Stream;
import io.rpcnet.internal.credentials.CachedToken;
import io.rpcnet.internal.credentials.CallToken;
import io.rpcnet.internal.credentials.TokenSource;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.NotExecutedException;
import io.rpcnet.internal.wire.OwnedPayload;
import io.rpcnet.internal.wire.TraceParent;
import io.rpcnet.internal.wire.WireErrors;

/**
 * One call, from its subscription to its end: what is sent, the nodes that it may be sent
 * to, and what monitors and traces learn of it. {@link AttemptSender} sends its attempts.
 */
public final class ClientCall implements RpcClientInterceptor.Call, MonitoredCall {

	private static final AtomicIntegerFieldUpdater<ClientCall> PROGRESS = AtomicIntegerFieldUpdater
		.newUpdater(ClientCall.class, "progress");

	private static final int NEW = 0;

	private static final int BEGUN = 1;

	private static final int ENDED = 2;

	private final ClientMethod method;

	private final @Nullable Object[] arguments;

	private final String requestId;

	private final Map<String, String> tags;

	private final Map<String, String> entries;

	/** The key whose calls go to one node, or null for any node. */
	private final @Nullable String affinity;

	private final CallDeadline deadline;

	/** The call whose context an interceptor replaced to make this one. */
	private final @Nullable ClientCall original;

	/** The context of the incoming call that makes this one. */
	private final @Nullable RpcContext handled;

	private final @Nullable CallToken tokens;

	/** In nanoseconds of {@code System.nanoTime()}. */
	private long startedAt;

	private long requestBytes;

	private long responseBytes;

	private volatile boolean hasItems;

	/** Also changed by cancellation, which may come on any thread. */
	private volatile int progress;

	private volatile @Nullable CallSpan span;

	/** The node that the call was last sent to. */
	private volatile @Nullable Node node;

	/** The attempt that was sent last. Written before the node. */
	private @Nullable Attempt sent;

	/** Null until an attempt fails or its node is silent, which is rare. */
	private volatile @Nullable RetryCoordinator attempts;

	/** Null unless the call sends a stream. */
	private volatile @Nullable ChannelRequest channel;

	private ClientCall(ClientMethod method, @Nullable Object[] arguments, String requestId, Map<String, String> tags,
			Map<String, String> entries, @Nullable String affinity, CallDeadline deadline,
			@Nullable ClientCall original, @Nullable RpcContext handled, @Nullable CallToken tokens) {
		this.method = method;
		this.arguments = arguments;
		this.requestId = requestId;
		this.tags = tags;
		this.entries = entries;
		this.affinity = affinity;
		this.deadline = deadline;
		this.original = original;
		this.handled = handled;
		this.tokens = tokens;
	}

	/**
	 * Create a call, of which nothing is sent yet.
	 * @param reactor the context of the subscriber
	 */
	static ClientCall of(ClientMethod method, @Nullable Object[] arguments, ContextView reactor) {
		boolean reactive = reactor.hasKey(RpcContext.class);
		RpcContext ambient = reactive ? RpcContext.from(reactor) : RpcContext.current();
		RpcContext handled = reactive ? RpcContext.handled(reactor) : (ambient != null) ? RpcContext.handled() : null;
		RpcContext given = given(method, arguments);
		RpcContext own = (ambient == handled) ? null : ambient;
		RpcContext chosen = (given != null) ? given : own;
		Map<String, String> tags = (chosen != null && !chosen.tags().isEmpty()) ? chosen.tags()
				: method.settings().tags();
		TokenSource tokens = method.tokens();
		return new ClientCall(method, arguments, requestId(chosen, handled), tags,
				(chosen != null) ? chosen.metadata() : Map.of(), (chosen != null) ? chosen.affinity() : null,
				CallDeadline.of(method, chosen, handled), null, handled, (tokens != null) ? tokens.of(reactor) : null);
	}

	/** Create the call of another application, whose request is passed on. */
	public static ClientCall of(ClientMethod method, @Nullable Object[] arguments, ForwardedRequest request) {
		CallMetadata received = request.metadata();
		return new ClientCall(method, arguments, received.requestId(), received.tags(), request.entries(), null,
				CallDeadline.of(received), null, null, CallToken.of(request.token()));
	}

	private static @Nullable RpcContext given(ClientMethod method, @Nullable Object[] arguments) {
		int position = method.contractMethod().contextPosition();
		return (position >= 0) ? (RpcContext) arguments[position] : null;
	}

	private static String requestId(@Nullable RpcContext chosen, @Nullable RpcContext handled) {
		if (chosen != null && chosen.requestId() != null) {
			return chosen.requestId();
		}
		return (handled != null && handled.requestId() != null) ? handled.requestId() : CallMetadata.newRequestId();
	}

	/** Return this call with a context that an interceptor has chosen. */
	ClientCall with(RpcContext context) {
		return new ClientCall(this.method, this.arguments,
				(context.requestId() != null) ? context.requestId() : this.requestId, context.tags(),
				context.metadata(), context.affinity(), this.deadline.with(context), this, this.handled, this.tokens);
	}

	@Override
	public String route() {
		return this.method.contractMethod().route();
	}

	@Override
	public int version() {
		return this.method.version();
	}

	@Override
	public Method method() {
		return this.method.contractMethod().javaMethod();
	}

	@Override
	public RpcContext context() {
		RpcContext.Builder context = RpcContext.builder().requestId(this.requestId);
		this.tags.forEach(context::tag);
		this.entries.forEach(context::metadata);
		if (this.affinity != null) {
			context.affinity(this.affinity);
		}
		if (this.deadline.limited()) {
			InternalRpcContext.setDeadline(context, this.deadline.nanos());
		}
		return context.build();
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
		Node called = this.node;
		return new CallLabels(this.method.contractMethod().service(), this.method.contractMethod().name(),
				(called != null) ? Printable.text(called.rpcAddress()) : null,
				(called != null) ? Printable.text(called.label()) : null);
	}

	@Override
	public long requestBytes() {
		return this.requestBytes;
	}

	@Override
	public long responseBytes() {
		return this.responseBytes;
	}

	CallDeadline deadline() {
		return this.deadline;
	}

	/**
	 * Return the subscriber that receives the results. Where a handler makes the call, it
	 * also sets the handler's log keys.
	 */
	CoreSubscriber<? super Object> receiver(CoreSubscriber<? super Object> actual) {
		return (this.handled != null) ? new LoggedSubscriber(actual, this.handled) : actual;
	}

	/**
	 * Record the start of the call.
	 * @param reactor the context of the subscriber
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 */
	void begin(ContextView reactor, long now) {
		this.startedAt = now;
		CallTracer tracer = this.method.tracer();
		CallSpan own = (tracer != null) ? tracer.client(this.method.contractMethod(), this.requestId, reactor) : null;
		this.span = own;
		if (PROGRESS.compareAndSet(this, NEW, BEGUN)) {
			this.method.monitor().begun();
			this.method.budget().count(now);
		}
		else if (own != null) {
			// Cancelled meanwhile, on a thread that saw no span to end
			own.end(RpcStatus.CANCELLED, null);
		}
	}

	/**
	 * Record the end of the call. Only the first end counts.
	 * @param failure how it failed, or null for success
	 * @param cause the exception that the caller gets, or null for none
	 */
	void end(@Nullable RpcStatus failure, @Nullable Throwable cause) {
		int before = PROGRESS.getAndSet(this, ENDED);
		if (before == BEGUN) {
			endSpan(failure, cause);
		}
		try {
			if (before == BEGUN) {
				long now = EventLoops.arrival();
				// An event loop's time is that of its last read, and a call that fails at
				// once may have begun after it
				this.method.monitor().ended(this, failure, Math.max(0, now - this.startedAt));
				endAtNode(failure, now);
			}
			else if (before == NEW && failure != null) {
				this.method.monitor().refused(this, failure);
			}
		}
		catch (Throwable ex) {
			UserCodeErrors.log(this, ex);
		}
	}

	private void endSpan(@Nullable RpcStatus failure, @Nullable Throwable cause) {
		CallSpan own = this.span;
		try {
			if (own != null) {
				own.end(failure, cause);
			}
		}
		catch (Throwable ex) {
			UserCodeErrors.log(this, ex);
		}
	}

	private void endAtNode(@Nullable RpcStatus failure, long now) {
		Attempt last = lastAttempt();
		NodeConnection called = (last != null) ? last.chosen() : null;
		if (last != null && called != null) {
			this.node = called.node();
			last.ended(latency(), failure, now);
		}
	}

	/** Return the mean latency of the method, with which each attempt is compared. */
	MethodLatency latency() {
		return this.method.latency();
	}

	private @Nullable Attempt lastAttempt() {
		RetryCoordinator known = this.attempts;
		return (known != null) ? known.last() : (this.node != null) ? this.sent : null;
	}

	/**
	 * Choose a node without waiting.
	 * @return its connection, or null when there is no token or no node yet: see
	 * {@link #waitForNode}
	 */
	@Nullable NodeConnection pickNode(Attempt attempt) {
		if (!tryAuthenticate(attempt)) {
			return null;
		}
		RetryCoordinator known = this.attempts;
		return (known != null)
				? this.method.selector().pick(this.tags, known.refusing(), known.failing(), this.affinity)
				: this.method.selector().pick(this.tags, Set.of(), this.affinity);
	}

	/**
	 * Give an attempt its token. Return false if the call needs one that is not at hand.
	 */
	boolean tryAuthenticate(Attempt attempt) {
		if (this.tokens != null) {
			attempt.authenticate(this.tokens.now());
		}
		return this.tokens == null || attempt.token() != null;
	}

	/** Wait for the token, if it is missing, and then for a node. */
	Mono<NodeConnection> waitForNode(Attempt attempt) {
		if (this.tokens == null || attempt.token() != null) {
			return this.method.selector().pickOrWait(this.tags, refusing(), this.affinity);
		}
		return this.tokens.get().flatMap((got) -> {
			attempt.authenticate(got);
			return this.method.selector().pickOrWait(this.tags, refusing(), this.affinity);
		});
	}

	private Set<String> refusing() {
		RetryCoordinator known = this.attempts;
		return (known != null) ? known.refusing() : Set.of();
	}

	/**
	 * Choose a node that is certainly not silent.
	 * @param avoided the ids of the nodes that must not be chosen
	 */
	@Nullable NodeConnection pickResponsive(Set<String> avoided) {
		return this.method.selector().pickResponsive(this.tags, avoided);
	}

	/** Return whether a node of this region can take the call now, or any for another. */
	boolean canGoElsewhere(Set<String> avoided, boolean anyRegion) {
		NodeConnection other = this.method.selector().pick(this.tags, avoided, Set.of(), this.affinity);
		return other != null && (anyRegion || other.region() == null);
	}

	/**
	 * Find out whether the call was not executed.
	 * @param called the node, which has answered with UNIMPLEMENTED
	 * @param told whether it has told that the call was not executed
	 */
	Mono<Boolean> checkUnexecuted(NodeConnection called, boolean told) {
		return this.method.selector().checkUnexecuted(called, told);
	}

	/**
	 * Record the node that an attempt is sent to.
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 */
	void sendTo(Attempt attempt, NodeConnection chosen, long now) {
		attempt.choose(chosen, now);
		this.sent = attempt;
		sendTo(chosen.node());
		String region = chosen.region();
		if (region != null) {
			this.method.monitor().overflowed(region);
		}
	}

	private void sendTo(Node chosen) {
		this.node = chosen;
		CallSpan own = this.span;
		if (own != null) {
			own.sentTo(chosen.label());
		}
		if (this.original != null) {
			this.original.sendTo(chosen);
		}
	}

	/** Return when the call may be sent again although it may have been executed. */
	RetryPolicy retry() {
		return this.method.settings().retry();
	}

	/** Return whether the call is for one node only, and so must not be sent again. */
	boolean isBroadcast() {
		return !this.method.selector().hasChoice();
	}

	/** Return whether the caller sends a stream. */
	boolean isChannel() {
		return this.method.contractMethod().stream() != null;
	}

	/** Return the record of attempts, or null if the first one is still the only one. */
	@Nullable RetryCoordinator attempts() {
		return this.attempts;
	}

	/** Return the record of attempts, which begins with the given one. */
	synchronized RetryCoordinator attempts(AttemptSender first) {
		RetryCoordinator known = this.attempts;
		RetryCoordinator used = (known != null) ? known
				: new RetryCoordinator(this, retry(), this.method.budget(), first);
		this.attempts = used;
		return used;
	}

	/**
	 * Record that the call is sent again.
	 */
	void repeated(RetryReason reason) {
		this.requestBytes = 0;
		this.method.monitor().repeated(reason);
		CallSpan own = this.span;
		if (own != null) {
			own.repeated(reason);
		}
	}

	/** Return whether a node has taken the stream that the call sends. */
	boolean isSettled() {
		ChannelRequest known = this.channel;
		return known != null && known.isSettled();
	}

	/**
	 * Rule out further attempts: a node has accepted the call, or the call is over.
	 */
	void settle() {
		ChannelRequest known = this.channel;
		if (known != null) {
			known.settle();
		}
	}

	/**
	 * Write a request with the plain arguments.
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 */
	Payload request(Attempt attempt, long now) {
		return request(attempt, encodeArguments(), now);
	}

	/** Write a request with the given data. */
	Payload request(Attempt attempt, ByteBuf data) {
		return request(attempt, data, System.nanoTime());
	}

	private Payload request(Attempt attempt, ByteBuf data, long now) {
		CallSpan own = this.span;
		TraceParent trace = (own != null) ? own.header() : null;
		NodeConnection chosen = attempt.chosen();
		DirectorNodes directors = (chosen != null) ? chosen.directors() : null;
		return OwnedPayload.of(data,
				this.method.metadata()
					.encode(this.requestId, this.deadline.remainingMillis(now), trace,
							(directors != null) ? this.tags : Map.of(), this.entries, attempt.token(),
							directors != null && directors.region() != null));
	}

	private ByteBuf encodeArguments() {
		try {
			return counted(this.method.codec().encodeArguments(this.arguments));
		}
		catch (Error ex) {
			// Reactor would rethrow it
			throw failed("Cannot write the arguments of '%s': see the cause.", ex);
		}
	}

	/** Add data to the size of the request. */
	ByteBuf counted(ByteBuf data) {
		this.requestBytes += data.readableBytes();
		return data;
	}

	/**
	 * Send a request.
	 * @return the responses
	 */
	CorePublisher<Payload> exchange(RSocket socket, Payload request) {
		return switch (this.method.contractMethod().interaction()) {
			case REQUEST_RESPONSE -> socket.requestResponse(request);
			case FIRE_AND_FORGET -> socket.fireAndForget(request).then(Mono.empty());
			default -> socket.requestStream(request);
		};
	}

	/**
	 * Send the caller's stream.
	 * @return the responses
	 */
	CorePublisher<Payload> sendStream(RSocket socket, Attempt attempt) {
		return socket.requestChannel(channel().write(attempt));
	}

	private ChannelRequest channel() {
		Stream stream = Objects.requireNonNull(this.method.contractMethod().stream(), "The caller sends no stream");
		ChannelRequest known = this.channel;
		ChannelRequest used = (known != null) ? known
				: new ChannelRequest(this, this.method, stream, this.arguments[stream.position()]);
		this.channel = used;
		return used;
	}

	/**
	 * Read a response, and release it.
	 * @return the result, or null when the method has none
	 */
	@Nullable Object result(Payload response) {
		this.responseBytes += response.data().readableBytes();
		ValueCodec results = this.method.codec().result();
		if (results != null) {
			return decode(results, response);
		}
		response.release();
		return null;
	}

	/**
	 * Read an item of a stream, and release it.
	 * @return the item, or null when the method has no result
	 */
	@Nullable Object item(Payload response) {
		MethodMonitor monitor = this.method.monitor();
		if (!this.hasItems) {
			this.hasItems = true;
			long now = System.nanoTime();
			monitor.firstItem(now - this.startedAt);
			Attempt last = lastAttempt();
			if (last != null) {
				last.answered(latency(), null, now);
			}
		}
		monitor.item();
		return result(response);
	}

	private @Nullable Object decode(ValueCodec codec, Payload response) {
		try {
			return codec.decode(response.data());
		}
		catch (RpcException ex) {
			throw failed(RpcStatus.INTERNAL, "Cannot read the response of '%s'. %s".formatted(route(), ex.getMessage()),
					ex);
		}
		catch (Throwable ex) {
			throw failed("Cannot read the response of '%s': see the cause.", ex);
		}
		finally {
			response.release();
		}
	}

	/**
	 * End the call with a failure.
	 * @param failure the failure, of the node or of this side
	 * @return the exception that the caller gets
	 */
	Throwable fail(Throwable failure) {
		Throwable known = translate(failure);
		end((known instanceof RpcException ex) ? ex.status() : RpcStatus.CANCELLED, known);
		return known;
	}

	/**
	 * End the call because code of this side threw, such as the caller's.
	 * @return the exception that the caller gets
	 */
	Throwable failThrown(Throwable thrown) {
		if (thrown instanceof RpcException) {
			return fail(thrown);
		}
		UserCodeErrors.log(this, thrown);
		return fail(failed("The call to '%s' failed in this application: see the cause.", thrown));
	}

	private Throwable translate(Throwable failure) {
		ChannelRequest sent = this.channel;
		Throwable own = (sent != null) ? sent.takeFailure() : null;
		if (own != null) {
			return (own instanceof Error) ? failed("The stream passed to '%s' failed: see the cause.", own) : own;
		}
		if (failure instanceof TimeoutException) {
			return tooLate(failure);
		}
		RpcException known = decode(failure);
		CachedToken ownToken = this.method.ownToken();
		// An interceptor of this side may refuse a call as well: only the server counts
		if (ownToken != null && known.status() == RpcStatus.UNAUTHENTICATED
				&& failure instanceof RSocketErrorException) {
			ownToken.replace();
		}
		return known;
	}

	/** Return the failure of an attempt as the caller would get it. */
	RpcException decode(Throwable failure) {
		return WireErrors.decode(UserCodeErrors.described(failure), this.requestId,
				this.method.contractMethod().idempotent());
	}

	/** Return the failure of an attempt that has reached its own time limit. */
	RpcException attemptTooLate() {
		RetryPolicy retry = retry();
		return failed(RpcStatus.DEADLINE_EXCEEDED, "No answer from '%s' within %s ('%s').".formatted(route(),
				CallDeadline.text(retry.attemptTimeout()), retry.attemptTimeoutKey()), null);
	}

	RpcException tooLate(@Nullable Throwable cause) {
		String missing = (this.node == null) ? " " + this.method.selector().missing(this.tags) : "";
		String text = this.hasItems ? "The stream of '%s' was not complete within %s.%s"
				: "No answer from '%s' within %s.%s";
		return failed(RpcStatus.DEADLINE_EXCEEDED,
				text.formatted(route(), this.deadline.describe(this.method.settings()), missing), cause);
	}

	/** Return the failure of a call that an interceptor has not passed on in time. */
	RpcException heldBy(RpcClientInterceptor interceptor) {
		return failed(RpcStatus.DEADLINE_EXCEEDED,
				"'%s' was not called within %s, because the interceptor %s has not passed the call on.".formatted(
						route(), this.deadline.describe(this.method.settings()), interceptor.getClass().getName()),
				null);
	}

	RpcException notSent() {
		return new NotExecutedException("The connection was lost before the call was sent.", this.requestId);
	}

	private RpcException failed(String message, Throwable cause) {
		return failed(RpcStatus.INTERNAL, message.formatted(route()), cause);
	}

	private RpcException failed(RpcStatus status, String message, @Nullable Throwable cause) {
		return new RpcException(status, message, status.type(), status.isRetryable(), this.requestId, cause);
	}

	@Override
	public String toString() {
		return "Call to '%s', request id %s".formatted(route(), this.requestId);
	}

}
