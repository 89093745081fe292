package io.rpcnet.internal.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link FixedDelayScheduler}.
 */
class FixedDelaySchedulerTests {

	private final Plan plan = new Plan();

	private final FixedDelayScheduler scheduler = new FixedDelayScheduler(this.plan, this.plan::schedule,
			this.plan::schedule);

	private final List<Integer> plannedBefore = new ArrayList<>();

	@Test
	void repeatedTaskIsPlannedAgainOnlyAfterItHasRun() {
		repeat(() -> this.plannedBefore.add(this.plan.delays.size()));
		this.plan.runLast();
		this.plan.runLast();
		assertThat(this.plannedBefore).containsExactly(1, 2);
		assertThat(this.plan.delays).containsExactly(50L, 100L, 100L);
	}

	@Test
	void repeatedTaskEndsWhenItIsDisposed() {
		Disposable repeated = repeat(() -> {
		});
		this.plan.runLast();
		repeated.dispose();
		this.plan.runLast();
		assertThat(this.plan.delays).hasSize(2);
	}

	@Test
	void repeatedTaskGoesOnAfterAFailure() {
		repeat(() -> {
			throw new IllegalStateException();
		});
		assertThatIllegalStateException().isThrownBy(this.plan::runLast);
		assertThat(this.plan.delays).hasSize(2);
	}

	private Disposable repeat(Runnable task) {
		return this.scheduler.schedulePeriodically(task, 50, 100, TimeUnit.MILLISECONDS);
	}

	/**
	 * A scheduler that runs nothing by itself.
	 */
	private static final class Plan implements Scheduler {

		private final List<Long> delays = new ArrayList<>();

		private Runnable last;

		private void runLast() {
			this.last.run();
		}

		@Override
		public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
			this.delays.add(delay);
			this.last = task;
			return Disposables.single();
		}

		@Override
		public Disposable schedule(Runnable task) {
			return schedule(task, 0, TimeUnit.MILLISECONDS);
		}

		@Override
		public Worker createWorker() {
			return Schedulers.immediate().createWorker();
		}

	}

}
