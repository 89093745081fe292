package io.rpcnet.internal.balancer.discovery;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link PeriodicLookup}.
 */
class PeriodicLookupTests {

	private static final Duration PAUSE = Duration.ofMillis(50);

	private final AtomicInteger lookups = new AtomicInteger();

	@Test
	void periodicAndRequestedLookupsShareOneRateLimit() {
		long began = System.nanoTime();
		try (Eager membership = new Eager()) {
			membership.begin(Duration.ofMillis(10), PAUSE);
			await().atMost(SOON).until(() -> this.lookups.get() > 10);
		}
		assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(PAUSE.multipliedBy(10));
	}

	private final class Eager extends PeriodicLookup {

		@Override
		protected void refresh() {
			PeriodicLookupTests.this.lookups.incrementAndGet();
			refreshSoon();
		}

	}

}
