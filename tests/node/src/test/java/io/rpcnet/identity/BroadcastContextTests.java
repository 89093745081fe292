package io.rpcnet.identity;

import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcBroadcast;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.client.RpcClientInterceptor;
import io.rpcnet.identity.CallLocalTests.CurrentUser;
import io.rpcnet.identity.Tokens.Kind;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests that an {@link RpcBroadcast} keeps its caller's context while it waits for a
 * node.
 */
class BroadcastContextTests {

	private static final Map<String, Function<Users, Publisher<String>>> STYLES = Map.of("mono",
			(users) -> users.mono(null), "stream", (users) -> users.stream(null), "future",
			(users) -> Mono.fromFuture(users.future(null)), "blocking",
			(users) -> Mono.fromCallable(() -> users.blocking(null)));

	@RegisterExtension
	private static final NodesExtension workers = NodesExtension.withFixedMembership()
		.properties("rpcnet.security.default-rule=permit");

	private static ConfigurableApplicationContext worker;

	@RegisterExtension
	private final NodesExtension callers = NodesExtension.withFixedMembership()
		.properties("rpcnet.server.ssl.enabled=true", "rpcnet.client.wait-for-worker=1m",
				"rpcnet.client.token.relay=true");

	private ConfigurableApplicationContext caller;

	@BeforeAll
	static void startWorker() {
		worker = workers.start(Worker.class, workers.certificate("127.0.0.1"), "--rpcnet.server.ssl.enabled=true");
	}

	@AfterEach
	void disablePropagation() {
		Hooks.disableAutomaticContextPropagation();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void eachUserKeepsTokenAndValuesInEveryStyle(boolean auto) {
		start(auto);
		List<CompletableFuture<String>> ada = as("ada", () -> broadcastInEveryStyle(auto));
		List<CompletableFuture<String>> bob = as("bob", () -> broadcastInEveryStyle(auto));
		List<CompletableFuture<String>> nobody = broadcastInEveryStyle(auto);
		joinWorker();
		ada.forEach((result) -> assertThat(result).succeedsWithin(SOON).isEqualTo("token=ada value=ada"));
		bob.forEach((result) -> assertThat(result).succeedsWithin(SOON).isEqualTo("token=bob value=bob"));
		nobody.forEach((result) -> assertThat(result).succeedsWithin(SOON).isEqualTo("token=null value=null"));
	}

	private List<CompletableFuture<String>> broadcastInEveryStyle(boolean capture) {
		return STYLES.keySet()
			.stream()
			.map((style) -> (capture ? broadcast(style).contextCapture() : broadcast(style)).toFuture())
			.toList();
	}

	@Test
	void explicitRelayAcceptsOnlyANamedCaller() {
		start(false, "--rpcnet.client.token.relay-from=explicit");
		RpcContext ada = as("ada", RpcContext::capture);
		CompletableFuture<String> named = as("bob", () -> broadcast("mono").contextWrite(ada::putInto).toFuture());
		CompletableFuture<String> unnamed = as("bob", () -> broadcast("mono").toFuture());
		joinWorker();
		assertThat(named).succeedsWithin(SOON).isEqualTo("token=ada value=ada");
		assertThat(unnamed).succeedsWithin(SOON).asString().contains("only the thread has a token");
	}

	@Test
	void sharedResultIsEmittedWithoutTheContextOfItsFirstSubscriber() {
		start(false);
		Mono<String> shared = broadcast("blocking").cache();
		as("ada", shared::toFuture);
		CompletableFuture<String> next = shared.then(this.caller.getBean(Users.class).mono(null)).toFuture();
		joinWorker();
		assertThat(shared.block(SOON)).isEqualTo("token=ada value=ada");
		assertThat(next).failsWithin(SOON).withThrowableThat().withMessageContaining("has lost its caller");
	}

	@ParameterizedTest
	@CsvSource({ "future,ada", "mono,changed", "mono," })
	void handlerSendsItsCurrentValueAndKeepsItsMdc(String style, String value) {
		start(false);
		this.callers.join("front", this.caller, Map.of(), "broadcast.Front");
		Front front = this.caller.getBean(RpcClientFactory.class).create(Front.class);
		CompletableFuture<String> waiting = as("ada", () -> front.broadcast(style, value).toFuture());
		await().atMost(SOON).until(this.caller.getBean(FrontService.class).subscribed::tryAcquire);
		joinWorker();
		assertThat(waiting).succeedsWithin(SOON).isEqualTo("token=ada value=%s mdc=true".formatted(value));
		assertThat(as("ada", () -> front.broadcast(style, value).block(SOON))).as("without waiting")
			.startsWith("token=ada value=" + value);
	}

	@Test
	@SuppressWarnings("try")
	void waitEndsAtTheDeadlineOfTheContext() {
		start(false, "--rpcnet.client.wait-for-worker=1h");
		RpcContext hurried = RpcContext.builder().deadlineAfter(Duration.ofMillis(50)).build();
		assertExpires(broadcast("mono").contextWrite(hurried::putInto));
		try (RpcContext.Scope scope = hurried.makeCurrent()) {
			assertExpires(broadcast("mono"));
		}
	}

	private static void assertExpires(Mono<String> result) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> result.block(SOON))
			.withMessageContaining("No node for 'broadcast.Users'")
			.satisfies((failure) -> assertThat(failure.status()).isEqualTo(RpcStatus.DEADLINE_EXCEEDED));
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void interceptorsOnAnotherThreadAreReportedOnce(CapturedOutput output) {
		start(false, "--intercepted=true");
		List<CompletableFuture<String>> ada = as("ada", () -> broadcastInEveryStyle(false));
		joinWorker();
		ada.forEach((result) -> assertThat(result).succeedsWithin(SOON).isEqualTo("token=ada value=ada"));
		assertThat(output).containsOnlyOnce("its client interceptors run on another thread");
	}

