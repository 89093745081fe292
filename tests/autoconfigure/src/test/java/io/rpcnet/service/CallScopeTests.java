package io.rpcnet.service;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.micrometer.context.ContextRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcNonBlocking;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClientFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for thread-locals that the application's scheduler or a handler sets, and for
 * those of cancellation callbacks. {@code CallIdentityTests} covers those of other
 * callers.
 */
class CallScopeTests {

	private static final ThreadLocal<String> tenant = new ThreadLocal<>();

	private static final AtomicInteger begun = new AtomicInteger();

	private static final List<String> cancelled = new CopyOnWriteArrayList<>();

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withFixedMembership()
		.properties("rpcnet.server.handlers.max-threads=1", "rpcnet.server.handlers.interrupt-on-cancel=true");

	@BeforeAll
	static void register() {
		ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", tenant);
	}

	@AfterEach
	void reset() {
		Hooks.disableAutomaticContextPropagation();
		begun.set(0);
		cancelled.clear();
	}

	@AfterAll
	static void unregister() {
		ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
	}

	private Remote start(Class<?>... sources) {
		ConfigurableApplicationContext server = this.nodes.start(Application.class,
				(builder) -> builder.sources(sources));
		this.nodes.join("one", server, Map.of(), "scope.Remote");
		return server.getBean(RpcClientFactory.class).create(Remote.class);
	}

	@Test
	void valuesOfAHandlerReachItsSerializerButNotTheNextCall() {
		Remote remote = start();
		assertThat(remote.blocking("acme").text).isEqualTo("acme acme");
		assertThat(remote.blocking("").text).isEqualTo("null null");
		assertThat(remote.reactive("acme").block().text).isEqualTo("acme acme");
		assertThat(remote.reactive("").block().text).isEqualTo("null null");
	}

	@Test
	void valuesOfTheApplicationsSchedulerStayVisible() {
		Remote remote = start(OwnScheduler.class);
		assertThat(remote.blocking("acme").text).isEqualTo("acme acme");
		assertThat(remote.blocking("").text).isEqualTo("scheduled scheduled");
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(booleans = { false, true })
	void atTheDeadlineCallbacksSeeTheirOwnCallOrNone(boolean auto) {
		Remote remote = start();
		remote.blocking("");
		if (auto) {
			Hooks.enableAutomaticContextPropagation();
		}
		List<String> ids = IntStream.range(0, 10).mapToObj((i) -> "call-" + i).toList();
		Flux.fromIterable(ids).flatMap((id) -> {
			RpcContext context = RpcContext.builder().requestId(id).deadlineAfter(Duration.ofSeconds(2)).build();
			return Mono.whenDelayError(remote.never(context), Mono.fromFuture(remote.pending(context)))
				.onErrorComplete();
		}).blockLast();
		Awaitility.await().until(() -> !cancelled.isEmpty() && cancelled.size() == begun.get());
		assertThat(cancelled)
			.allSatisfy((seen) -> assertThat(seen).matches("mono (call-\\d) \\1|future call-\\d null"));
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void cancellingAnInterceptedFutureLogsNoError(CapturedOutput output) {
		CompletableFuture<String> call = start(Intercepted.class).pending(null);
		Awaitility.await().until(() -> begun.get() == 1);
		call.cancel(true);
		Awaitility.await().until(() -> !cancelled.isEmpty());
		this.nodes.close();
		assertThat(output).doesNotContain("failed with INTERNAL");
	}

	private static void recordCancellation(String style, RpcContext own) {
		RpcContext current = RpcContext.current();
		cancelled.add("%s %s %s".formatted(style, own.requestId(), (current != null) ? current.requestId() : null));
	}

	private static void set(String value) {
		if (!value.isEmpty()) {
			tenant.set(value);
			MDC.put("tenant", value);
		}
	}

	@RpcContract(name = "scope.Remote")
	interface Remote {

		Written blocking(String tenant);

		Mono<Written> reactive(String tenant);

		Mono<String> never(RpcContext context);

		CompletableFuture<String> pending(RpcContext context);

	}

	/** Is written as the values that its serializer sees. */
	static final class Written {

		private final String text;

		@JsonCreator
		Written(String text) {
			this.text = text;
		}

		@JsonValue
		String seen() {
			return tenant.get() + " " + MDC.get("tenant");
		}

	}

	@RpcService
	static class Service implements Remote {

		@Override
		public Written blocking(String tenant) {
			set(tenant);
			return new Written("");
		}

		@Override
		public Mono<Written> reactive(String tenant) {
			return Mono.fromSupplier(() -> blocking(tenant));
		}

		@Override
		public Mono<String> never(RpcContext context) {
			begun.incrementAndGet();
			return Mono.<String>never().doOnCancel(() -> recordCancellation("mono", context));
		}

		@Override
		@RpcNonBlocking
		public CompletableFuture<String> pending(RpcContext context) {
			CompletableFuture<String> result = new CompletableFuture<>();
			result.whenComplete((value, failure) -> recordCancellation("future", context));
			begun.incrementAndGet();
			return result;
		}

	}

	@EnableAutoConfiguration
	@Import(Service.class)
	static class Application {

	}

	static class Intercepted {

		@Bean
		RpcServerInterceptor interceptor() {
			return (call, chain) -> chain.proceed();
		}

	}

	static class OwnScheduler {

		@Bean
		Scheduler rpcHandlerScheduler() {
			return Schedulers.fromExecutor((task) -> new Thread(() -> {
				set("scheduled");
				task.run();
			}).start());
		}

	}

}
