package io.rpcnet.internal.gossip;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link GossipRateLimiter}.
 */
class GossipRateLimiterTests {

	private final AtomicInteger paused = new AtomicInteger();

	private long now;

	private final GossipRateLimiter limiter = new GossipRateLimiter(this.paused, () -> this.now);

	@Test
	void connectionBelowTheLimitIsNeverPaused() {
		for (int number = 0; number < 1000; number++) {
			assertThat(this.limiter.consume(200, 0)).isTrue();
			assertThat(this.limiter.pause()).isNull();
			pass(Duration.ofMillis(5));
		}
	}

	@Test
	void connectionAboveTheLimitIsPaused() {
		hear(41, 200);
		assertThat(this.limiter.pause()).isNull();
		hear(1, 10 * 1024);
		assertThat(this.limiter.pause()).isEqualTo(1 + 40);
		pass(Duration.ofMillis(41));
		assertThat(this.limiter.pause()).isNull();
	}

	@Test
	void silentConnectionMaySendABurst() {
		pass(Duration.ofMinutes(1));
		assertThat(this.limiter.pause()).isNull();
		hear(490, 20);
		assertThat(this.limiter.pause()).isNull();
		hear(20, 20);
		assertThat(this.limiter.pause()).isNotNull();
	}

	@Test
	void longResponseCountsAsManyMessages() {
		assertThat(this.limiter.consume(100, 10_000)).isFalse();
	}

	@Test
	void pausedConnectionsShareTheRate() {
		hear(100, 0);
		GossipRateLimiter other = new GossipRateLimiter(this.paused, () -> this.now);
		for (int number = 0; number < 100; number++) {
			other.consume(0, 0);
		}
		assertThat(this.limiter.pause()).isEqualTo(1 + 200);
		assertThat(other.pause()).isEqualTo(1 + 400);
		other.resume();
		other.resume();
		assertThat(this.limiter.pause()).isEqualTo(1 + 200);
	}

	private void hear(int messages, int length) {
		for (int number = 0; number < messages; number++) {
			this.limiter.consume(length, 0);
		}
	}

	private void pass(Duration time) {
		this.now += time.toNanos();
	}

}
