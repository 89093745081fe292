package io.rpcnet.internal.client;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import java.util.function.UnaryOperator;

import io.netty.buffer.ByteBuf;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Operators;
import reactor.core.publisher.Signal;
import reactor.util.context.Context;

import io.rpcnet.internal.call.UserCodeErrors;

/**
 * The stream that a caller sends. It is subscribed to once, even if the call is sent
 * several times: each {@link #attempt} in turn gets its items.
 * <p>
 * A node that rejects a call has got one item at most. So the caller is asked for one
 * item first, which is kept for further attempts. As soon as a node accepts the call, by
 * a response or by requesting more, all other items pass straight through.
 * <p>
 * The caller's thread and the event loops of several nodes change the state. After each
 * change they call {@link #proceed()}, which lets one thread at a time act on it. It
 * requests items from the caller last, as the caller's code may take its time.
 */
final class SentStream implements CoreSubscriber<Object> {

	private static final Logger logger = LoggerFactory.getLogger(SentStream.class);

	private static final AtomicIntegerFieldUpdater<SentStream> CHANGES = AtomicIntegerFieldUpdater
		.newUpdater(SentStream.class, "changes");

	private final Publisher<?> source;

	private final UnaryOperator<Object> snapshot;

	/** Keeps requests until the source has sent its subscription. */
	private final Operators.DeferredSubscription upstream = new Operators.DeferredSubscription();

	private volatile int changes;

	private volatile Context context = Context.empty();

	/**
	 * The attempt that gets the items. Written under the lock, as {@link #settled} is.
	 */
	private volatile @Nullable ItemsOfAttempt current;

	/** Whether no further attempt follows. */
	private volatile boolean settled;

	private boolean begun;

	private boolean asked;

	private boolean opened;

	/** The first item, until no further attempt needs it. */
	private volatile @Nullable Object first;

	/** How the source ended, or null. */
	private volatile @Nullable Signal<Object> end;

	private volatile @Nullable Throwable failure;

	/**
	 * Create the stream.
	 * @param snapshot returns what is kept of the first item, which its source may change
	 */
	SentStream(Publisher<?> source, UnaryOperator<Object> snapshot) {
		this.snapshot = snapshot;
		this.source = source;
	}

	/**
	 * Start another attempt, which replaces the previous one.
	 * @return the stream from its first item on, to be subscribed to once
	 */
	synchronized Flux<Object> attempt() {
		ItemsOfAttempt next = new ItemsOfAttempt();
		this.current = next;
		return next;
	}

	boolean isSettled() {
		return this.settled;
	}

	/** Rule out further attempts. */
	void settle() {
		synchronized (this) {
			if (this.settled) {
				return;
			}
			this.settled = true;
		}
		endUnused();
		proceed();
	}

	/** Keep the failure of the stream, so that the call fails with it. */
	void recordFailure(Throwable failure) {
		this.failure = failure;
	}

	/** Return and clear the failure of the stream, or null if it has none. */
	@Nullable Throwable takeFailure() {
		Throwable taken = this.failure;
		if (taken != null) {
			this.failure = null;
		}
		return taken;
	}

	private synchronized boolean settleFor(ItemsOfAttempt attempt) {
		if (this.current == attempt) {
			this.settled = true;
		}
		return this.current == attempt;
	}

	private void endUnused() {
		if (this.settled && this.current == null && this.end == null) {
			cancelSource();
		}
	}

	private void cancelSource() {
		try {
			this.upstream.cancel();
		}
		catch (Throwable ex) {
			logger.debug("A caller's stream failed when it was cancelled", UserCodeErrors.logged(ex));
		}
	}

	private void begin(ItemsOfAttempt attempt, Context context) {
		synchronized (this) {
			if (this.begun || this.current != attempt) {
				return;
			}
			this.begun = true;
		}
		this.context = context;
		try {
			this.source.subscribe(this);
		}
		catch (Throwable ex) {
			fail(ex);
		}
	}

	@Override
	public Context currentContext() {
		return this.context;
	}

	@Override
	public void onSubscribe(Subscription subscription) {
		try {
			this.upstream.set(subscription);
		}
		catch (Throwable ex) {
			fail(ex);
		}
	}

