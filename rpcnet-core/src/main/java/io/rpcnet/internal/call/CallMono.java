package io.rpcnet.internal.call;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;

import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

import io.rpcnet.RpcStatus;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * A call with at most one result and a deadline. Converts the item or the error of its
 * source, and ends once: by result, failure, deadline or cancellation. An exception
 * thrown by the source or by the subscriber fails only this call.
 * <p>
 * Publisher and subscriber in one object, to allocate little per call. Can be subscribed
 * to once. Begins when the subscriber requests the result.
 *
 * @param <C> the type of the call
 * @param <I> the type of the source's item
 * @param <O> the type of the result
 */
public abstract class CallMono<C extends UserCodeErrors.Log, I, O> extends Mono<O> implements CallOperator<I> {

	@SuppressWarnings("rawtypes")
	private static final AtomicIntegerFieldUpdater<CallMono> STATE = AtomicIntegerFieldUpdater
		.newUpdater(CallMono.class, "state");

	private static final int LARGE = 1024 * 1024;

	private static final int NEW = 0;

	private static final int BEGUN = 1;

	/** Another thread is about to fail the call, so the source can no longer end it. */
	private static final int ABORTING = 2;

	private static final int OVER = 3;

	protected final C call;

	private volatile int state;

	private volatile @Nullable Subscription upstream;

	private @Nullable CoreSubscriber<? super O> actual;

	private Context context = Context.empty();

	/** Null unless the call lasts. */
	private volatile DeadlineWatch.@Nullable Watched watched;

	protected CallMono(C call) {
		this.call = call;
	}

	/**
	 * Subscribe this call to its source.
	 * @param now the current {@code System.nanoTime()}
	 */
	protected abstract void begin(long now);

	/**
	 * Convert the item to the result.
	 * @param item the source's item, owned by this method
	 * @return the result, or null to complete without one
	 */
	protected abstract @Nullable O result(I item);

	/**
	 * Create the failure of a call that has missed its deadline.
	 * @return the failure for the subscriber, as {@link #failure} returns it
	 */
	protected abstract @Nullable Throwable tooLate();

	/**
	 * Release an item that came after the call had ended.
	 * @param item the source's item
	 */
	protected abstract void discard(I item);

	/**
	 * Return whether converting the item takes long. It is then done on one of Reactor's
	 * parallel threads, to keep the event loop free.
	 * @param item the source's item
	 * @return false by default
	 */
	protected boolean needsOffloading(I item) {
		return false;
	}

	/**
	 * Return whether a payload is too large to be decoded on an event loop.
	 * @param payload the payload
	 * @return whether decoding probably takes more than a millisecond
	 */
	public static boolean isLarge(Payload payload) {
		return payload.data().readableBytes() > LARGE;
	}

	/**
	 * Return whether the call has a deadline.
	 * @return whether {@link #deadline()} is valid
	 */
	protected abstract boolean isLimited();

	/**
	 * Return the deadline.
	 * @return the deadline on the clock of {@code System.nanoTime()}
	 */
	protected abstract long deadline();

	/**
	 * Called once if the call has a deadline and is still in flight after about
	 * {@value DeadlineWatch#PERIOD_MILLIS} ms, on a thread that must not block. Short
	 * calls cost nothing. Does nothing by default.
	 */
	protected void onLongRunning() {
	}

	/**
	 * Called at growing intervals while a call with a deadline is slow or about to
	 * expire, on a thread that must not block. Does nothing by default.
	 */
	protected void onSlow() {
	}

	/**
	 * Called when the call has ended, before the subscriber is told. Does nothing by
	 * default.
	 * @param responded whether the source has ended it; false for the deadline, a
	 * cancellation or a thrown exception
	 */
	protected void ended(boolean responded) {
	}

	@Override
	public final void logThrown(Throwable thrown) {
		this.call.logThrown(thrown);
	}

	/**
	 * Cancel the source, which may run application code. Never throws.
	 * @param source its subscription, or null if it has none yet
	 */
	protected void cancelSource(@Nullable Subscription source) {
		UserCodeErrors.cancel(source, this);
	}

	/**
	 * Return the time at which the call begins. A slightly older time saves reading the
	 * clock.
	 * @return the time on the clock of {@code System.nanoTime()}
	 */
	protected long now() {
		return System.nanoTime();
	}

