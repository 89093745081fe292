package io.rpcnet.internal.call;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxOperator;
import reactor.core.publisher.Operators;
import reactor.core.scheduler.Scheduler;
import reactor.util.context.Context;

/**
 * A stream that is cancelled and fails unless it ends in time, or its first item arrives
 * in time. With Reactor's operators, automatic context propagation would restore the
 * thread-locals for each item.
 *
 * @param <T> the type of the items
 */
final class DeadlineFlux<T> extends FluxOperator<T, T> {

	private final boolean untilFirstItem;

	private final Duration limit;

	private final Deadlines.Extension extension;

	private final Supplier<? extends Throwable> failure;

	private final Scheduler scheduler;

	DeadlineFlux(Flux<T> source, boolean untilFirstItem, Duration limit, Deadlines.Extension extension,
			Supplier<? extends Throwable> failure, Scheduler scheduler) {
		super(source);
		this.untilFirstItem = untilFirstItem;
		this.limit = limit;
		this.extension = extension;
		this.failure = failure;
		this.scheduler = scheduler;
	}

	@Override
	public void subscribe(CoreSubscriber<? super T> actual) {
		// Only a limit of the whole stream can fail it while an item is signalled
		Limited limited = new Limited(this.untilFirstItem ? actual : Operators.serialize(actual));
		limited.actual.onSubscribe(limited);
		// The timer starts first, because the source may keep this thread
		limited.startTimer(this.limit);
		this.source.subscribe(limited);
	}

	private final class Limited extends Operators.DeferredSubscription implements CoreSubscriber<T> {

		private static final int WAITING = 0;

		private static final int IN_TIME = 1;

		private static final int TOO_LATE = 2;

		private final CoreSubscriber<? super T> actual;

		private final Disposable.Swap timer = Disposables.swap();

		/** Changes once, and so decides whether the source or the timer signals. */
		private final AtomicInteger state = new AtomicInteger(WAITING);

		private Limited(CoreSubscriber<? super T> actual) {
			this.actual = actual;
		}

		private void startTimer(Duration delay) {
			try {
				this.timer
					.replace(DeadlineFlux.this.scheduler.schedule(this::expire, delay.toNanos(), TimeUnit.NANOSECONDS));
			}
			catch (RejectedExecutionException ex) {
				abort(() -> ex);
			}
		}

		private void expire() {
			Duration more = DeadlineFlux.this.extension.timeLeft();
			if (more != null && more.compareTo(Duration.ZERO) > 0) {
				startTimer(more);
			}
			else if (more != null) {
				abort(DeadlineFlux.this.failure);
			}
		}

		private void abort(Supplier<? extends Throwable> reason) {
			if (this.state.compareAndSet(WAITING, TOO_LATE)) {
				try {
					super.cancel();
				}
				finally {
					this.actual.onError(reason.get());
				}
			}
		}

		/** Stop the timer. Return false if it has already failed the stream. */
		private boolean stopTimer() {
			// Disposing of a timer that is aborting the stream could interrupt its thread
			if (this.state.get() == WAITING && this.state.compareAndSet(WAITING, IN_TIME)) {
				this.timer.dispose();
			}
			return this.state.get() == IN_TIME;
		}

		@Override
		public Context currentContext() {
			return this.actual.currentContext();
		}

		@Override
		public void onSubscribe(Subscription subscription) {
			set(subscription);
		}

		@Override
		public void onNext(T item) {
			if (!DeadlineFlux.this.untilFirstItem || stopTimer()) {
				this.actual.onNext(item);
			}
			else {
				ReferenceCountUtil.release(item);
			}
		}

		@Override
		public void onError(Throwable error) {
			if (stopTimer()) {
				this.actual.onError(error);
			}
		}

		@Override
		public void onComplete() {
			if (stopTimer()) {
				this.actual.onComplete();
			}
		}

		@Override
		public void request(long n) {
			if (Operators.validate(n)) {
				super.request(n);
			}
		}

		@Override
		public void cancel() {
			stopTimer();
			super.cancel();
		}

		@Override
		@SuppressWarnings("rawtypes")
		public @Nullable Object scanUnsafe(Attr key) {
			return (key == Attr.ACTUAL) ? this.actual : super.scanUnsafe(key);
		}

	}

}
