package io.rpcnet.internal.server.limit;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.test.scheduler.VirtualTimeScheduler;

import io.rpcnet.internal.server.limit.OneWayBacklog.Turn;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link OneWayBacklog} in virtual time, with the default drain timeout.
 */
class OneWayBacklogTests {

	private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(20);

	private final VirtualTimeScheduler time = VirtualTimeScheduler.create();

	private final OneWayBacklog backlog = new OneWayBacklog(() -> this.time, () -> this.time.now(TimeUnit.NANOSECONDS));

	private final InFlightCalls node = new InFlightCalls();

	private int started;

	private long longestWait;

	private long longestHandler;

	private long queueEnd;

	OneWayBacklogTests() {
		this.node.setDrainTimeout(DRAIN_TIMEOUT);
	}

	private long now() {
		return this.time.now(TimeUnit.MILLISECONDS);
	}

	/** Make a call whose handler takes the given milliseconds. */
	private Turn call(LongSupplier duration) {
		long arrival = now();
		Turn turn = this.backlog.enter(this.node);
		Runnable handler = () -> {
			if (turn.isTooLate()) {
				this.time.schedule(() -> turn.end(false));
				return;
			}
			long millis = duration.getAsLong();
			this.started++;
			this.longestWait = Math.max(this.longestWait, now() - arrival);
			this.longestHandler = Math.max(this.longestHandler, millis);
			this.time.schedule(() -> turn.end(true), millis, TimeUnit.MILLISECONDS);
		};
		if (turn.hasBegun()) {
			handler.run();
		}
		else {
			turn.await(handler);
		}
		return turn;
	}

	private void burst(int calls, LongSupplier duration) {
		for (int i = 0; i < calls; i++) {
			call(duration);
		}
	}

	private LongSupplier oneAtATime(long millis) {
		return () -> {
			this.queueEnd = Math.max(this.queueEnd, now()) + millis;
			return this.queueEnd - now();
		};
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 5, 20, 100, 250 })
	void handlersThatQueueInTheApplicationFinishInHalfOfADrain(long millis) {
		burst(10_000, oneAtATime(millis));
		this.time.advanceTimeBy(Duration.ofMillis(10_000 * millis));
		assertThat(this.started).isEqualTo(10_000);
		assertThat(this.longestHandler).isLessThan(DRAIN_TIMEOUT.dividedBy(2).toMillis());
	}

	@ParameterizedTest
	@ValueSource(longs = { 5, 100, 300, 500, 700, 900 })
	void drainFinishesAllHandlersThatHaveStarted(long millis) {
		for (int seconds : new int[] { 1, 6, 30 }) {
			OneWayBacklogTests run = new OneWayBacklogTests();
			run.burst(10_000, run.oneAtATime(millis));
			run.time.advanceTimeBy(Duration.ofSeconds(seconds));
			run.node.rejectNew();
			run.time.advanceTimeBy(DRAIN_TIMEOUT.dividedBy(2));
			run.node.rejectBacklog();
			run.time.advanceTimeBy(DRAIN_TIMEOUT.dividedBy(2));
			assertThat(run.queueEnd).as("drain after %d s", seconds).isLessThan(run.now());
		}
	}

	@Test
	void quickHandlersDoNotRaiseTheLimitForALaterBurst() {
		for (int i = 0; i < 10_000; i++) {
			call(() -> 1);
			this.time.advanceTimeBy(Duration.ofMillis(1));
		}
		burst(10_000, oneAtATime(20));
		this.time.advanceTimeBy(Duration.ofMinutes(5));
		assertThat(this.longestHandler).isLessThan(DRAIN_TIMEOUT.dividedBy(2).toMillis());
	}

	@ParameterizedTest
	@ValueSource(longs = { 10, 1000, 5000, 60_000, 3_600_000 })
	void handlersThatDoNotQueueKeepUpWithTheirCallers(long mean) {
		Random random = new Random(mean);
		for (int i = 0; i < 30_000; i++) {
			call(() -> random.nextLong(2 * mean));
			this.time.advanceTimeBy(Duration.ofMillis(10));
		}
		assertThat(this.started).isEqualTo(30_000);
		assertThat(this.longestWait).isLessThan(10_000);
	}

	@Test
	void callThatEndsWhileItWaitsNeverStarts() {
		burst(OneWayBacklog.FIRST_LIMIT, () -> 100);
		call(() -> 100).end(false);
		call(() -> 100);
		this.time.advanceTimeBy(Duration.ofMinutes(1));
		assertThat(this.started).isEqualTo(OneWayBacklog.FIRST_LIMIT + 1);
	}

}
