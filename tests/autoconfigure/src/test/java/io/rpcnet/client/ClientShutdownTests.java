package io.rpcnet.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.hamcrest.Matchers;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.ContextRefreshedEvent;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.internal.net.EventLoops;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Tests for calls that are in progress when the calling application shuts down. */
class ClientShutdownTests {

	private static final int LARGE = 2 * 1024 * 1024;

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership();

	@BeforeAll
	static void start() {
		nodes.join("one", nodes.start(ServerApplication.class), Map.of(), "test.Inbox");
	}

	@Test
	void whatWasJustSentArrives() {
		ConfigurableApplicationContext client = nodes.start(ClientApplication.class);
		client.getBean(Inbox.class).put(new byte[LARGE]).block();
		client.close();
		Awaitility.await().atMost(Duration.ofSeconds(10)).untilAtomic(Service.received, Matchers.is(LARGE));
	}

	@Test
	@Tag("slow")
	void beanThatGetsItsClientLaterMayStillCallWhenItEnds() {
		ConfigurableApplicationContext client = nodes.start(LateClientApplication.class);
		LateCaller caller = client.getBean(LateCaller.class);
		assertThat(caller.inbox.isOpen()).isTrue();
		client.close();
		assertThat(caller.wasOpenAtTheEnd).isTrue();
	}

	@Test
	@Tag("slow")
	void whenStoppedApplicationClosesThenBeansMayStillCall() {
		ConfigurableApplicationContext client = nodes.start(LateClientApplication.class);
		LateCaller caller = client.getBean(LateCaller.class);
		assertThat(caller.inbox.isOpen()).isTrue();
		client.stop();
		client.close();
		assertThat(caller.wasOpenAtTheEnd).isTrue();
	}

	@Test
	@Tag("slow")
	void whenApplicationFailsToStartThenBeansMayStillCall() {
		AtomicReference<LateCaller> caller = new AtomicReference<>();
		ApplicationListener<ContextRefreshedEvent> failing = new ApplicationListener<>() {

			@Override
			public void onApplicationEvent(ContextRefreshedEvent event) {
				caller.set(event.getApplicationContext().getBean(LateCaller.class));
				throw new IllegalStateException("Open: " + caller.get().inbox.isOpen());
			}

		};
		assertThatIllegalStateException()
			.isThrownBy(() -> nodes.start(LateClientApplication.class, (builder) -> builder.listeners(failing)));
		assertThat(caller.get().wasOpenAtTheEnd).isTrue();
	}

	@Test
	void shutdownWaitsForCallsAndTheirStages() {
		ConfigurableApplicationContext client = nodes.start(ClientApplication.class, "--rpcnet.client.timeout=1h",
				"--rpcnet.lifecycle.drain-timeout=1h");
		Inbox inbox = client.getBean(Inbox.class);
		CompletableFuture<Boolean> chained = inbox.fetch("first")
			.thenComposeAsync((first) -> inbox.fetch("second"))
			.thenApply((second) -> client.isActive());
		Thread closing = new Thread(client::close);
		closing.start();
		for (String letter : List.of("first", "second")) {
			Awaitility.await()
				.atMost(SOON)
				.until(() -> Service.letters.containsKey(letter) && isAwaitingCalls(closing));
			Service.letters.get(letter).complete(letter);
		}
		assertThat(chained).succeedsWithin(SOON).isEqualTo(true);
		Awaitility.await().atMost(SOON).until(() -> !closing.isAlive());
	}

	private static boolean isAwaitingCalls(Thread thread) {
		return Stream.of(thread.getStackTrace()).anyMatch((frame) -> frame.getMethodName().equals("awaitCalls"));
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void callThatOutlastsTheDrainTimeoutIsLoggedAndCutOff(CapturedOutput output) {
		ConfigurableApplicationContext client = nodes.start(ClientApplication.class, "--rpcnet.client.timeout=1h",
				"--rpcnet.lifecycle.drain-timeout=10ms");
		CompletableFuture<String> call = client.getBean(Inbox.class).fetch("late");
		Awaitility.await().atMost(SOON).until(() -> Service.letters.containsKey("late"));
		client.close();
		Service.letters.get("late").complete("late");
		assertThat(call).failsWithin(SOON).withThrowableThat().withCauseInstanceOf(RpcException.class);
		assertThat(output).contains("'rpcnet.lifecycle.drain-timeout': {test.Inbox.fetch=1}");
	}

	@Test
	void streamThatRetriesForeverLetsTheEventLoopsEnd() {
		ConfigurableApplicationContext client = nodes.start(ClientApplication.class);
		EventLoops loops = client.getBean(EventLoops.class);
		AtomicInteger failures = new AtomicInteger();
		AtomicBoolean open = new AtomicBoolean();
		Disposable subscription = client.getBean(Inbox.class)
			.watch()
			.doOnError((failure) -> failures.incrementAndGet())
			.retry()
			.subscribe(open::set);
		try {
			Awaitility.await().untilTrue(open);
			client.close();
			Awaitility.await().until(() -> loops.group().isTerminated() && failures.get() > 3);
		}
		finally {
			subscription.dispose();
		}
	}

	@Test
	void callThatWaitsForANodeFailsWhenTheApplicationCloses() {
		ConfigurableApplicationContext client = nodes.start(ClientApplication.class, "--rpcnet.client.timeout=1h",
				"--rpcnet.client.wait-for-worker=1h", "--rpcnet.client.contracts.[test.Inbox].tags.zone=none");
		StepVerifier.create(client.getBean(Inbox.class).watch().retry(3))
			.then(client::close)
			.expectErrorMessage("No node for 'test.Inbox': this application is shutting down.")
			.verify(SOON);
	}

	@RpcContract(name = "test.Inbox")
	interface Inbox {

		@RpcMethod(oneway = true)
		Mono<Void> put(byte[] data);

		boolean isOpen();

		CompletableFuture<String> fetch(String letter);

		Flux<Boolean> watch();

	}

	@RpcService
	static class Service implements Inbox {

		private static final AtomicInteger received = new AtomicInteger();

		private static final Map<String, CompletableFuture<String>> letters = new ConcurrentHashMap<>();

		@Override
		public CompletableFuture<String> fetch(String letter) {
			return letters.computeIfAbsent(letter, (key) -> new CompletableFuture<>());
		}

		@Override
		public Mono<Void> put(byte[] data) {
			return Mono.fromRunnable(() -> received.addAndGet(data.length));
		}

		@Override
		public Flux<Boolean> watch() {
			return Flux.just(true).concatWith(Mono.never());
		}

		@Override
		public boolean isOpen() {
			return true;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Service.class)
	static class ServerApplication {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Inbox.class)
	static class ClientApplication {

	}

	static class LateCaller implements DisposableBean {

		private final Inbox inbox;

		private boolean wasOpenAtTheEnd;

		LateCaller(@Lazy Inbox inbox) {
			this.inbox = inbox;
		}

		@Override
		public void destroy() {
			this.wasOpenAtTheEnd = this.inbox.isOpen();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@Import({ LateCaller.class, ClientApplication.class })
	static class LateClientApplication {

	}

}
