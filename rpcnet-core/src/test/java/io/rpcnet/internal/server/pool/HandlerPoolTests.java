package io.rpcnet.internal.server.pool;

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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.internal.net.EventLoops;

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

	@Test
	void tasksOfOneReadStartAtItsEnd() throws Exception {
		start(Duration.ofHours(1));
		AtomicInteger finished = new AtomicInteger();
		duringRead(() -> {
			IntStream.range(0, 10).forEach((i) -> this.pool.schedule(finished::incrementAndGet));
			assertThat(this.threads).isEmpty();
		});
		Awaitility.await().atMost(SOON).untilAsserted(() -> assertThat(finished).hasValue(10));
	}

	@Test
	void readDoesNotDelayTasksOfOtherThreads() throws Exception {
		start(Duration.ofHours(1));
		// The read of this event loop never ends
		try (EventLoops loops = new EventLoops("test-read", 1)) {
			loops.group().submit(() -> {
				EventLoops.beginRead();
				this.pool.schedule(Thread::yield);
			}).get();
			fill(new AtomicInteger());
		}
	}

	@ParameterizedTest
	@CsvSource({ "100000, 100", "10, 1" })
	void tasksStartDuringTheReadIfTheyAreManyOrTheQueueIsSmall(int capacity, int tasks) throws Exception {
		start(Duration.ofHours(1), capacity);
		duringRead(() -> {
			IntStream.range(0, tasks).forEach((i) -> this.pool.schedule(Thread::yield));
			assertThat(this.threads).isNotEmpty();
		});
	}

	private static void duringRead(Runnable read) throws Exception {
		try (EventLoops loops = new EventLoops("test-read", 1)) {
			loops.group().submit(() -> {
				EventLoops.beginRead();
				read.run();
				EventLoops.endRead();
			}).get();
		}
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
		start(idleTime, 100_000);
	}

	private void start(Duration idleTime, int capacity) {
		this.pool = new HandlerPool(new HandlerQueue(THREADS, 0, 0, capacity, 2), (task) -> {
			Thread thread = new Thread(task);
			this.threads.removeIf((known) -> known.getState() == Thread.State.TERMINATED);
			this.threads.add(thread);
			return thread;
		}, idleTime, Schedulers.newBoundedElastic(1, 1, "general"));
	}

}
