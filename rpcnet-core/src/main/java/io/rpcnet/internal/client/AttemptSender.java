package io.rpcnet.internal.client;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

import io.rpcnet.RpcStatus;
import io.rpcnet.internal.balancer.NodeSelector;
import io.rpcnet.internal.balancer.node.Attempt;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.balancer.node.PendingResponse;
import io.rpcnet.internal.call.RetryReason;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.client.CallAttempts.State;
import io.rpcnet.internal.connection.ClientConnection;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.NotExecutedException;
import io.rpcnet.internal.wire.RemoteFailure;

/**
 * One attempt of a call: selects the node, sends the request, and reports the responses
 * to the {@link CallAttempts}, which decide whether they count.
 */
final class AttemptSender extends Attempt implements PendingResponse, CoreSubscriber<Payload> {

	private final CallAttempts attempts;

	/** Written under the lock of the attempts. */
	private volatile State state = State.OPEN;

	/** Set under that lock. Null again when the responses have failed. */
	private @Nullable Subscription upstream;

	AttemptSender(CallAttempts attempts) {
		this.attempts = attempts;
	}

	private ClientCall call() {
		return this.attempts.call();
	}

	State state() {
		return this.state;
	}

	void setState(State state) {
		this.state = state;
	}

	void setUpstream(Subscription upstream) {
		this.upstream = upstream;
	}

	boolean isSubscribed() {
		return this.upstream != null && this.state != State.CLOSED;
	}

	/**
	 * Send this attempt. May throw.
	 * @param given the connection to use, or null to select a node or wait for one
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 */
	void send(@Nullable NodeConnection given, long now) {
		NodeConnection picked = (AttemptTokens.prepare(call(), this, null) != null) ? null
				: (given != null) ? given : pickNode();
		if (picked != null && AttemptTokens.prepare(call(), this, picked) == null) {
			sendTo(picked, now).subscribe(this);
			return;
		}
		Mono<NodeConnection> node = (picked != null) ? Mono.just(picked) : awaitTokenAndNode(given);
		node.flatMap((chosen) -> awaitToken(chosen).thenReturn(chosen))
			.flatMapMany(this::sendAfterWaiting)
			.subscribe(this);
	}

	private @Nullable NodeConnection pickNode() {
		ClientCall call = call();
		NodeSelector selector = call.clientMethod().selector();
		RetryHistory history = this.attempts.history();
		return (history != null) ? selector.pick(call.tags(), history.rejecting(), history.failing(), call.affinity())
				: selector.pick(call.tags(), Set.of(), call.affinity());
	}

	// The token provider of a closed application has been destroyed
	private Mono<NodeConnection> awaitTokenAndNode(@Nullable NodeConnection given) {
		return call().clientMethod()
			.selector()
			.workers()
			.unlessClosed(
					() -> awaitToken(null).then((given != null) ? Mono.just(given) : Mono.defer(this::awaitNode)));
	}

	private Mono<Void> awaitToken(@Nullable NodeConnection node) {
		Mono<?> step = AttemptTokens.prepare(call(), this, node);
		return (step != null) ? step.single().flatMap((done) -> awaitToken(node)) : Mono.empty();
	}

	private Mono<NodeConnection> awaitNode() {
		RetryHistory history = this.attempts.history();
		Set<String> rejecting = (history != null) ? history.rejecting() : Set.of();
		NodeSelector selector = call().clientMethod().selector();
		Mono<NodeConnection> any = selector.pickOrWait(call().tags(), rejecting, call().affinity());
		String caller = call().callingWorker();
		return (caller != null && !rejecting.contains(caller))
				? any.or(selector.workers().awaitCaller(caller, call().tags(), rejecting)) : any;
	}

	private CorePublisher<Payload> sendAfterWaiting(NodeConnection connection) {
		CorePublisher<Payload> responses = sendTo(connection, System.nanoTime());
		watch();
		return responses;
	}

