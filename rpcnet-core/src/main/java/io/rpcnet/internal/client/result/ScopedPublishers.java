package io.rpcnet.internal.client.result;

import java.util.function.Consumer;
import java.util.function.Supplier;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Operators;
import reactor.core.scheduler.Scheduler;

import io.rpcnet.internal.context.CallerScope;
import io.rpcnet.internal.context.ReactorPropagation;
import io.rpcnet.internal.context.ThreadLocals;

/**
 * Subscribes to publishers of the application in a {@link CallerScope}.
 */
public final class ScopedPublishers {

	private ScopedPublishers() {
	}

	/**
	 * Create a publisher and subscribe to it in a scope. Its results are emitted on
	 * another thread, outside of the scope, because they may be shared with other
	 * callers.
	 */
	public static <T> Flux<T> defer(CallerScope scope, Supplier<Flux<T>> code, Scheduler delivery) {
		Flux<T> results = Flux.from((subscriber) -> scope.call(() -> {
			code.get().contextWrite(scope::putInto).subscribe(subscriber);
			return null;
		}));
		return results.hide()
			.publishOn(delivery)
			.hide()
			.transform(Operators.<T, T>lift((source, actual) -> ResultSubscriber.of(actual, scope.caller(), true)));
	}

	/**
	 * Subscribe to a publisher in a scope and with its context, as part of the
	 * subscription that has created the scope. Results that it emits meanwhile get the
	 * thread's own values again.
	 */
	public static <T> Flux<T> around(CallerScope scope, Flux<T> code) {
		boolean propagated = scope.changesNothing() && scope.caller().doubt() == null
				&& ReactorPropagation.isAutomatic();
		// A context without thread-locals has not captured those of the thread
		return Flux.deferContextual((reactor) -> (propagated && !ThreadLocals.of(reactor).isEmpty()) ? code : subscribe(
				code.contextWrite(scope::putInto), !scope.changesNothing(), (step) -> scope.callHere(step)));
	}

	/**
	 * Like {@link #around}, for a later step that may run on any thread.
	 * @param code a publisher whose context comes from the scope
	 * @param previous the thread of the previous step
	 */
	public static <T> Flux<T> resume(CallerScope scope, Flux<T> code, Thread previous) {
		return Flux.deferContextual((reactor) -> {
			boolean entered = ReactorPropagation.isAutomatic() ? Thread.currentThread() == previous : scope.isEntered();
			return entered ? code : subscribe(code, true, (step) -> scope.resume(reactor, step));
		});
	}

	private static <T> Flux<T> subscribe(Flux<T> code, boolean replaces,
			Consumer<CallerScope.Code<Object, RuntimeException>> scope) {
		return Flux.from((subscriber) -> {
			OutsideSubscriber<T> outside = new OutsideSubscriber<>(Operators.toCoreSubscriber(subscriber),
					CallerScope.wayBack(replaces));
			scope.accept(() -> {
				outside.subscribeTo(code.hide());
				return null;
			});
		});
	}

}