	@Test
	void whenSubscriberBlocksThenInterceptorsRunOnItsThreadAfterAWait() {
		start(false, "--intercepted=true");
		Mono<String> broadcast = broadcast("mono");
		FutureTask<String> result = new FutureTask<>(() -> as("ada", broadcast::block));
		Thread subscriber = new Thread(result);
		subscriber.start();
		await().until(() -> subscriber.getState() == Thread.State.WAITING);
		joinWorker();
		assertThat(result).succeedsWithin(SOON).isEqualTo("token=ada value=ada");
		assertThat(this.caller.getBean(Caller.class).intercepting).isSameAs(subscriber);
	}

	private void start(boolean auto, String... arguments) {
		this.caller = this.callers.start(Caller.class, workers.certificate("127.0.0.1"), arguments);
		if (auto) {
			Hooks.enableAutomaticContextPropagation();
		}
	}

	private void joinWorker() {
		this.callers.join("worker", worker, Map.of(), "broadcast.Users");
	}

	private <T> T as(String user, Supplier<T> task) {
		CurrentUser current = this.caller.getBean(CurrentUser.class);
		current.set(user);
		try {
			return Tokens.as(Tokens.of(user, Kind.PLAIN), task);
		}
		finally {
			current.set(null);
		}
	}

	private Mono<String> broadcast(String style) {
		return result(this.caller.getBean(RpcBroadcast.class), style);
	}

	private static Mono<String> result(RpcBroadcast broadcast, String style) {
		return broadcast.call(Users.class, STYLES.get(style))
			.map((answer) -> (answer.failure() != null) ? answer.failure() + ": " + answer.failure().getCause()
					: answer.value())
			.single();
	}

	@RpcContract(name = "broadcast.Users")
	interface Users {

		String blocking(Principal user);

		CompletableFuture<String> future(Principal user);

		Mono<String> mono(Principal user);

		Flux<String> stream(Principal user);

	}

	@RpcContract(name = "broadcast.Front")
	interface Front {

		Mono<String> broadcast(String style, String value);

	}

	@RpcService
	static class UsersService implements Users {

		@Autowired
		private CurrentUser current;

		@Override
		public String blocking(Principal user) {
			return "token=%s value=%s".formatted((user != null) ? user.getName() : null, this.current.get());
		}

		@Override
		public CompletableFuture<String> future(Principal user) {
			return mono(user).toFuture();
		}

		@Override
		public Mono<String> mono(Principal user) {
			return Mono.just(blocking(user));
		}

		@Override
		public Flux<String> stream(Principal user) {
			return mono(user).flux();
		}

	}

	@RpcService
	static class FrontService implements Front {

		private final Semaphore subscribed = new Semaphore(0);

		@Autowired
		private CurrentUser current;

		@Autowired
		private RpcBroadcast broadcast;

		@Override
		public Mono<String> broadcast(String style, String value) {
			this.current.set(value);
			return result(this.broadcast, style).map((result) -> result + " mdc=" + (MDC.get("request_id") != null))
				.mergeWith(Mono.fromRunnable(this.subscribed::release))
				.single();
		}

	}

	@EnableAutoConfiguration
	@Import({ UsersService.class, CurrentUser.class, Tokens.class })
	static class Worker {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Users.class)
	@Import({ FrontService.class, CurrentUser.class, Tokens.class })
	static class Caller {

		private volatile Thread intercepting;

		@Bean
		@ConditionalOnBooleanProperty("intercepted")
		RpcClientInterceptor interceptor() {
			return (call, chain) -> {
				this.intercepting = Thread.currentThread();
				return chain.proceed(call.context());
			};
		}

	}

}
