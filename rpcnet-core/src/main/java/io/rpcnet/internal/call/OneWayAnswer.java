package io.rpcnet.internal.call;

import java.util.concurrent.atomic.AtomicReference;

import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * The answer to a one-way call whose caller waits until the handler starts. It is the
 * subscriber of the whole call, whose parts find it in their Reactor context. The call
 * outlives its request, so it is never cancelled with it.
 * <p>
 * Thread-safe. Either the handler {@linkplain #tryStart() starts}, or the call is
 * {@linkplain #preventStart() rejected}, but never both. So the caller may send a
 * rejected call again.
 */
public final class OneWayAnswer implements CoreSubscriber<Object> {

	private final AtomicReference<State> state = new AtomicReference<>(State.WAITING);

	/** Null once the caller has its answer, or has left. */
	private final AtomicReference<@Nullable CoreSubscriber<? super Payload>> caller;

	private final Context context;

	private volatile boolean local;

	private OneWayAnswer(CoreSubscriber<? super Payload> caller) {
		this.caller = new AtomicReference<>(caller);
		this.context = caller.currentContext().put(OneWayAnswer.class, this);
	}

	/**
	 * Create the answer of a call, which completes when the handler starts, and fails if
	 * the call ends before that.
	 */
	public static OneWayAnswer to(CoreSubscriber<? super Payload> caller) {
		OneWayAnswer answer = new OneWayAnswer(caller);
		caller.onSubscribe(answer.new Waiting());
		return answer;
	}

	/** Return the answer of a subscriber's call, or null if it gets none. */
	public static @Nullable OneWayAnswer of(ContextView subscriber) {
		return subscriber.getOrDefault(OneWayAnswer.class, null);
	}

	/** Answer that the handler starts. Return false if it must not. */
	public boolean tryStart() {
		if (this.state.compareAndExchange(State.WAITING, State.STARTED) == State.PREVENTED) {
			return false;
		}
		onComplete();
		return true;
	}

	/** Keep the handler from starting. Return false if it is too late for that. */
	public boolean preventStart() {
		return this.state.compareAndExchange(State.WAITING, State.PREVENTED) != State.STARTED;
	}

	/** Record that this node handles the call, instead of forwarding it. */
	public void markLocal() {
		this.local = true;
	}

	/** Like {@link #preventStart()}, but false if another node may start the handler. */
	public boolean preventLocalStart() {
		return this.local && preventStart();
	}

	/** Return whether the caller would still learn of a failure. */
	public boolean isAwaited() {
		return this.caller.get() != null;
	}

	@Override
	public Context currentContext() {
		return this.context;
	}

	@Override
	public void onSubscribe(Subscription call) {
		call.request(Long.MAX_VALUE);
	}

	@Override
	public void onNext(Object none) {
	}

	@Override
	public void onError(Throwable failure) {
		if (!preventStart()) {
			return;
		}
		CoreSubscriber<? super Payload> waiting = this.caller.getAndSet(null);
		if (waiting != null) {
			waiting.onError(failure);
		}
	}

	@Override
	public void onComplete() {
		CoreSubscriber<? super Payload> waiting = this.caller.getAndSet(null);
		if (waiting != null) {
			waiting.onComplete();
		}
	}

	private enum State {

		WAITING, STARTED, PREVENTED

	}

	/** The subscription of the caller, which ends only its own wait. */
	private final class Waiting implements Subscription {

		@Override
		public void request(long n) {
		}

		@Override
		public void cancel() {
			OneWayAnswer.this.caller.set(null);
		}

	}

}