	@Override
	public final void subscribe(CoreSubscriber<? super O> actual) {
		if (this.actual != null) {
			Operators.error(actual, new IllegalStateException("A call allows only one subscriber"));
			return;
		}
		this.actual = actual;
		UserCodeErrors.subscribe(actual, this);
	}

	@Override
	public final void request(long n) {
		if (Operators.validate(n) && this.state == NEW && STATE.compareAndSet(this, NEW, BEGUN)) {
			run();
		}
	}

	private void run() {
		try {
			this.context = context(actual().currentContext());
			boolean limited = isLimited();
			long now = now();
			if (limited && deadline() - now <= 0) {
				expire();
				return;
			}
			beginOrFail(now);
			// Most reactive handlers respond at once. These calls need no timer
			if (limited && this.state != OVER) {
				DeadlineWatch.INSTANCE.add(this, now);
			}
		}
		catch (Throwable ex) {
			UserCodeErrors.unwind(ex, () -> onError(ex));
		}
	}

	private void beginOrFail(long now) {
		try {
			begin(now);
		}
		catch (Throwable ex) {
			UserCodeErrors.unwind(ex, () -> onError(ex));
		}
	}

	private CoreSubscriber<? super O> actual() {
		return Objects.requireNonNull(this.actual, "There is no subscriber yet");
	}

	/**
	 * Return whether the call has ended.
	 * @return whether no result is accepted any more
	 */
	public final boolean isOver() {
		return this.state == OVER;
	}

	final void watch(DeadlineWatch.Watched watched) {
		this.watched = watched;
		// end() sets the state before reading the field, so that one of the two forgets
		if (this.state == OVER) {
			watched.forget();
		}
	}

	private boolean end(boolean responded) {
		if ((responded && this.state == ABORTING) || STATE.getAndSet(this, OVER) == OVER) {
			return false;
		}
		DeadlineWatch.Watched watching = this.watched;
		if (watching != null) {
			watching.forget();
		}
		ended(responded);
		return true;
	}

	/**
	 * Decide whether the call ends, now that its deadline has passed.
	 * @return true by default
	 */
	protected boolean tryExpire() {
		return true;
	}

	final void expire() {
		if (tryExpire() && end(false)) {
			cancelSource(this.upstream);
			UserCodeErrors.terminate(actual(), tooLate(), this);
		}
	}

	@Override
	public final void abort(Throwable thrown) {
		UserCodeErrors.unwind(thrown, () -> {
			if (end(false)) {
				tell(thrown);
			}
		});
		// Only now, because scheduling may overflow the stack again
		STATE.compareAndSet(this, BEGUN, ABORTING);
	}

	private void tell(Throwable thrown) {
		cancelSource(this.upstream);
		UserCodeErrors.tell(this.actual, thrown, this);
	}

	@Override
	public final void cancel() {
		if (end(false)) {
			cancelSource(this.upstream);
			recordEnd(RpcStatus.CANCELLED);
		}
	}

	@Override
	public final Context currentContext() {
		return this.context;
	}

	@Override
	public final void onSubscribe(Subscription subscription) {
		this.upstream = subscription;
		// end() sets the state before reading upstream, so that one of the two cancels
		if (this.state == OVER) {
			cancelSource(subscription);
			return;
		}
		try {
			subscription.request(Long.MAX_VALUE);
		}
		catch (Throwable ex) {
			abort(ex);
		}
	}

	@Override
	public final void onNext(I item) {
		if (!end(true)) {
			discard(item);
		}
		else if (needsOffloading(item)) {
			RpcScheduler.CALLS.get().schedule(() -> deliver(item));
		}
		else {
			deliver(item);
		}
	}

	private void deliver(I item) {
		try {
			O result = result(item);
			if (result != null) {
				actual().onNext(result);
			}
		}
		catch (Throwable ex) {
			UserCodeErrors.unwind(ex, () -> tell(ex));
			return;
		}
		UserCodeErrors.terminate(actual(), null, this);
	}

	@Override
	public final void onError(Throwable failure) {
		if (end(true)) {
			UserCodeErrors.terminate(actual(), failure(failure), this);
		}
		else {
			Operators.onErrorDropped(failure, this.context);
		}
	}

	@Override
	public final void onComplete() {
		if (end(true)) {
			recordEnd(null);
			UserCodeErrors.terminate(actual(), null, this);
		}
	}

}
