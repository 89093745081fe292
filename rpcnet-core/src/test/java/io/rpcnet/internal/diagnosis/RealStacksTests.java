package io.rpcnet.internal.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.stream.Stream;

import com.example.shop.Export;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.interceptor.ConcurrencyThrottleInterceptor;

import io.rpcnet.Timeouts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

/**
 * Tests that the JDK and Spring have the stack frames that {@link Frames} and
 * {@link OtherThreads} look for.
 */
class RealStacksTests {

	private static final StackTraceElement[] STARTUP = {
			new StackTraceElement("com.example.shop.ShopApplication", "main", null, 1) };

	private final Frames frames = new Frames("rpc.server");

	private final OtherThreads others = new OtherThreads(this.frames, STARTUP);

	private final List<Thread> threads = new ArrayList<>();

	private final ExecutorService executor = Executors.newSingleThreadExecutor((task) -> thread("pool", task));

	@AfterEach
	void stopThreads() throws InterruptedException {
		this.executor.shutdownNow();
		this.threads.forEach(Thread::interrupt);
		for (Thread thread : this.threads) {
			thread.join();
		}
	}

	@ParameterizedTest
	@MethodSource("waits")
	void threadInASynchronizerOfTheJdkIsBlocked(ThrowingCallable wait) {
		Thread thread = start(() -> catchThrowable(wait));
		await().atMost(Timeouts.SOON).until(() -> Frames.isBlocked(thread, thread.getStackTrace()));
		assertThat(Frames.isRunning(thread, thread.getStackTrace())).isFalse();
	}

	static Stream<Named<ThrowingCallable>> waits() {
		return Stream.of(Named.of("semaphore", new Semaphore(0)::acquire),
				Named.of("queue", new LinkedBlockingQueue<>()::take),
				Named.of("handoff", new SynchronousQueue<>()::take), Named.of("future", new CompletableFuture<>()::get),
				Named.of("monitor", Thread.currentThread()::join));
	}

	@Test
	void sleepingThreadIsNotBlocked() {
		Thread thread = start(new Export(true));
		assertThat(Frames.isBlocked(thread, thread.getStackTrace())).isFalse();
		assertThat(this.frames.ofWait(thread.getStackTrace())).startsWith("Export.run(");
	}

	@Test
	void adviceOfSpringThatWaitsIsNamed() {
		ProxyFactory proxies = new ProxyFactory(new Export(false));
		proxies.setProxyTargetClass(true);
		proxies.addAdvice(new ConcurrencyThrottleInterceptor(1));
		Runnable limited = (Runnable) proxies.getProxy();
		start(limited);
		assertThat(this.frames.ofWait(start(limited).getStackTrace()))
			.matches("ConcurrencyThrottle\\w+\\.\\w+ from Export\\.run");
	}

	@Test
	void waitingTaskOfAnExecutorIsReportedUnlikeADedicatedThread() {
		start(new Export(false));
		this.executor.execute(new Export(false));
		awaitWaiting();
		assertThat(this.others.report(0)).singleElement()
			.asString()
			.contains("'pool', waiting in CountDownLatch.await from Export.run(");
	}

	@ParameterizedTest
	@CsvSource({ "false, 1", "true, 0" })
	void threadInTheClassOfAHandlerIsReportedUnlessTheHandlerSleeps(boolean sleeps, int reported) {
		this.others.relateTo(start(new Export(sleeps)).getStackTrace());
		assertThat(this.others.report(0)).hasSize(reported);
	}

	private Thread start(Runnable task) {
		Thread thread = thread("dedicated", task);
		thread.start();
		awaitWaiting();
		return thread;
	}

	private Thread thread(String name, Runnable task) {
		Thread thread = new Thread(task, name);
		this.threads.add(thread);
		return thread;
	}

	private void awaitWaiting() {
		await().atMost(Timeouts.SOON)
			.until(() -> this.threads.stream().allMatch((thread) -> thread.getState().name().endsWith("WAITING")));
	}

}
