package io.rpcnet.internal.call;

import java.util.function.Function;

import org.reactivestreams.Publisher;
import org.springframework.core.ReactiveAdapter;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;

/**
 * Creates publishers, and converts the reactive values of applications to them.
 */
public final class Publishers {

	// By name, because most applications do not have Kotlin
	private static final String FLOW = "kotlinx.coroutines.flow.Flow";

	private Publishers() {
	}

	/**
	 * Like {@code Flux.deferContextual}, for a stream that sets the thread-locals itself.
	 * Automatic context propagation then does not restore them for each item.
	 * @param factory creates the stream for a subscriber
	 */
	public static <T> Flux<T> defer(Function<CoreSubscriber<?>, Flux<T>> factory) {
		return new Flux<>() {

			@Override
			public void subscribe(CoreSubscriber<? super T> actual) {
				create(actual).subscribe(actual);
			}

			private Flux<T> create(CoreSubscriber<?> subscriber) {
				try {
					return factory.apply(subscriber);
				}
				catch (RuntimeException ex) {
					return Flux.error(ex);
				}
			}

		};
	}

	/**
	 * Convert a value to a publisher.
	 * @param adapter the adapter for the declared type of the value
	 * @param value the result of a handler, or the stream argument of a typed client
	 * @return the publisher
	 */
	public static Publisher<Object> of(ReactiveAdapter adapter, Object value) {
		return isFlow(adapter) ? Coroutines.collect(value) : adapter.toPublisher(value);
	}

	/** Return whether an adapter is that of Kotlin's {@code Flow}. */
	public static boolean isFlow(ReactiveAdapter adapter) {
		return FLOW.equals(adapter.getReactiveType().getName());
	}

}
