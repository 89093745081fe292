package io.rpcnet.internal.server.limit;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.util.context.Context;

import io.rpcnet.RpcException;
import io.rpcnet.internal.call.DroppedOneWayCalls;
import io.rpcnet.internal.call.OneWayAnswer;
import io.rpcnet.internal.wire.NotExecutedException;
import io.rpcnet.internal.wire.WireErrors;

/**
 * A call from its arrival to its last response, whether this node handles or forwards it.
 * It subscribes to the responses, so that it can return the {@link Permits} before the
 * last one is sent, and so that a drain can count and cut the call.
 */
public final class InFlightCall extends AtomicInteger implements CoreSubscriber<Payload>, Subscription {

	private static final int OPEN = 0;

	private static final int ENDED = 1;

	private static final int CUT = 2;

	private final CoreSubscriber<? super Payload> actual;

	private final Permits permits;

	private final String route;

	private final boolean once;

	private final int place;

	private boolean hasItems;

	private volatile @Nullable Subscription subscription;

	/**
	 * Count a call that has its slots.
	 * @param once whether it has at most one response
	 */
	public InFlightCall(CoreSubscriber<? super Payload> actual, Permits permits, String route, boolean once) {
		this.actual = actual;
		this.permits = permits;
		this.route = route;
		this.once = once;
		this.place = calls().begin(this);
	}

	private ConnectionCalls calls() {
		return this.permits.limits().calls();
	}

	private void end() {
		if (end(ENDED, true)) {
			this.permits.responded();
		}
	}

	private boolean end(int how, boolean counts) {
		// Count first, so that a drain that sees no in-flight call also sees all that
		// have ended
		boolean counted = counts && get() == OPEN && calls().all.addFinished();
		if (!compareAndSet(OPEN, how)) {
			if (counted) {
				calls().all.removeFinished();
			}
			return false;
		}
		calls().end(this.place);
		return true;
	}

	boolean isOver() {
		return get() != OPEN;
	}

	boolean isSingle() {
		return this.once;
	}

	/** End a call that is rejected on arrival, and is never subscribed. */
	public void withdraw() {
		end(ENDED, false);
		this.permits.responded();
	}

	/**
	 * Cancel the call and send a failure to its caller. An item that a stream emits at
	 * the same time may still be sent after it, and the caller ignores it. Return false
	 * if the call is over or has not begun.
	 */
	boolean cut(RpcException failure) {
		Subscription upstream = this.subscription;
		if (upstream == null || !end(CUT, false)) {
			return false;
		}
		upstream.cancel();
		this.permits.responded();
		boolean unexecuted = this.actual instanceof OneWayAnswer answer && answer.preventLocalStart();
		this.actual.onError(WireErrors
			.encode(unexecuted ? new NotExecutedException(DroppedOneWayCalls.CUT_OFF, null) : failure, null));
		return true;
	}

	@Override
	public Context currentContext() {
		return this.actual.currentContext();
	}

	@Override
	public void onSubscribe(Subscription upstream) {
		this.subscription = upstream;
		this.actual.onSubscribe(this);
	}

	@Override
	public void onNext(Payload item) {
		if (!this.hasItems) {
			this.permits.limits().recordResponse(this.route, item.data().readableBytes());
		}
		if (this.once) {
			end();
		}
		else if (!this.hasItems) {
			this.hasItems = true;
			this.permits.streamBegun();
		}
		if (get() != CUT) {
			this.actual.onNext(item);
		}
	}

	@Override
	public void onError(Throwable failure) {
		end();
		if (get() != CUT) {
			this.actual.onError(failure);
		}
	}

	@Override
	public void onComplete() {
		end();
		if (get() != CUT) {
			this.actual.onComplete();
		}
	}

	@Override
	public void request(long n) {
		Objects.requireNonNull(this.subscription).request(n);
	}

	@Override
	public void cancel() {
		Objects.requireNonNull(this.subscription).cancel();
		end();
	}

}
