package io.rpcnet.internal.credentials;

import java.time.Duration;
import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.wire.BearerToken;

import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link CachedToken}.
 */
class CachedTokenTests {

	@Test
	void whenTheIssuerExtendsATokenThenItsNewEndCounts() {
		Instant extended = Instant.now().plus(Duration.ofHours(1));
		Queue<Instant> ends = new ConcurrentLinkedQueue<>();
		ends.add(Instant.now().plusSeconds(1));
		try (CachedToken token = new CachedToken("a test", () -> Mono.fromSupplier(() -> {
			Instant end = ends.poll();
			return new TokenText(BearerToken.of("opaque"), (end != null) ? end : extended);
		}), null)) {
			await().atMost(Duration.ofMinutes(1)).until(() -> extended.equals(token.current().block().end()));
		}
	}

	@Test
	void whenResumedThenTokenIsRenewed() {
		AtomicInteger issued = new AtomicInteger();
		try (CachedToken token = new CachedToken("a test",
				() -> Mono.just(new TokenText(BearerToken.of("token" + issued.incrementAndGet()), null)),
				Duration.ofDays(1))) {
			token.get().block();
			token.suspend();
			token.resume();
			await().until(() -> BearerToken.of("token2").equals(token.now()));
		}
	}

}
