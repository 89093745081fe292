package io.rpcnet.internal.call;

import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.util.context.Context;

/**
 * Passes the signals of a source on to another subscriber. Subclasses change some of them
 * on the way, and pass on the items themselves.
 *
 * @param <I> the type of the items of the source
 * @param <O> the type of the items that the other subscriber gets
 */
public abstract class PassingSubscriber<I, O> implements CoreSubscriber<I> {

	private final CoreSubscriber<? super O> actual;

	/**
	 * Create a subscriber.
	 * @param actual the other subscriber
	 */
	protected PassingSubscriber(CoreSubscriber<? super O> actual) {
		this.actual = actual;
	}

	/** Return the other subscriber. */
	protected final CoreSubscriber<? super O> actual() {
		return this.actual;
	}

	@Override
	public Context currentContext() {
		return this.actual.currentContext();
	}

	@Override
	public void onSubscribe(Subscription subscription) {
		this.actual.onSubscribe(subscription);
	}

	@Override
	public void onError(Throwable failure) {
		this.actual.onError(failure);
	}

	@Override
	public void onComplete() {
		this.actual.onComplete();
	}

}
