package io.rpcnet.internal.client.result;

import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;

import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxOperator;

import io.rpcnet.internal.call.PassingOperator;

/**
 * Counts a call as pending until its subscriber has handled its only result. A call that
 * the subscriber makes then is counted before this one ends.
 *
 * @param <T> the type of the result
 */
public final class PendingSubscriber<T> extends PassingOperator<T> {

	@SuppressWarnings("rawtypes")
	private static final AtomicIntegerFieldUpdater<PendingSubscriber> ENDING = AtomicIntegerFieldUpdater
		.newUpdater(PendingSubscriber.class, "ending");

	private final PendingCalls.Counter counter;

	private volatile int ending;

	public PendingSubscriber(CoreSubscriber<? super T> actual, PendingCalls.Counter counter) {
		super(actual);
		this.counter = counter;
		counter.begin();
	}

	/** Count each subscription to a publisher of one result. */
	public static <T> Flux<T> counting(Flux<T> result, PendingCalls.Counter counter) {
		return new FluxOperator<T, T>(result) {

			@Override
			public void subscribe(CoreSubscriber<? super T> actual) {
				this.source.subscribe(new PendingSubscriber<>(actual, counter));
			}

		};
	}

	@Override
	public void onNext(T result) {
		// A subscriber may cancel before it handles the result
		this.counter.begin();
		try {
			super.onNext(result);
		}
		catch (Throwable ex) {
			// The failure goes straight to the subscriber behind the one that has thrown
			endIf(ENDING.compareAndSet(this, 0, 1));
			throw ex;
		}
		finally {
			this.counter.end();
		}
	}

	@Override
	public void onError(Throwable failure) {
		boolean first = ENDING.compareAndSet(this, 0, 1);
		try {
			super.onError(failure);
		}
		finally {
			endIf(first);
		}
	}

	@Override
	public void onComplete() {
		boolean first = ENDING.compareAndSet(this, 0, 1);
		try {
			super.onComplete();
		}
		finally {
			endIf(first);
		}
	}

	@Override
	public void cancel() {
		endIf(ENDING.compareAndSet(this, 0, 1));
		super.cancel();
	}

	@Override
	public String stepName() {
		return Scannable.from(actual()).stepName();
	}

	private void endIf(boolean first) {
		if (first) {
			this.counter.end();
		}
	}

}
