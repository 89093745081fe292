package io.rpcnet.internal.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Operators;

import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.client.RetryHistory.Decision;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.NotExecutedException;
import io.rpcnet.internal.wire.RemoteFailure;

/**
 * The attempts of one call, and the subscription to their responses. A single result is a
 * stream that has all its demand from the start.
 * <p>
 * Several attempts may be open at a time, because an unresponsive node may still respond.
 * The first response, or a failure that {@link RetryHistory} does not retry,
 * {@linkplain #commit commits} the call to its attempt and cancels the others. Only an
 * open attempt can lead to another one, so nothing is sent after that.
 * <p>
 * Thread-safe. The states of the attempts change under this object's lock, which is never
 * held while a request is sent or the subscriber runs.
 *
 * @see "grpc-java's RetriableStream"
 */
final class CallAttempts implements Subscription {

	private final ClientCall call;

	private final CoreSubscriber<? super Payload> actual;

	/** The attempt whose node is charged with the outcome of the call. */
	private AttemptSender last = new AttemptSender(this);

	/** The open attempts, or null while the first one is the only one. */
	private @Nullable List<AttemptSender> open;

	private volatile @Nullable RetryHistory history;

	/** All that was requested before the commit. Each attempt requests it. */
	private long demand;

	CallAttempts(ClientCall call, CoreSubscriber<? super Payload> actual, long demand) {
		this.call = call;
		this.actual = actual;
		this.demand = demand;
		call.setAttempts(this);
	}

	ClientCall call() {
		return this.call;
	}

	CoreSubscriber<? super Payload> actual() {
		return this.actual;
	}

	AttemptSender last() {
		return this.last;
	}

	@Nullable RetryHistory history() {
		return this.history;
	}

	/**
	 * Send the first attempt.
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 */
	void begin(long now) {
		send(this.last, null, now);
	}

	private void send(AttemptSender attempt, @Nullable NodeConnection node, long now) {
		try {
			if (attempt.state() == State.OPEN) {
				attempt.send(node, now);
			}
		}
		catch (Throwable ex) {
			UserCodeErrors.unwind(ex, () -> notSent(attempt, ex));
		}
	}

	private void notSent(AttemptSender attempt, Throwable thrown) {
		if (this.history == null || thrown instanceof NotExecutedException || attempt.state() != State.OPEN) {
			attempt.onError(thrown);
			return;
		}
		// The arguments may have been released by now: the caller gets the earlier
		// failure
		Throwable earlier;
		synchronized (this) {
			earlier = Objects.requireNonNullElse(historyOrCreate().retried(), thrown);
		}
		end(attempt, RemoteFailure.of(earlier), (history) -> Decision.GIVE_UP);
	}

	/** Give an attempt its subscription, and request the demand so far. */
	void subscribed(AttemptSender attempt, Subscription responses) {
		long asked;
		synchronized (this) {
			asked = (attempt.state() == State.OPEN) ? this.demand : -1;
			attempt.setUpstream(responses);
		}
		if (asked < 0) {
			UserCodeErrors.cancel(responses, this.call);
		}
		else if (asked > 0) {
			attempt.request(asked);
		}
	}

	@Override
	public void request(long n) {
		if (!Operators.validate(n)) {
			return;
		}
		AttemptSender only = this.last;
		if (only.state() == State.COMMITTED) {
			only.request(n);
			return;
		}
		List<AttemptSender> asked;
		synchronized (this) {
			this.demand = Operators.addCap(this.demand, n);
			// The others request the whole demand when they are subscribed
			asked = Stream.concat(Stream.of(this.last), others().stream()).filter(AttemptSender::isSubscribed).toList();
		}
		asked.forEach((attempt) -> attempt.request(n));
	}

	@Override
	public void cancel() {
		AttemptSender charged;
		List<AttemptSender> others;
		synchronized (this) {
			charged = this.last;
			others = closeOthers();
			charged.setState(State.CLOSED);
		}
		charged.abandon();
		settle(others);
	}

	/**
	 * Let an attempt decide the call, unless it is no longer open.
	 * @param next its state from now on, which is closed if it has failed
	 * @return whether the attempt may signal the subscriber
	 */
	boolean commit(AttemptSender attempt, State next) {
		List<AttemptSender> others;
		synchronized (this) {
			if (attempt.state() != State.OPEN) {
				return false;
			}
			this.last = attempt;
			others = closeOthers();
			attempt.setState(next);
		}
		settle(others);
		return true;
	}

