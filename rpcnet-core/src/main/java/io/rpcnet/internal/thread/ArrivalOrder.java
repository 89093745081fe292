package io.rpcnet.internal.thread;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/**
 * Lets steps run in parallel, but emits the results of those with the same key in the
 * order of their subscriptions. Thread-safe.
 */
public final class ArrivalOrder {

	/** The end of the last step of each key, and of all steps before it. */
	private final Map<Object, Sinks.Empty<Void>> last = new ConcurrentHashMap<>();

	private final Supplier<Scheduler> scheduler;

	/**
	 * Create an order.
	 * @param scheduler returns the scheduler on which results are emitted
	 */
	public ArrivalOrder(Supplier<Scheduler> scheduler) {
		this.scheduler = scheduler;
	}

	/**
	 * Add a step.
	 * @param waits selects the results that wait for earlier steps. Failures never wait
	 */
	public <T> Mono<T> keep(Object key, Mono<T> step, Predicate<T> waits) {
		return Mono.defer(() -> {
			Sinks.Empty<Void> own = Sinks.empty();
			Sinks.Empty<Void> previous = this.last.put(key, own);
			Mono<Void> turn = (previous != null) ? previous.asMono() : Mono.empty();
			return step.delayUntil((result) -> waits.test(result) ? turn : Mono.empty())
				.publishOn(this.scheduler.get())
				.doFinally((signal) -> endAfter(turn, key, own));
		});
	}

	// The scheduler prevents a recursion through all cancelled steps
	private void endAfter(Mono<Void> turn, Object key, Sinks.Empty<Void> own) {
		turn.publishOn(this.scheduler.get()).onErrorComplete().doFinally((signal) -> {
			this.last.remove(key, own);
			own.tryEmitEmpty();
		}).subscribe();
	}

}
