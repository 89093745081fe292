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

import io.rpcnet.internal.balancer.NodeSelector;
import io.rpcnet.internal.balancer.node.Attempt;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.balancer.node.PendingResponse;
import io.rpcnet.internal.call.RetryReason;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.connection.ClientConnection;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.NotExecutedException;
import io.rpcnet.internal.wire.RemoteFailure;

/**
 * Selects the node for one attempt of a call, sends the request, and receives the
 * responses. If the attempt fails or its node is unresponsive, a {@link RetryCoordinator}
 * decides whether another attempt follows.
 */
abstract class AttemptSender implements PendingResponse, CoreSubscriber<Payload> {

	final ClientCall call;

	private final Attempt attempt = new Attempt();

	AttemptSender(ClientCall call) {
		this.call = call;
	}

	final Attempt attempt() {
		return this.attempt;
	}

	// Only the first attempt can find none, so its lock is enough
	private synchronized RetryCoordinator retriesOrCreate() {
		RetryCoordinator coordinator = this.call.retries();
		if (coordinator == null) {
			coordinator = new RetryCoordinator(this.call, this);
			this.call.setRetries(coordinator);
		}
		return coordinator;
	}

	/** Create the sender of another attempt of the same call. */
	abstract AttemptSender another();

	/** Return whether the call has ended. */
	abstract boolean isOver();

	/** Stop waiting for the response, without ending the call. */
	abstract void abandon();

	/** End the call with a failure. */
	abstract void fail(Throwable failure);

	/**
	 * Send the first attempt of the call.
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 */
	final void begin(long now) {
		try {
			send(null, now);
		}
		catch (Throwable ex) {
			UserCodeErrors.unwind(ex, () -> onError(ex));
		}
	}

	/**
	 * Send this attempt. May throw.
	 * @param given the connection to use, or null to select a node or wait for one
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 */
	void send(@Nullable NodeConnection given, long now) {
		NodeConnection picked = !AttemptTokens.tryAuthenticate(this.call, this.attempt) ? null
				: (given != null) ? given : pickNode();
		if (picked != null && AttemptTokens.tryAdapt(this.call, this.attempt, picked)) {
			sendTo(picked, now).subscribe(this);
			return;
		}
		Mono<NodeConnection> node = (picked != null) ? Mono.just(picked) : awaitTokenAndNode(given);
		AttemptTokens.adapt(this.call, this.attempt, node).flatMapMany(this::sendAfterWaiting).subscribe(this);
	}

	private @Nullable NodeConnection pickNode() {
		NodeSelector selector = this.call.clientMethod().selector();
		RetryCoordinator coordinator = this.call.retries();
		return (coordinator != null)
				? selector.pick(this.call.tags(), coordinator.rejecting(), coordinator.failing(), this.call.affinity())
				: selector.pick(this.call.tags(), Set.of(), this.call.affinity());
	}

	// The token provider of a closed application has been destroyed
	private Mono<NodeConnection> awaitTokenAndNode(@Nullable NodeConnection given) {
		return this.call.clientMethod()
			.selector()
			.workers()
			.unlessClosed(() -> AttemptTokens.authenticate(this.call, this.attempt,
					() -> (given != null) ? Mono.just(given) : awaitNode()));
	}

	private Mono<NodeConnection> awaitNode() {
		RetryCoordinator coordinator = this.call.retries();
		Set<String> rejecting = (coordinator != null) ? coordinator.rejecting() : Set.of();
		NodeSelector selector = this.call.clientMethod().selector();
		Mono<NodeConnection> any = selector.pickOrWait(this.call.tags(), rejecting, this.call.affinity());
		String caller = this.call.callingWorker();
		return (caller != null && !rejecting.contains(caller))
				? any.or(selector.workers().awaitCaller(caller, this.call.tags(), rejecting)) : any;
	}

	private CorePublisher<Payload> sendAfterWaiting(NodeConnection connection) {
		CorePublisher<Payload> responses = sendTo(connection, System.nanoTime());
		watch();
		return responses;
	}

