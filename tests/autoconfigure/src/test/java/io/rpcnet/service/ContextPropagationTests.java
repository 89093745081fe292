package io.rpcnet.service;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.micrometer.context.ContextRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for context that follows a call through the operators of a handler, with
 * {@code spring.reactor.context-propagation=auto}.
 */
class ContextPropagationTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership();

	private static Remote remote;

	@BeforeAll
	static void start() {
		Hooks.enableAutomaticContextPropagation();
		ContextRegistry.getInstance()
			.registerThreadLocalAccessor("user", () -> MDC.get("user"), (user) -> MDC.put("user", user),
					() -> MDC.remove("user"));
		nodes.join("one", nodes.start(ServerApplication.class), Map.of(), "context.Remote");
		remote = nodes.start(ClientApplication.class).getBean(Remote.class);
	}

	@AfterAll
	static void stop() {
		ContextRegistry.getInstance().removeThreadLocalAccessor("user");
		Hooks.disableAutomaticContextPropagation();
	}

	@Test
	void contextIsThereAfterAChangeOfThread() {
		RpcContext context = RpcContext.builder().requestId("id-1").build();
		assertThat(remote.elsewhere(context).block()).isEqualTo("id-1 acme");
	}

	@Test
	void contextIsThereForEachItemOfAStream() {
		RpcContext context = RpcContext.builder().requestId("id-2").build();
		assertThat(remote.stream(context).collectList().block()).containsExactly("id-2 acme", "id-2 acme");
	}

	@Test
	@SuppressWarnings("try")
	void futureKeepsTheContextOfItsCaller() {
		try (RpcContext.Scope scope = RpcContext.builder().requestId("id-4").build().makeCurrent()) {
			assertThat(remote.future().join()).isEqualTo("id-4 acme");
		}
	}

	@Test
	@SuppressWarnings("try")
	void subscriberWithoutAContextHasThatOfItsThread() {
		try (RpcContext.Scope scope = RpcContext.builder().requestId("id-5").build().makeCurrent()) {
			assertThat(remote.elsewhere(null).block()).isEqualTo("id-5 acme");
			assertThat(remote.elsewhere(null).contextCapture().toFuture().join()).isEqualTo("id-5 acme");
			assertThat(remote.elsewhere(null).toFuture().join()).isEqualTo("id-5 acme");
			assertThat(remote.elsewhere(null).map(String::trim).toFuture().join()).isEqualTo("id-5 acme");
		}
	}

	@Test
	void nothingIsLeftOnTheThread() {
		remote.elsewhere(null).block();
		assertThat(Mono.fromCallable(() -> String.valueOf(RpcContext.current()))
			.subscribeOn(Schedulers.boundedElastic())
			.block()).isEqualTo("null");
	}

	@Test
	void mdcOfOthersIsLeftAlone() {
		assertThat(Mono.fromSupplier(MDC::getCopyOfContextMap)
			.subscribeOn(Schedulers.parallel())
			.contextWrite((context) -> context.put("user", "ada"))
			.block()).containsExactly(Map.entry("user", "ada"));
	}

	@Test
	void handlerLosesNoKeyWhenItWritesToTheContext() {
		assertThat(remote.blocking(RpcContext.builder().requestId("id-3").build())).isEqualTo("id-3 acme 7 ada");
	}

	@RpcContract(name = "context.Remote")
	interface Remote {

		String blocking(RpcContext context);

		CompletableFuture<String> future();

		Mono<String> elsewhere(RpcContext context);

		Flux<String> stream(RpcContext context);

	}

	@RpcService
	static class Service implements Remote {

		@Override
		public String blocking(RpcContext context) {
			MDC.put("order", "7");
			return Mono
				.fromSupplier(() -> "%s %s %s %s".formatted(MDC.get("request_id"), MDC.get("tenant"), MDC.get("order"),
						MDC.get("user")))
				.subscribeOn(Schedulers.parallel())
				.contextWrite((reactor) -> reactor.put("user", "ada"))
				.block();
		}

		@Override
		public CompletableFuture<String> future() {
			return CompletableFuture.completedFuture(current());
		}

		@Override
		public Mono<String> elsewhere(RpcContext context) {
			return Mono.just("").publishOn(Schedulers.boundedElastic()).map((ignored) -> current());
		}

		@Override
		public Flux<String> stream(RpcContext context) {
			return Flux.range(1, 2).publishOn(Schedulers.boundedElastic()).map((ignored) -> current());
		}

		private static String current() {
			return RpcContext.current().requestId() + " " + MDC.get("tenant");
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
		RpcServerInterceptor tenant() {
			return (call, chain) -> chain.proceed()
				.contextWrite((context) -> context.put("cp.slf4j", Map.of("tenant", "acme")));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Remote.class)
	static class ClientApplication {

	}

}