	// Unlike List.of(), the empty list of Collections allocates no iterator
	private List<AttemptSender> others() {
		return (this.open != null) ? this.open.stream().filter((attempt) -> attempt != this.last).toList()
				: Collections.emptyList();
	}

	private List<AttemptSender> closeOthers() {
		List<AttemptSender> others = others();
		others.forEach((attempt) -> attempt.setState(State.CLOSED));
		this.open = null;
		return others;
	}

	private void settle(List<AttemptSender> closed) {
		closed.forEach(AttemptSender::giveUp);
		this.call.settle();
	}

	/** Retry the call if the failure of an attempt allows it, or else end the call. */
	void failed(AttemptSender attempt, RemoteFailure failure) {
		end(attempt, failure, (history) -> history.afterFailure(attempt, failure));
	}

	/** End an attempt that has reached the attempt timeout, and retry the call. */
	void expire(AttemptSender late) {
		RemoteFailure failure = RemoteFailure.of(ClientFailures.attemptTimedOut(this.call));
		end(late, failure, (history) -> history.afterTimeout(late, failure));
	}

	private void end(AttemptSender attempt, RemoteFailure failure, Function<RetryHistory, Decision> rule) {
		Decision decision;
		boolean decisive;
		AttemptSender next = null;
		synchronized (this) {
			if (attempt.state() != State.OPEN) {
				return;
			}
			this.last = attempt;
			decision = rule.apply(historyOrCreate());
			if (decision instanceof Decision.Retry) {
				next = openAnother();
			}
			// An attempt that ends the call stays open until its commit
			decisive = decision.endsCall() || others().isEmpty();
			if (!decisive) {
				close(attempt);
			}
		}
		if (decisive) {
			fail(attempt, failure.cause());
			return;
		}
		attempt.abandon();
		if (next != null && decision instanceof Decision.Retry retry) {
			attempt.retried(retry.reason(), ClientFailures.decode(this.call, failure.cause()).status());
			retry(next, retry);
		}
	}

	/** End the call with the failure of an open attempt. */
	void fail(AttemptSender attempt, Throwable failure) {
		if (commit(attempt, State.CLOSED)) {
			attempt.abandon();
			this.actual.onError(failure);
		}
	}

	/** Also send the call to another node, because that of an attempt is unresponsive. */
	void sendBeside(AttemptSender unresponsive) {
		// A caller's stream has one receiver at a time
		boolean replaced = this.call.isChannel();
		Decision.Retry retry;
		AttemptSender next;
		synchronized (this) {
			if (unresponsive.state() != State.OPEN
					|| !(historyOrCreate().besideUnresponsive(unresponsive) instanceof Decision.Retry allowed)) {
				return;
			}
			retry = allowed;
			next = openAnother();
			if (replaced) {
				close(unresponsive);
			}
		}
		if (replaced) {
			unresponsive.giveUp();
		}
		retry(next, retry);
	}

	private void retry(AttemptSender next, Decision.Retry retry) {
		this.call.recordRetry(retry.reason());
		Runnable sending = () -> {
			send(next, retry.node(), System.nanoTime());
			next.watch();
		};
		if (retry.delay() == 0) {
			sending.run();
		}
		else {
			RpcScheduler.TIMERS.get().schedule(sending, retry.delay(), TimeUnit.NANOSECONDS);
		}
	}

	private RetryHistory historyOrCreate() {
		RetryHistory known = this.history;
		if (known == null) {
			known = new RetryHistory(this.call);
			this.history = known;
		}
		return known;
	}

	private AttemptSender openAnother() {
		if (this.open == null) {
			this.open = new ArrayList<>(List.of(this.last));
		}
		this.last = new AttemptSender(this);
		this.open.add(this.last);
		return this.last;
	}

	private void close(AttemptSender attempt) {
		attempt.setState(State.CLOSED);
		Objects.requireNonNull(this.open).remove(attempt);
	}

	/**
	 * The states of an attempt, which it passes in this order.
	 */
	enum State {

		/** It may still decide the call. */
		OPEN,

		/** It has responded first, and its signals go to the subscriber. */
		COMMITTED,

		/** It has failed or was cancelled, and its signals are dropped. */
		CLOSED

	}

}