	@Override
	public void onNext(Object item) {
		if (!this.opened) {
			this.opened = true;
			keep(item);
			return;
		}
		if (!this.settled) {
			// The source sends more than was requested: that cannot be retried
			settle();
		}
		ItemsOfAttempt attempt = this.current;
		if (attempt != null && attempt.open) {
			attempt.give(item);
		}
		else {
			ReferenceCountUtil.release(item);
		}
	}

	private void keep(Object item) {
		try {
			this.first = this.snapshot.apply(item);
		}
		catch (Throwable ex) {
			fail(ex);
		}
		proceed();
	}

	@Override
	public void onError(Throwable ex) {
		end(Signal.error(ex));
	}

	@Override
	public void onComplete() {
		end(Signal.complete());
	}

	private void end(Signal<Object> signal) {
		if (this.end == null) {
			this.end = signal;
			proceed();
		}
	}

	// An exception of the caller's code ends the caller's stream, and nothing else
	private void fail(Throwable ex) {
		cancelSource();
		onError(ex);
	}

	private void proceed() {
		if (CHANGES.getAndIncrement(this) > 0) {
			return;
		}
		long wanted = 0;
		int seen = 1;
		while (seen > 0) {
			wanted = Operators.addCap(wanted, step());
			seen = CHANGES.addAndGet(this, -seen);
		}
		if (wanted > 0) {
			ask(wanted);
		}
	}

	private void ask(long n) {
		try {
			this.upstream.request(n);
		}
		catch (Throwable ex) {
			fail(ex);
		}
	}

	private long step() {
		ItemsOfAttempt attempt = this.current;
		long wanted = (attempt != null && attempt.open) ? attempt.serve() : 0;
		// Read before the attempt: once settled, the current attempt is the last one
		if (this.settled && this.current == attempt && (attempt == null || attempt.begun)) {
			ReferenceCountUtil.release(this.first);
			this.first = null;
		}
		return wanted;
	}

	/** The items for one attempt to send the call. */
	private final class ItemsOfAttempt extends Flux<Object> implements Subscription {

		private static final AtomicLongFieldUpdater<ItemsOfAttempt> DEMAND = AtomicLongFieldUpdater
			.newUpdater(ItemsOfAttempt.class, "demand");

		private @Nullable CoreSubscriber<? super Object> actual;

		private volatile long demand;

		/** Whether it has a subscriber that was not told of the end yet. */
		private volatile boolean open;

		/** Whether it has got the first item. */
		private boolean begun;

		@Override
		public void subscribe(CoreSubscriber<? super Object> actual) {
			this.actual = actual;
			actual.onSubscribe(this);
			this.open = true;
			proceed();
			SentStream.this.begin(this, actual.currentContext());
		}

		@Override
		public void request(long n) {
			if (Operators.validate(n)) {
				Operators.addCap(DEMAND, this, n);
				proceed();
			}
		}

		@Override
		public void cancel() {
			synchronized (SentStream.this) {
				if (SentStream.this.current != this) {
					return;
				}
				SentStream.this.current = null;
			}
			endUnused();
			proceed();
		}

		private long serve() {
			// Read before the first item, which the source sends before the end
			Signal<Object> end = SentStream.this.end;
			Object item = SentStream.this.first;
			if (!this.begun && item != null && this.demand > 0) {
				this.begun = true;
				Operators.produced(DEMAND, this, 1);
				give(retained(item));
			}
			if (end != null && (this.begun || item == null)) {
				this.open = false;
				end(end);
				return 0;
			}
			return nextDemand();
		}

		private long nextDemand() {
			if (SentStream.this.asked) {
				return (this.begun && this.demand > 0 && settleFor(this)) ? DEMAND.getAndSet(this, 0) : 0;
			}
			SentStream.this.asked = this.demand > 0;
			return SentStream.this.asked ? 1 : 0;
		}

		private static Object retained(Object item) {
			// The attempt's subscriber releases the item
			return (item instanceof ByteBuf bytes) ? bytes.retainedDuplicate() : item;
		}

		private void give(Object item) {
			try {
				actual().onNext(item);
			}
			catch (Throwable ex) {
				fail(ex);
			}
		}

		private void end(Signal<Object> signal) {
			try {
				signal.accept(actual());
			}
			catch (Throwable ex) {
				logger.debug("A call failed when its caller's stream ended", UserCodeErrors.logged(ex));
			}
		}

		private CoreSubscriber<? super Object> actual() {
			return Objects.requireNonNull(this.actual, "There is no subscriber yet");
		}

	}

}
