package io.rpcnet.internal.gossip;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import reactor.core.scheduler.Schedulers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Rounds}.
 */
class RoundsTests {

	private final List<String> done = new ArrayList<>();

	private final Rounds rounds = new Rounds(Schedulers.immediate());

	@Test
	void taskRunsOnceInItsRound() {
		this.rounds.after(2, () -> this.done.add("task"));
		this.rounds.next();
		assertThat(this.done).isEmpty();
		this.rounds.next();
		this.rounds.next();
		assertThat(this.done).containsExactly("task");
	}

	@Test
	void cancelledTaskDoesNotRun() {
		this.rounds.after(1, () -> this.done.add("kept"));
		this.rounds.after(1, () -> this.done.add("cancelled")).dispose();
		this.rounds.next();
		assertThat(this.done).containsExactly("kept");
	}

	@Test
	void lateResponsesDoubleTheMultiplierUpToALimitAndOtherRoundsLowerIt() {
		List<Long> multipliers = new ArrayList<>();
		for (int round = 0; round < 12; round++) {
			if (round < 4) {
				this.rounds.recordLateResponse();
			}
			this.rounds.next();
			multipliers.add(this.rounds.stretch(1));
		}
		assertThat(multipliers).containsExactly(2L, 4L, 8L, 8L, 7L, 6L, 5L, 4L, 3L, 2L, 1L, 1L);
	}

	@Test
	void noRoundEndsWhileThisNodeReadsNothing() {
		ScheduledExecutorService reader = Executors.newSingleThreadScheduledExecutor();
		Rounds counted = new Rounds(Schedulers.fromExecutorService(reader));
		CountDownLatch busy = new CountDownLatch(1);
		counted.start();
		Awaitility.await().until(() -> counted.current() > 0);
		reader.execute(() -> awaitQuietly(busy));
		long before = counted.current();
		// Long enough for several rounds
		Awaitility.await().during(Duration.ofMillis(1200)).until(() -> counted.current() <= before + 1);
		busy.countDown();
		Awaitility.await().until(() -> counted.current() > before + 1);
		reader.shutdown();
	}

	private static void awaitQuietly(CountDownLatch latch) {
		try {
			latch.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
