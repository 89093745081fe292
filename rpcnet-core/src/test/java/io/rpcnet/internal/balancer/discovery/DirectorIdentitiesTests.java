package io.rpcnet.internal.balancer.discovery;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.util.DefaultPayload;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

import io.rpcnet.Timeouts;

/**
 * Tests for {@link DirectorIdentities}.
 */
class DirectorIdentitiesTests {

	@Test
	void whenAnOlderDirectorIsUnresponsiveAtFirstThenItIsAskedAgain() {
		AtomicInteger requests = new AtomicInteger();
		RSocket director = new RSocket() {

			@Override
			public Mono<Payload> requestResponse(Payload request) {
				request.release();
				return (requests.incrementAndGet() < 3) ? Mono.never()
						: Mono.just(DefaultPayload.create("{\"uptimeSeconds\":12}"));
			}

		};
		StepVerifier.withVirtualTime(() -> new DirectorIdentities().of(director))
			.thenAwait(Duration.ofMinutes(1))
			.expectNextCount(1)
			.thenCancel()
			.verify(Timeouts.SOON);
	}

}
