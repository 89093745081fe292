package io.rpcnet.transport;

import java.util.List;

import org.springframework.util.function.ThrowingConsumer;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Lets independent parts of a test wait at the same time.
 */
public final class Concurrently {

	private Concurrently() {
	}

	/**
	 * Run an action for each item on a separate thread, and wait until all have ended.
	 * @param <T> the type of the items
	 * @param items the items
	 * @param action the action, whose failure is reported with its item
	 */
	public static <T> void forEach(List<T> items, ThrowingConsumer<T> action) {
		Mono.whenDelayError(items.stream().map((item) -> run(item, action)).toList()).block();
	}

	private static <T> Mono<Object> run(T item, ThrowingConsumer<T> action) {
		return Mono.fromRunnable(() -> action.accept(item))
			.onErrorMap((ex) -> new AssertionError(item + ": " + ex.getMessage(), ex))
			.subscribeOn(Schedulers.boundedElastic());
	}

}
