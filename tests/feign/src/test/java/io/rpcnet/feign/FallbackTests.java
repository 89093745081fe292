package io.rpcnet.feign;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.reactor.circuitbreaker.operator.CircuitBreakerOperator;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.Resource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcError;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcBroadcast;
import io.rpcnet.client.RpcClient;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.client.RpcClientInterceptor;
import io.rpcnet.client.RpcFallback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for {@link RpcFallback}.
 */
class FallbackTests {

	private static final CircuitBreaker breaker = CircuitBreaker.ofDefaults("stock");

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.client.wait-for-worker=60s", "rpcnet.client.timeout=60s",
				"rpcnet.server.max-payload-size=1MB");

	private static ConfigurableApplicationContext node;

	private static Stock stock;

	@BeforeAll
	static void start() {
		node = nodes.start(Shop.class);
		stock = node.getBean(RpcClientFactory.class).create(Stock.class);
	}

	@ParameterizedTest
	@ValueSource(strings = { "UNAVAILABLE", "UNIMPLEMENTED", "RESOURCE_EXHAUSTED", "DEADLINE_EXCEEDED", "ABORTED",
			"INTERNAL" })
	void failureOfTheServiceFallsBackInEveryStyle(String status) {
		double before = fallbacks(status);
		assertThat(calls(status)).allSatisfy((call) -> assertThat(call.get()).startsWith("fallback of " + status)
			.contains("RpcException: " + status));
		assertThat(fallbacks(status) - before).isEqualTo(4);
		assertThat(node.getBean(MeterRegistry.class)
			.get("rpc.errors")
			.tag("side", "client")
			.tag("method", "mono")
			.counters()).anyMatch((errors) -> errors.count() > 0);
	}

	@ParameterizedTest
	@ValueSource(strings = { "INVALID_ARGUMENT", "UNAUTHENTICATED", "PERMISSION_DENIED", "NOT_FOUND", "business" })
	void failureOfTheCallerDoesNotFallBack(String how) {
		assertThat(calls(how)).allSatisfy(
				(call) -> assertThatRuntimeException().isThrownBy(call::get).withMessageContaining("Failed as " + how));
	}

	@Test
	void argumentsThatCannotBeSentDoNotFallBack() {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> stock.plain("x".repeat(2_000_000)))
			.extracting(RpcException::status)
			.isEqualTo(RpcStatus.RESOURCE_EXHAUSTED);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> stock.upload(new FileSystemResource("missing")))
			.extracting(RpcException::status)
			.isEqualTo(RpcStatus.INTERNAL);
	}

	@Test
	void openCircuitBreakerFallsBack() {
		breaker.transitionToForcedOpenState();
		assertThat(calls("guarded")).allSatisfy((call) -> assertThat(call.get()).contains("CallNotPermittedException"));
		assertThat(fallbacks("rejected")).isEqualTo(4);
	}

	@Test
	void streamDoesNotFallBackAfterItsFirstItem() {
		assertThat(stock.stream("UNAVAILABLE", 1).onErrorReturn("failed").collectList().block()).containsExactly("item",
				"failed");
	}

	@Test
	void uploadFallsBackOnlyBeforeItsItemsAreRead() {
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> stock.count("UNAVAILABLE", Flux.just(1, 2)).block());
		assertThat(stock.count("late", Flux.just(1, 2)).block()).startsWith("2 fallback");
	}

	@Test
	void broadcastReportsTheFailure() {
		assertThat(node.getBean(RpcBroadcast.class)
			.call(Stock.class, (each) -> each.mono("UNAVAILABLE"))
			.blockFirst()
			.failure()).isNotNull();
	}

	@Test
	@SuppressWarnings("try")
	void fallbackHasTheContextOfItsCaller() {
		assertThat(Stream.of("ada", "bob").flatMap((user) -> {
			try (RpcContext.Scope scope = RpcContext.builder().requestId(user).build().makeCurrent()) {
				return Stream.of(stock.future("UNAVAILABLE"), stock.mono("UNAVAILABLE").toFuture(),
						stock.stream("UNAVAILABLE", 0).last().toFuture());
			}
		}).toList()).extracting((future) -> future.join().replaceAll(".* for ", ""))
			.containsExactly("ada", "ada", "ada", "bob", "bob", "bob");
	}

	@Test
	@SuppressWarnings("try")
	void resultOfAFallbackIsEmittedWithoutTheContextOfItsCaller() {
		try (RpcContext.Scope scope = RpcContext.builder().requestId("ada").build().makeCurrent()) {
			assertThat(stock.mono("UNAVAILABLE").mapNotNull((result) -> RpcContext.current()).block()).isNull();
		}
	}

	@Test
	void secondFallbackOfAContractIsRejected() {
		assertThatRuntimeException()
			.isThrownBy(() -> nodes.start(Shop.class, (builder) -> builder.sources(Second.class)))
			.withStackTraceContaining("[secondFallback, stockFallback] are all an RpcFallback");
	}

	private static List<Supplier<String>> calls(String how) {
		return List.of(() -> stock.plain(how), () -> stock.future(how).join(), () -> stock.mono(how).block(),
				() -> stock.stream(how, 0).blockLast());
	}

	private static double fallbacks(String reason) {
		return node.getBean(MeterRegistry.class)
			.find("rpc.fallbacks")
			.tag("reason", reason.toLowerCase(Locale.ROOT))
			.counters()
			.stream()
			.mapToDouble(Counter::count)
			.sum();
	}

	@RpcContract(name = "shop.Stock")
	public interface Stock {

		String plain(String how);

		CompletableFuture<String> future(String how);

		Mono<String> mono(String how);

		Flux<String> stream(String how, int items);

		String upload(Resource file);

		Mono<String> count(String how, Flux<Integer> items);

	}

	@RpcError(type = "shop/sold-out")
	public static class SoldOutException extends RuntimeException {

		SoldOutException(String message) {
			super(message);
		}

	}

	record Responding(UnaryOperator<String> response) implements Stock {

		@Override
		public String plain(String how) {
			return this.response.apply(how);
		}

		@Override
		public CompletableFuture<String> future(String how) {
			return CompletableFuture.completedFuture(plain(how));
		}

		@Override
		public Mono<String> mono(String how) {
			return Mono.fromSupplier(() -> plain(how));
		}

		@Override
		public Flux<String> stream(String how, int items) {
			return Flux.just("item").take(items).concatWith(mono(how));
		}

		@Override
		public String upload(Resource file) {
			return "stored";
		}

		@Override
		public Mono<String> count(String how, Flux<Integer> items) {
			return items.count().map((count) -> count + " " + plain(how));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Stock.class)
	static class Shop {

		@Bean
		@RpcService
		Responding stockService() {
			return new Responding((how) -> {
				throw how.equals("business") ? new SoldOutException("Failed as " + how)
						: new RpcException(RpcStatus.valueOf(how), "Failed as " + how);
			});
		}

		@Bean
		RpcFallback<Stock> stockFallback() {
			return (cause) -> new Responding((how) -> "fallback of %s after %s for %s".formatted(how, cause,
					(RpcContext.current() != null) ? RpcContext.current().requestId() : null));
		}

		@Bean
		RpcClientInterceptor timeLimiter() {
			return (call, chain) -> call.arguments().contains("late") ? Flux.error(new TimeoutException())
					: chain.proceed(call.context());
		}

		@Bean
		RpcClientInterceptor circuitBreaker() {
			return (call, chain) -> call.arguments().contains("guarded")
					? chain.proceed(call.context()).transformDeferred(CircuitBreakerOperator.of(breaker))
					: chain.proceed(call.context());
		}

	}

	static class Second {

		@Bean
		RpcFallback<Stock> secondFallback(@RpcClient Stock client) {
			return (cause) -> client;
		}

	}

}
