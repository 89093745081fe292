package io.rpcnet.internal.server.limit;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

import io.rpcnet.RpcException;
import io.rpcnet.internal.server.limit.RequestLimits.Slots;
import io.rpcnet.internal.wire.WireErrors;

/**
 * A call that holds one or two slots. It gives them back once: before its response is
 * sent, so that the caller can call again, or when it fails, is cancelled or cut.
 *
 * @param <T> the type of the response
 */
final class SlotSubscriber<T> extends AtomicInteger implements CoreSubscriber<T>, Subscription {

	private static final int OPEN = 0;

	private static final int ENDED = 1;

	private static final int CUT = 2;

	private final CoreSubscriber<? super T> actual;

	private final Slots own;

	private final @Nullable Slots shared;

	private final ConnectionCalls calls;

	private final boolean once;

	private final int place;

	private volatile @Nullable Subscription subscription;

	SlotSubscriber(CoreSubscriber<? super T> actual, Slots own, @Nullable Slots shared, ConnectionCalls calls,
			boolean once) {
		this.actual = actual;
		this.own = own;
		this.shared = shared;
		this.calls = calls;
		this.once = once;
		this.place = calls.begin(this);
	}

	/**
	 * Give the slots back, unless this was done before.
	 */
	void end() {
		end(ENDED, true);
	}

	private boolean end(int how, boolean counts) {
		// Count first, so that a drain that sees no in-flight call also sees all that
		// have ended
		boolean counted = counts && get() == OPEN && this.calls.all.addFinished();
		if (!compareAndSet(OPEN, how)) {
			if (counted) {
				this.calls.all.removeFinished();
			}
			return false;
		}
		this.own.giveBack();
		if (this.shared != null) {
			this.shared.giveBack();
		}
		this.calls.end(this.place);
		return true;
	}

	boolean isOver() {
		return get() != OPEN;
	}

	boolean isSingle() {
		return this.once;
	}

	/**
	 * Reject the call before the responder sees it.
	 */
	void reject(Throwable failure) {
		end(ENDED, false);
		Operators.error(this.actual, failure);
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
		this.actual.onError(WireErrors.encode(failure, null));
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
	public void onNext(T item) {
		if (this.once) {
			end();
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