	private CorePublisher<Payload> sendTo(NodeConnection connection, long now) {
		choose(connection, now);
		call().recordAttempt(connection);
		// Encode before begin(), so that an encoding failure does not
		// count against the node
		Payload request = call().isChannel() ? null : ClientPayloads.request(call(), this, now);
		ClientConnection socket = connection.begin();
		if (socket != null) {
			hold(connection);
		}
		if (socket == null || !call().clientMethod().selector().workers().permits(connection, socket)
				|| !AttemptTokens.hasTokenFor(call(), this, socket)) {
			release();
			if (request != null) {
				request.release();
			}
			throw new NotExecutedException("The connection was lost before the call was sent.", call().requestId());
		}
		// Check after hold(): if the call ends concurrently, at least one of the two
		// threads releases the connection
		if (this.state == State.CLOSED) {
			release();
		}
		startAttemptTimeout();
		return (request != null) ? exchange(socket, request)
				: socket.requestChannel(ChannelRequest.payloads(call(), this));
	}

	private CorePublisher<Payload> exchange(ClientConnection socket, Payload request) {
		return switch (call().clientMethod().contractMethod().interaction()) {
			case REQUEST_RESPONSE -> socket.requestResponse(request);
			case FIRE_AND_FORGET -> ((OneWayCall) this.attempts.actual()).request(socket, request);
			default -> socket.requestStream(request);
		};
	}

	private void startAttemptTimeout() {
		Duration timeout = call().retryPolicy().attemptTimeout();
		if (timeout != null && call().allowsDuplicates()) {
			limitWith(RpcScheduler.TIMERS.get().schedule(this::expire, timeout.toNanos(), TimeUnit.NANOSECONDS));
		}
	}

	private void expire() {
		if (isWaiting()) {
			this.attempts.expire(this);
		}
	}

	/** Start to watch whether the node becomes unresponsive. */
	void watch() {
		await(this);
	}

	@Override
	public boolean isWaiting() {
		return this.state == State.OPEN && held() != null;
	}

	@Override
	public void nodeIsUnresponsive() {
		if (isWaiting() && call().allowsDuplicates() && !call().isSettled()) {
			this.attempts.sendBeside(this);
		}
	}

	/** Request items. RSocket writes the request here, which may throw. */
	void request(long n) {
		Subscription responses = this.upstream;
		try {
			if (responses != null) {
				responses.request(n);
			}
		}
		catch (Throwable ex) {
			UserCodeErrors.cancel(responses, call());
			UserCodeErrors.unwind(ex, () -> onError(ex));
		}
	}

	/** Stop waiting for the responses of this closed attempt. */
	void abandon() {
		release();
		UserCodeErrors.cancel(this.upstream, call());
	}

	/** Abandon this attempt, because another one takes its place. */
	void giveUp() {
		abandon();
		responded(call().clientMethod().latency(), RpcStatus.CANCELLED, System.nanoTime());
	}

	/** Charge the node with a failure after which the call is retried. */
	void retried(RetryReason reason, RpcStatus status) {
		if (reason == RetryReason.UNEXECUTED) {
			responded(call().clientMethod().latency(), status, System.nanoTime());
		}
		else {
			ended(call().clientMethod().latency(), status, System.nanoTime());
		}
	}

	@Override
	public Context currentContext() {
		return this.attempts.actual().currentContext();
	}

	@Override
	public void onSubscribe(Subscription responses) {
		this.attempts.subscribed(this, responses);
	}

	@Override
	public void onNext(Payload response) {
		if (commit()) {
			this.attempts.actual().onNext(response);
		}
		else {
			response.release();
		}
	}

	@Override
	public void onComplete() {
		release();
		if (commit()) {
			this.attempts.actual().onComplete();
		}
	}

	private boolean commit() {
		return this.state == State.COMMITTED || this.attempts.commit(this, State.COMMITTED);
	}

	@Override
	public void onError(Throwable thrown) {
		this.upstream = null;
		release();
		if (this.state == State.COMMITTED) {
			this.attempts.actual().onError(thrown);
			return;
		}
		RemoteFailure failure = RemoteFailure.of(thrown);
		NodeConnection called = chosen();
		if (this.state == State.OPEN && called != null && failure.hasStatus(RpcStatus.UNIMPLEMENTED)
				&& call().mayMove(failure)) {
			call().clientMethod()
				.selector()
				.methodMissing(called)
				.subscribe(null, (ex) -> this.attempts.fail(this, thrown), () -> this.attempts.failed(this, failure));
		}
		else {
			this.attempts.failed(this, failure);
		}
	}

}
