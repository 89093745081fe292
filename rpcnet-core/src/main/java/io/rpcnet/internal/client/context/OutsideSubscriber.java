package io.rpcnet.internal.client.context;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.call.PassingSubscriber;

/**
 * Leaves a {@link CallerScope} for the results that a publisher emits during its
 * subscription.
 *
 * @param <T> the type of the results
 */
final class OutsideSubscriber<T> extends PassingSubscriber<T, T> {

	private final Supplier<RpcContext.Scope> outside;

	private volatile @Nullable Thread subscribing;

	OutsideSubscriber(CoreSubscriber<? super T> actual, Supplier<RpcContext.Scope> outside) {
		super(actual);
		this.outside = outside;
	}

	void subscribeTo(Flux<T> source) {
		this.subscribing = Thread.currentThread();
		try {
			source.subscribe(this);
		}
		finally {
			this.subscribing = null;
		}
	}

	@Override
	public void onNext(T item) {
		emit(() -> actual().onNext(item));
	}

	@Override
	public void onError(Throwable failure) {
		emit(() -> actual().onError(failure));
	}

	@Override
	public void onComplete() {
		emit(actual()::onComplete);
	}

	@SuppressWarnings("try")
	private void emit(Runnable signal) {
		try (RpcContext.Scope scope = (this.subscribing == Thread.currentThread()) ? this.outside.get() : null) {
			signal.run();
		}
	}

}
