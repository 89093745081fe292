package io.rpcnet.internal.server;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for the threads of {@link HandlerPool}.
 */
class HandlerPoolTests {

	private static final int THREADS = 4;

	private final List<Thread> threads = new CopyOnWriteArrayList<>();

	private final CountDownLatch release = new CountDownLatch(1);

	private HandlerPool pool;

	@AfterEach
	void dispose() {
		this.release.countDown();
		this.pool.dispose();
		Awaitility.await().atMost(SOON).until(() -> this.threads.stream().noneMatch(Thread::isAlive));
	}

	// With the short time, threads exit while they are being woken
	@ParameterizedTest
	@ValueSource(strings = { "PT0.00001S", "PT1H" })
	void everyTaskRunsOnceAndNoInterruptReachesAnotherTask(Duration idleTime) {
		start(idleTime);
		AtomicInteger undisturbed = new AtomicInteger();
		AtomicInteger running = new AtomicInteger();
		AtomicInteger most = new AtomicInteger();
		IntStream.range(0, 20_000).parallel().forEach((i) -> {
			Disposable cancelled = this.pool.schedule(Thread::yield);
			this.pool.schedule(() -> {
				most.accumulateAndGet(running.incrementAndGet(), Math::max);
				Thread.yield();
				running.decrementAndGet();
				undisturbed.addAndGet(Thread.currentThread().isInterrupted() ? 0 : 1);
			});
			cancelled.dispose();
		});
		Awaitility.await().atMost(SOON).untilAsserted(() -> assertThat(undisturbed).hasValue(20_000));
		assertThat(most).hasValueBetween(1, THREADS);
	}

	@Test
	void idleThreadsExitAndAreReplaced() {
		start(Duration.ofMillis(1));
		for (int i = 0; i < 2; i++) {
			assertThat(Mono.fromCallable(() -> "done").subscribeOn(this.pool).block(SOON)).isEqualTo("done");
			CompletableFuture<Thread> ran = new CompletableFuture<>();
			this.pool.schedule(() -> ran.complete(Thread.currentThread()));
			Awaitility.await().atMost(SOON).until(() -> ran.isDone() && !ran.join().isAlive());
		}
	}

	@Test
	void taskThatThrowsDoesNotCostAThread() {
		start(Duration.ofHours(1));
		IntStream.range(0, 2 * THREADS).forEach((i) -> this.pool.schedule(() -> {
			throw new LinkageError("expected");
		}));
		fill(new AtomicInteger());
	}

	@Test
	void disposingInterruptsNoTaskAndStartsNoWaitingOne() {
		start(Duration.ofHours(1));
		AtomicInteger finished = new AtomicInteger();
		fill(finished);
		this.pool.schedule(finished::incrementAndGet);
		this.pool.dispose();
		assertThatExceptionOfType(RejectedExecutionException.class).isThrownBy(() -> this.pool.schedule(Thread::yield));
		dispose();
		assertThat(finished).hasValue(THREADS);
	}

	private void fill(AtomicInteger finished) {
		AtomicInteger begun = new AtomicInteger();
		IntStream.range(0, THREADS).forEach((i) -> this.pool.schedule(() -> {
			begun.incrementAndGet();
			assertThatNoException().isThrownBy(this.release::await);
			finished.incrementAndGet();
		}));
		Awaitility.await().atMost(SOON).untilAsserted(() -> assertThat(begun).hasValue(THREADS));
	}

	private void start(Duration idleTime) {
		this.pool = new HandlerPool(new HandlerQueue(THREADS, 0, 100_000, 2), (task) -> {
			Thread thread = new Thread(task);
			this.threads.removeIf((known) -> known.getState() == Thread.State.TERMINATED);
			this.threads.add(thread);
			return thread;
		}, idleTime, Schedulers.newBoundedElastic(1, 1, "general"));
	}

}
