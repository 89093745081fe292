package io.rpcnet.internal.call;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Scheduler;
import reactor.test.publisher.TestPublisher;
import reactor.test.util.RaceTestUtils;

import io.rpcnet.internal.wire.OwnedPayload;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DeadlineFlux}.
 */
class DeadlineFluxTests {

	private static final Duration LIMIT = Duration.ofSeconds(10);

	private Duration extension = Duration.ZERO;

	private final ManualTimer timer = new ManualTimer();

	private final TestPublisher<Payload> source = lateSource();

	private final List<String> signals = new CopyOnWriteArrayList<>();

	@Test
	void whenFirstItemIsLateThenStreamIsCancelledAndFails() {
		subscribe(this.source);
		assertThat(this.timer.delay).isEqualTo(LIMIT);
		this.timer.task.run();
		this.source.assertWasCancelled();
		assertThat(this.signals).containsExactly("TimeoutException");
	}

	@Test
	void signalsAfterTheTimeoutAreDropped() {
		subscribe(this.source);
		this.timer.task.run();
		Payload late = item();
		this.source.next(late).error(new IllegalStateException()).complete();
		assertThat(this.signals).containsExactly("TimeoutException");
		assertThat(late.refCnt()).isZero();
	}

	@Test
	void laterItemsHaveNoLimit() {
		subscribe(this.source);
		this.source.next(item());
		assertTimerIsStopped();
		this.source.next(item()).complete();
		assertThat(this.signals).containsExactly("item", "item", "completed");
	}

	@Test
	void limitOfTheWholeStreamOutlastsItsItemsAndMayBeExtended() {
		subscribe(this.source, false);
		this.source.next(item());
		this.extension = LIMIT.multipliedBy(2);
		this.timer.task.run();
		assertThat(this.timer.delay).isEqualTo(this.extension);
		this.extension = Duration.ZERO;
		this.timer.task.run();
		assertThat(this.signals).containsExactly("item", "TimeoutException");
	}

	@Test
	void whenLimitIsLiftedThenStreamContinues() {
		subscribe(this.source, false);
		this.extension = null;
		this.timer.task.run();
		this.source.next(item()).complete();
		assertThat(this.signals).containsExactly("item", "completed");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void completionStopsTheTimer(boolean untilFirstItem) {
		subscribe(this.source, untilFirstItem);
		this.source.complete();
		assertTimerIsStopped();
		assertThat(this.signals).containsExactly("completed");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void errorStopsTheTimer(boolean untilFirstItem) {
		subscribe(this.source, untilFirstItem);
		this.source.error(new IllegalStateException());
		assertTimerIsStopped();
		assertThat(this.signals).containsExactly("IllegalStateException");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void cancellationStopsTheTimer(boolean untilFirstItem) {
		subscribe(this.source, untilFirstItem).dispose();
		assertTimerIsStopped();
		this.source.assertWasCancelled();
		assertThat(this.signals).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void whenTimerCannotStartThenStreamFails(boolean untilFirstItem) {
		this.timer.rejecting = true;
		subscribe(this.source, untilFirstItem);
		this.source.assertWasCancelled();
		assertThat(this.signals).containsExactly("RejectedExecutionException");
	}

	@Test
	void whenItemAndTimeoutRaceThenOnlyOneIsSignalled() {
		for (int i = 0; i < 200; i++) {
			this.signals.clear();
			TestPublisher<Payload> racing = lateSource();
			subscribe(racing);
			Payload item = item();
			RaceTestUtils.race(() -> racing.next(item), this.timer.task);
			assertThat(this.signals).containsExactly(racing.wasCancelled() ? "TimeoutException" : "item");
			assertThat(item.refCnt()).isZero();
		}
	}

	private void assertTimerIsStopped() {
		assertThat(this.timer.handle.isDisposed()).isTrue();
		// The task may already have been about to run
		this.timer.task.run();
	}

	private Disposable subscribe(TestPublisher<Payload> publisher) {
		return subscribe(publisher, true);
	}

	private Disposable subscribe(TestPublisher<Payload> publisher, boolean untilFirstItem) {
		return new DeadlineFlux<>(publisher.flux(), untilFirstItem, LIMIT, () -> this.extension, TimeoutException::new,
				this.timer)
			.subscribe((item) -> {
				item.release();
				this.signals.add("item");
			}, (failure) -> this.signals.add(failure.getClass().getSimpleName()), () -> this.signals.add("completed"));
	}

	private static TestPublisher<Payload> lateSource() {
		return TestPublisher.createNoncompliant(TestPublisher.Violation.DEFER_CANCELLATION,
				TestPublisher.Violation.CLEANUP_ON_TERMINATE);
	}

	private static Payload item() {
		return OwnedPayload.of(Unpooled.copyInt(1));
	}

	/** Keeps the last task, for the test to run. */
	private static final class ManualTimer implements Scheduler {

		private Runnable task;

		private Duration delay;

		private Disposable handle;

		private boolean rejecting;

		@Override
		public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
			if (this.rejecting) {
				throw new RejectedExecutionException();
			}
			this.task = task;
			this.delay = Duration.ofNanos(unit.toNanos(delay));
			this.handle = Disposables.single();
			return this.handle;
		}

		@Override
		public Disposable schedule(Runnable task) {
			throw new UnsupportedOperationException();
		}

		@Override
		public Scheduler.Worker createWorker() {
			throw new UnsupportedOperationException();
		}

	}

}
