package io.rpcnet.internal.client;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;

import io.rpcnet.internal.balancer.Attempt;
import io.rpcnet.internal.balancer.AwaitedAnswer;
import io.rpcnet.internal.balancer.NodeConnection;
import io.rpcnet.internal.call.UserCodeErrors;

/**
 * Sends one attempt of a call, and receives its responses. {@link RetryCoordinator}
 * decides whether another one follows.
 */
abstract class AttemptSender implements AwaitedAnswer, CoreSubscriber<Payload> {

	private final ClientCall call;

	private final Attempt attempt = new Attempt();

	AttemptSender(ClientCall call) {
		this.call = call;
	}

	final Attempt attempt() {
		return this.attempt;
	}

	/** Return the sending of another attempt of the same call. */
	abstract AttemptSender another();

	/** Return whether the call has ended. */
	abstract boolean isOver();

	/** Stop waiting for the answer, without ending the call. */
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
	 * Send the call. May throw.
	 * @param given the connection to use, or null to choose one, or wait for one
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 */
	void send(@Nullable NodeConnection given, long now) {
		NodeConnection picked = (given != null && this.call.tryAuthenticate(this.attempt)) ? given
				: this.call.pickNode(this.attempt);
		CorePublisher<Payload> responses = (picked != null) ? sendTo(picked, now)
				: this.call.waitForNode(this.attempt).flatMapMany(this::sendLate);
		responses.subscribe(this);
	}

	private CorePublisher<Payload> sendLate(NodeConnection connection) {
		CorePublisher<Payload> responses = sendTo(connection, System.nanoTime());
		watch();
		return responses;
	}

	private CorePublisher<Payload> sendTo(NodeConnection connection, long now) {
		this.call.sendTo(this.attempt, connection, now);
		// Before begin(): arguments that cannot be written are no fault of the node
		Payload request = this.call.isChannel() ? null : this.call.request(this.attempt, now);
		RSocket socket = connection.begin();
		if (socket == null) {
			if (request != null) {
				request.release();
			}
			throw this.call.notSent();
		}
		this.attempt.hold(connection);
		// After hold(): if the call ends meanwhile, this or its end releases the
		// connection
		if (isOver()) {
			this.attempt.release();
		}
		RetryClassifier.limit(this.call, this);
		return (request != null) ? this.call.exchange(socket, request) : this.call.sendStream(socket, this.attempt);
	}

	/** Find out from now on whether the node falls silent. */
	final void watch() {
		this.attempt.await(this);
	}

	@Override
	public boolean isWaiting() {
		return this.attempt.held() != null;
	}

	@Override
	public final void nodeIsSilent() {
		if (isWaiting()) {
			RetryClassifier.leave(this.call, this);
		}
	}

	/** Request items. RSocket writes the request here, which may throw. */
	final void request(Subscription responses, long n) {
		try {
			responses.request(n);
		}
		catch (Throwable ex) {
			cancel(responses);
			UserCodeErrors.unwind(ex, () -> onError(ex));
		}
	}

	final void cancel(@Nullable Subscription responses) {
		try {
			if (responses != null) {
				responses.cancel();
			}
		}
		catch (Throwable ex) {
			UserCodeErrors.log(this.call, ex);
		}
	}

	/** Record that this attempt has got the answer, before the call ends. */
	final void answered() {
		this.attempt.release();
		RetryCoordinator attempts = this.call.attempts();
		if (attempts != null) {
			attempts.answeredBy(this);
		}
	}

	/** Send the call again if a failure allows it, or else end it. */
	final void recoverOrFail(Throwable failure) {
		if (isOver() || !RetryClassifier.recover(this.call, this, failure)) {
			fail(failure);
		}
	}

}
