package io.rpcnet.internal.client.result;

import reactor.core.CoreSubscriber;

import io.rpcnet.internal.call.PassingSubscriber;

/**
 * Passes each result on inside a scope.
 *
 * @param <T> the type of the results
 */
abstract class ScopedSubscriber<T> extends PassingSubscriber<T, T> {

	ScopedSubscriber(CoreSubscriber<? super T> actual) {
		super(actual);
	}

	/** Pass one signal on. */
	abstract void emit(Runnable signal);

	@Override
	public final void onNext(T item) {
		emit(() -> actual().onNext(item));
	}

	@Override
	public final void onError(Throwable failure) {
		emit(() -> actual().onError(failure));
	}

	@Override
	public final void onComplete() {
		emit(actual()::onComplete);
	}

}
