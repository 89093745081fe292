package io.rpcnet.client;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.server.limit.InFlightCalls;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.service.RpcExceptionMapper;
import io.rpcnet.service.RpcServerInterceptor;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for exceptions of the application's code, on either side: the caller gets a
 * failure at once, the resources of the call are released, and other calls of the
 * connection continue.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class ThrowingCodeTests {

	// Shorter than the client's timeout, so that a call without a response fails the test
	private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership();

	@RegisterExtension
	private static final NodesExtension interceptedNodes = NodesExtension.withFixedMembership();

	private static Side plain;

	private static Side intercepted;

	private List<CompletableFuture<String>> neighbours;

	@BeforeAll
	static void start() {
		plain = start(nodes, ServerApplication.class, ClientApplication.class);
		intercepted = start(interceptedNodes, InterceptedServer.class, InterceptedClient.class);
	}

	private static Side start(NodesExtension nodes, Class<?> server, Class<?> client) {
		ConfigurableApplicationContext running = nodes.start(server, "--rpcnet.server.max-concurrent-requests=2");
		nodes.join("one", running, Map.of(), "thrown.Remote");
		return new Side(nodes.start(client).getBean(Remote.class), running.getBean(RequestLimits.class).inFlight());
	}

	@BeforeEach
	void callNeighbours() {
		Service.neighbours = Sinks.one();
		this.neighbours = Stream.of(plain, intercepted).map((side) -> side.remote().neighbour().toFuture()).toList();
		await().until(() -> plain.open().requests() + intercepted.open().requests() == 2);
		// A call is open before it has passed the interceptors
		await().until(() -> Service.neighbours.currentSubscriberCount() == 2);
	}

	@AfterEach
	void neighboursAreServedAndNothingIsHeld() {
		Interceptor.throwing = null;
		Service.neighbours.tryEmitValue("answered");
		assertThat(this.neighbours)
			.allSatisfy((answer) -> assertThat(answer).succeedsWithin(SOON).isEqualTo("answered"));
		await().until(() -> plain.open().requests() + plain.open().streams() + intercepted.open().requests()
				+ intercepted.open().streams() == 0);
	}

	static Stream<Arguments> handlers() {
		Map<String, Function<Remote, Mono<?>>> calls = Map.of("reactive", (remote) -> remote.reactive(""), "fragments",
				(remote) -> remote.reactive("x".repeat(200_000)), "blocking", Remote::blocking, "future",
				Remote::future, "operator", Remote::operator, "stream", (remote) -> remote.stream().then(), "channel",
				(remote) -> remote.each(Flux.range(1, 3)).then(), "end of a channel",
				(remote) -> remote.sum(Flux.range(1, 3)));
		return calls.entrySet()
			.stream()
			.flatMap((call) -> Stream.of(Arguments.of(call.getKey(), "plain", call.getValue()),
					Arguments.of(call.getKey(), "intercepted", call.getValue())));
	}

	@ParameterizedTest(name = "{0}, {1}")
	@MethodSource("handlers")
	void whateverAHandlerThrowsItsCallerIsTold(String name, String side, Function<Remote, Mono<?>> call,
			CapturedOutput output) {
		for (Thrown thrown : Thrown.values()) {
			Service.thrown = thrown;
			RpcException failure = failure(call.apply(side.equals("plain") ? plain.remote() : intercepted.remote()));
			assertThat(failure).hasMessageContaining("request id")
				.hasMessageNotContainingAny("of the application", "Missing");
			assertThat(output).containsOnlyOnce("request id " + failure.requestId());
		}
	}

	@Test
	void stackOverflowInAnOperatorIsLoggedOnceAndNeverReachesInterceptors(CapturedOutput output) {
		InterceptedServer.errors.set(0);
		Service.thrown = Thrown.OVERFLOW;
		AtomicInteger aborts = new AtomicInteger();
		Schedulers.onScheduleHook("swap", swapAborts(aborts));
		try {
			assertThat(output).containsOnlyOnce("request id " + failure(intercepted.remote().operator()).requestId());
			assertThat(InterceptedServer.errors).hasValue(0);
			assertThat(aborts).as("aborts that were reordered").hasValueGreaterThanOrEqualTo(2);
		}
		finally {
			Schedulers.resetOnScheduleHook("swap");
		}
	}

	// A stack overflow schedules the abort of the response, and then that of the handler
	private static UnaryOperator<Runnable> swapAborts(AtomicInteger aborts) {
		CompletableFuture<Runnable> first = new CompletableFuture<>();
		return (task) -> {
			if (StackWalker.getInstance()
				.walk((frames) -> frames.noneMatch((frame) -> frame.getMethodName().equals("unwind")))) {
				return task;
			}
			aborts.incrementAndGet();
			List<Runnable> tasks = first.complete(task) ? List.of() : List.of(task, first.join());
			return () -> tasks.forEach(Runnable::run);
		};
	}

	private static RpcException failure(Mono<?> call) {
		RpcException failure = catchThrowableOfType(RpcException.class, () -> call.block(RESPONSE_TIMEOUT));
		assertThat(failure).isNotNull();
		assertThat(failure.status()).isEqualTo(RpcStatus.INTERNAL);
		return failure;
	}

	@ParameterizedTest
	@EnumSource
	void whateverAnInterceptorThrowsItsCallerIsTold(Interceptor interceptor) {
		Interceptor.throwing = interceptor;
		for (int i = 0; i < 3; i++) {
			failure(intercepted.remote().echo("a"));
			failure(intercepted.remote().echoes("a").then());
		}
	}

	@Test
	void resultThatCannotBeWrittenIsAFailureAndLogged(CapturedOutput output) {
		for (Side side : List.of(plain, intercepted)) {
			for (Thrown thrown : Thrown.values()) {
				Service.thrown = thrown;
				assertThat(output).containsOnlyOnce("request id " + failure(side.remote().unwritable()).requestId());
			}
		}
	}

	@Test
	void whatAGetterThrowsIsLoggedWithItsStackTrace(CapturedOutput output) {
		Service.thrown = Thrown.STATE;
		RpcException failure = failure(plain.remote().unwritable());
		assertThat(failure).hasMessageNotContaining("of the application");
		assertThat(output).containsSubsequence(" ERROR ", "request id " + failure.requestId(), " at 'value'",
				"IllegalStateException: of the application", "at " + Thrown.class.getName() + ".raise");
	}

	@Test
	void whatAConstructorThrowsAtARequestIsLogged(CapturedOutput output) {
		Service.thrown = Thrown.STATE;
		RpcException failure = catchThrowableOfType(RpcException.class,
				() -> plain.remote().refused(new Text("a")).block(RESPONSE_TIMEOUT));
		assertThat(failure.status()).isEqualTo(RpcStatus.INVALID_ARGUMENT);
		assertThat(output).containsSubsequence(" WARN ", "request id " + failure.requestId(),
				"IllegalStateException: of the application");
	}

	@Test
	void errorOnAThreadOfTheApplicationFailsTheCall() {
		for (Side side : List.of(plain, intercepted)) {
			RpcException failure = catchThrowableOfType(RpcException.class,
					() -> side.remote().elsewhere().block(RESPONSE_TIMEOUT));
			assertThat(failure.status()).isEqualTo(RpcStatus.INTERNAL);
		}
	}

	@Test
	void resultThatCannotBeMadeIsAFailureOfTheCaller() {
		for (Side side : List.of(plain, intercepted)) {
			assertThat(failure(side.remote().unreadable())).hasRootCauseInstanceOf(NoClassDefFoundError.class);
			assertThat(failure(side.remote().unreadables().then())).hasRootCauseInstanceOf(NoClassDefFoundError.class);
		}
	}

	static Stream<UnaryOperator<Flux<String>>> operators() {
		return Stream.of((results) -> results.map(Thrown.LINKAGE::raise),
				(results) -> results.next().<String>flatMap(Thrown.LINKAGE::raise).flux(),
				(results) -> results.collectList().<String>map(Thrown.LINKAGE::raise).flux());
	}

	@ParameterizedTest
	@MethodSource("operators")
	void whateverIsThrownAtAResultWhoWaitsIsTold(UnaryOperator<Flux<String>> operator, CapturedOutput output) {
		for (Side side : List.of(plain, intercepted)) {
			for (Flux<String> results : List.of(side.remote().echo("a").flux(), side.remote().echoes("a"))) {
				RpcException failure = failure(results.transform(operator).doOnError((ex) -> {
				}).then());
				assertThat(output).containsOnlyOnce("request id " + failure.requestId());
			}
		}
	}

	@ParameterizedTest
	@MethodSource("operators")
	void withAutomaticPropagationWhoWaitsIsAlsoTold(UnaryOperator<Flux<String>> operator) {
		Hooks.enableAutomaticContextPropagation();
		try {
			for (Side side : List.of(plain, intercepted)) {
				Mono<String> call = side.remote().echo("a");
				for (Mono<String> result : List.of(call, call.contextWrite(RpcContext.capture()::putInto))) {
					failure(result.map(Thrown.LINKAGE::raise));
					failure(result.flux().transform(operator).then());
				}
				failure(side.remote().echoes("a").transform(operator).then());
			}
		}
		finally {
			Hooks.disableAutomaticContextPropagation();
		}
	}

	@Test
	void whateverIsThrownAtAFailureStaysWithItsCall(CapturedOutput output) {
		Service.thrown = Thrown.LINKAGE;
		for (Side side : List.of(plain, intercepted)) {
			side.remote().reactive("").subscribe(null, Thrown.UNNAMED::raise);
			side.remote().stream().subscribe(null, Thrown.LINKAGE::raise);
		}
		await()
			.untilAsserted(() -> assertThat(output.toString().split("application code threw an exception")).hasSize(5));
	}

	@Test
	void whateverTheCallersOwnStreamThrowsHeIsTold() {
		for (Side side : List.of(plain, intercepted)) {
			Flux<Integer> items = Flux.range(1, 3).map((item) -> (item < 3) ? item : Thrown.LINKAGE.raise(item));
			assertThat(failure(side.remote().sum(items))).hasRootCauseInstanceOf(NoClassDefFoundError.class);
		}
	}

	record Side(Remote remote, InFlightCalls open) {

	}

	enum Thrown {

		LINKAGE, OVERFLOW, ASSERTION, UNNAMED, STATE;

		<T> T raise(Object ignored) {
			switch (this) {
				case LINKAGE -> throw new NoClassDefFoundError("com/example/Missing");
				case OVERFLOW -> overflow();
				case ASSERTION -> throw new AssertionError();
				case UNNAMED -> throw new UnnamedException();
				case STATE -> throw new IllegalStateException("of the application");
			}
			throw new IllegalStateException();
		}

		// Shortens the stack trace for the log
		private static void overflow() {
			try {
				recurse();
			}
			catch (StackOverflowError ex) {
				ex.setStackTrace(Arrays.copyOf(ex.getStackTrace(), 3));
				throw ex;
			}
		}

		private static void recurse() {
			recurse();
		}

	}

	static class UnnamedException extends RuntimeException {

		@Override
		public String getMessage() {
			throw new IllegalStateException("No message");
		}

	}

	enum Interceptor {

		SERVER, SERVER_AT_ITEM, SERVER_AT_END, CLIENT, CLIENT_AT_ITEM, CLIENT_AT_END;

		static volatile Interceptor throwing;

		static Flux<Object> server(Flux<Object> results) {
			return around(results, SERVER, SERVER_AT_ITEM, SERVER_AT_END);
		}

		static Flux<Object> client(Flux<Object> results) {
			return around(results, CLIENT, CLIENT_AT_ITEM, CLIENT_AT_END);
		}

		private static Flux<Object> around(Flux<Object> results, Interceptor atOnce, Interceptor atItem,
				Interceptor atEnd) {
			if (throwing == atOnce) {
				Thrown.LINKAGE.raise(results);
			}
			Flux<Object> seen = results.doOnError((ex) -> {
			});
			return (throwing == atItem) ? seen.map(Thrown.LINKAGE::raise)
					: (throwing == atEnd) ? seen.collectList().map(Thrown.LINKAGE::raise).flux() : seen;
		}

	}

	record Text(String value) {

	}

	record Unreadable(String value) {

		Unreadable {
			Thrown.LINKAGE.raise(value);
		}

	}

	record Refused(String value) {

		Refused {
			Service.thrown.raise(value);
		}

	}

	public static class Unwritable {

		public String getValue() {
			return Service.thrown.raise(this);
		}

	}

	@RpcContract(name = "thrown.Remote")
	interface Remote {

		Mono<String> neighbour();

		Mono<String> echo(String text);

		Flux<String> echoes(String text);

		Mono<String> reactive(String text);

		Mono<String> blocking();

		Mono<String> future();

		Mono<String> operator();

		Mono<Text> unwritable();

		Mono<String> refused(Text text);

		Flux<String> stream();

		Flux<Integer> each(Flux<Integer> numbers);

		Mono<Integer> sum(Flux<Integer> numbers);

		Mono<String> elsewhere();

		Mono<Unreadable> unreadable();

		Flux<Unreadable> unreadables();

	}

	@RpcContract(name = "thrown.Remote")
	interface Exported {

		Mono<String> neighbour();

		Mono<String> echo(String text);

		Flux<String> echoes(String text);

		Mono<String> reactive(String text);

		String blocking();

		CompletableFuture<String> future();

		Mono<String> operator();

		Mono<Unwritable> unwritable();

		Mono<String> refused(Refused text);

		Flux<String> stream();

		Flux<Integer> each(Flux<Integer> numbers);

		Mono<Integer> sum(Flux<Integer> numbers);

		Mono<String> elsewhere();

		Mono<Text> unreadable();

		Flux<Text> unreadables();

	}

	@RpcService
	static class Service implements Exported {

		static volatile Sinks.One<String> neighbours;

		static volatile Thrown thrown;

		@Override
		public Mono<String> neighbour() {
			return neighbours.asMono();
		}

		@Override
		public Mono<String> echo(String text) {
			return Mono.just(text);
		}

		@Override
		public Flux<String> echoes(String text) {
			return Flux.just(text, text);
		}

		@Override
		public Mono<String> reactive(String text) {
			return thrown.raise(text);
		}

		@Override
		public String blocking() {
			return thrown.raise("");
		}

		@Override
		public CompletableFuture<String> future() {
			try {
				return thrown.raise("");
			}
			catch (Throwable ex) {
				return CompletableFuture.failedFuture(ex);
			}
		}

		@Override
		public Mono<String> operator() {
			return Mono.just("").map(thrown::raise);
		}

		@Override
		public Mono<Unwritable> unwritable() {
			return Mono.just(new Unwritable());
		}

		@Override
		public Mono<String> refused(Refused text) {
			return Mono.empty();
		}

		@Override
		public Flux<String> stream() {
			return Flux.just("a", "b").map(thrown::raise);
		}

		@Override
		public Flux<Integer> each(Flux<Integer> numbers) {
			return numbers.map((number) -> (number < 3) ? number : thrown.raise(number));
		}

		@Override
		public Mono<Integer> sum(Flux<Integer> numbers) {
			return numbers.reduce(0, Integer::sum).map(thrown::raise);
		}

		@Override
		public Mono<String> elsewhere() {
			return Mono.delay(Duration.ofMillis(1), Schedulers.boundedElastic()).map(Thrown.LINKAGE::raise);
		}

		@Override
		public Mono<Text> unreadable() {
			return Mono.just(new Text("a"));
		}

		@Override
		public Flux<Text> unreadables() {
			return Flux.just(new Text("a"));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class ServerApplication {

		@Bean
		Service service() {
			return new Service();
		}

		@Bean
		RpcExceptionMapper mapper() {
			return Thrown.ASSERTION::raise;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@Import(ServerApplication.class)
	static class InterceptedServer {

		static final AtomicInteger errors = new AtomicInteger();

		@Bean
		RpcServerInterceptor interceptor() {
			return (call, chain) -> Interceptor.server(chain.proceed().doOnError((ex) -> errors.incrementAndGet()));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Remote.class)
	static class ClientApplication {

	}

	@Configuration(proxyBeanMethods = false)
	@Import(ClientApplication.class)
	static class InterceptedClient {

		@Bean
		RpcClientInterceptor interceptor() {
			return (call, chain) -> Interceptor.client(chain.proceed(call.context()));
		}

	}

}
