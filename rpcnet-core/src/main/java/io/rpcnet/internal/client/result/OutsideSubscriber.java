package io.rpcnet.internal.client.result;

import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;

import io.rpcnet.internal.context.CallerScope;

/**
 * Leaves a {@link CallerScope} for the results that a publisher emits during its
 * subscription.
 *
 * @param <T> the type of the results
 */
final class OutsideSubscriber<T> extends ScopedSubscriber<T> {

	private final Executor outside;

	private volatile @Nullable Thread subscribing;

	OutsideSubscriber(CoreSubscriber<? super T> actual, Executor outside) {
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
	void emit(Runnable signal) {
		if (this.subscribing == Thread.currentThread()) {
			this.outside.execute(signal);
		}
		else {
			signal.run();
		}
	}

}
