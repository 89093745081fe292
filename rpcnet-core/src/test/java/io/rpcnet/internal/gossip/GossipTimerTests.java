package io.rpcnet.internal.gossip;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import reactor.test.scheduler.VirtualTimeScheduler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link GossipTimer}.
 */
class GossipTimerTests {

	private final VirtualTimeScheduler engine = VirtualTimeScheduler.create();

	private final GossipTimer timer = new GossipTimer(this.engine);

	private final AtomicInteger periods = new AtomicInteger();

	@Test
	void periodsRunOnlyForSomeTimeAfterEachGossip() {
		new FixedDelayScheduler(this.engine, this.engine::schedule, this.timer)
			.schedulePeriodically(this.periods::incrementAndGet, 100, 100, TimeUnit.MILLISECONDS);
		assertThat(periodsInAMinute()).isZero();
		for (int gossip = 0; gossip < 2; gossip++) {
			this.timer.wake();
			this.timer.wake();
			assertThat(periodsInAMinute()).isEqualTo(GossipTimer.PERIODS + 1);
		}
	}

	private int periodsInAMinute() {
		this.engine.advanceTimeBy(Duration.ofMinutes(1));
		return this.periods.getAndSet(0);
	}

}