	private CorePublisher<Payload> sendTo(NodeConnection connection, long now) {
		this.call.recordAttempt(this.attempt, connection, now);
		// Encode before begin(), so that an encoding failure does not
		// count against the node
		Payload request = this.call.isChannel() ? null : ClientPayloads.request(this.call, this.attempt, now);
		ClientConnection socket = connection.begin();
		if (socket != null) {
			this.attempt.hold(connection);
		}
		if (socket == null || !this.call.clientMethod().selector().workers().permits(connection, socket)
				|| !AttemptTokens.hasTokenFor(this.call, this.attempt, socket)) {
			this.attempt.release();
			if (request != null) {
				request.release();
			}
			throw new NotExecutedException("The connection was lost before the call was sent.", this.call.requestId());
		}
		// Check after hold(): if the call ends concurrently, at least one of the two
		// threads releases the connection
		if (isOver()) {
			this.attempt.release();
		}
		startAttemptTimeout();
		return (request != null) ? exchange(connection, socket, request)
				: socket.requestChannel(ChannelRequest.payloads(this.call, this.attempt));
	}

	private CorePublisher<Payload> exchange(NodeConnection connection, ClientConnection socket, Payload request) {
		return switch (this.call.clientMethod().contractMethod().interaction()) {
			case REQUEST_RESPONSE -> socket.requestResponse(request);
			case FIRE_AND_FORGET -> sendOneWay(connection, socket, request).then(Mono.empty());
			default -> socket.requestStream(request);
		};
	}

	// Another region may have no worker. It can reject only a request with a response,
	// and the call then goes to the next region
	private static Mono<?> sendOneWay(NodeConnection connection, ClientConnection socket, Payload request) {
		return (connection.region() != null) ? socket.requestResponse(request).doOnNext(Payload::release)
				: socket.fireAndForget(request);
	}

	private void startAttemptTimeout() {
		Duration timeout = this.call.retryPolicy().attemptTimeout();
		if (timeout != null && RetryClassifier.allowsDuplicates(this.call)) {
			this.attempt
				.limitWith(RpcScheduler.TIMERS.get().schedule(this::expire, timeout.toNanos(), TimeUnit.NANOSECONDS));
		}
	}

	private void expire() {
		if (isWaiting()) {
			retriesOrCreate().expire(this);
		}
	}

	/** Start to watch whether the node becomes unresponsive. */
	final void watch() {
		this.attempt.await(this);
	}

	@Override
	public boolean isWaiting() {
		return this.attempt.held() != null;
	}

	@Override
	public final void nodeIsUnresponsive() {
		if (isWaiting() && RetryClassifier.allowsDuplicates(this.call) && !this.call.isSettled()) {
			retriesOrCreate().sendToAnotherNode(this);
		}
	}

	/** Request items. RSocket writes the request here, which may throw. */
	final void request(Subscription responses, long n) {
		try {
			responses.request(n);
		}
		catch (Throwable ex) {
			UserCodeErrors.cancel(responses, this.call);
			UserCodeErrors.unwind(ex, () -> onError(ex));
		}
	}

	/** Record that this attempt has received the response. Call before the call ends. */
	final void responded() {
		this.attempt.release();
		RetryCoordinator coordinator = this.call.retries();
		if (coordinator != null) {
			coordinator.respondedBy(this);
		}
	}

	/** Retry the call if the failure of this attempt allows it, or else end the call. */
	final void retryOrFail(Throwable thrown) {
		this.attempt.release();
		RemoteFailure failure = RemoteFailure.of(thrown);
		NodeConnection called = this.attempt.chosen();
		if (isOver() || called == null || !RetryClassifier.lacksMethod(this.call, failure)) {
			retryOrFail(failure);
			return;
		}
		this.call.clientMethod()
			.selector()
			.methodMissing(called)
			.subscribe(null, (ex) -> fail(thrown), () -> retryOrFail(failure));
	}

	private void retryOrFail(RemoteFailure failure) {
		if (isOver() || !tryRetry(failure)) {
			fail(failure.cause());
		}
	}

	private boolean tryRetry(RemoteFailure failure) {
		RetryReason reason = RetryClassifier.classify(this.call, failure,
				() -> retriesOrCreate().canGoElsewhere(this.attempt, failure));
		return (reason != null || this.call.retries() != null) && retriesOrCreate().recover(this, reason, failure);
	}

}
