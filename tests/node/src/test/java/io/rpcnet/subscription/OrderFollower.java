package io.rpcnet.subscription;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import reactor.core.publisher.Flux;
import reactor.util.retry.Retry;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

/**
 * The guide's recipe for a subscription that survives a deployment.
 *
 * @param events the typed client
 */
record OrderFollower(OrderEvents events) {

	// tag::follow[]
	Flux<OrderEvent> follow(long start) {
		Retry retry = Retry.backoff(100, Duration.ofMillis(100))
			.maxBackoff(Duration.ofSeconds(5))
			.transientErrors(true) // each item resets the count and the backoff
			.filter((failure) -> failure instanceof RpcException ex
					&& (ex.isRetryable() || ex.status() == RpcStatus.UNAVAILABLE));
		return Flux.defer(() -> {
			AtomicLong cursor = new AtomicLong(start); // one for each subscriber
			return Flux.defer(() -> this.events.after(cursor.get()))
				.doOnNext((event) -> cursor.set(event.position()))
				.retryWhen(retry);
		});
	}
	// end::follow[]

}
