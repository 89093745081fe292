package io.rpcnet.internal.contract;

import jakarta.validation.valueextraction.ExtractedValue;
import jakarta.validation.valueextraction.ValueExtractor;
import org.reactivestreams.Publisher;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;

/**
 * Stands for a stream argument while one of its items is validated, so that constraints
 * such as {@code Flux<@Positive Integer>} apply as they do to a list.
 *
 * @param <T> the type of the item
 */
public final class StreamItem<T> extends Flux<T> {

	private final T item;

	public StreamItem(T item) {
		this.item = item;
	}

	@Override
	public void subscribe(CoreSubscriber<? super T> subscriber) {
		Flux.just(this.item).subscribe(subscriber);
	}

	/** Finds the item. Any other publisher appears to be empty. */
	static final class Extractor implements ValueExtractor<Publisher<@ExtractedValue ?>> {

		static final Extractor INSTANCE = new Extractor();

		@Override
		public void extractValues(Publisher<?> stream, ValueReceiver receiver) {
			if (stream instanceof StreamItem<?> single) {
				receiver.value(null, single.item);
			}
		}

	}

}
