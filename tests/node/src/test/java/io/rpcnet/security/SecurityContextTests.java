package io.rpcnet.security;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcNonBlocking;
import io.rpcnet.RpcService;
import io.rpcnet.service.RpcServerInterceptor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a call never sees the security context of another one. Uses the default
 * settings.
 */
class SecurityContextTests {

	private static final List<String> SHAPES = List.of("value", "quick", "future", "mono", "optional", "many",
			"channel");

	// All calls share one handler thread and the event loop of their connection
	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.standalone()
		.properties("rpcnet.server.handlers.max-threads=1");

	private static ConfigurableApplicationContext plain;

	private static ConfigurableApplicationContext intercepted;

	@BeforeAll
	static void start() {
		plain = nodes.start(Application.class);
		intercepted = nodes.start(Application.class, (builder) -> builder.sources(Interceptor.class));
	}

	@ParameterizedTest
	@CsvSource({ "false,value", "false,quick", "false,future", "false,mono", "false,optional", "false,many",
			"false,channel", "true,value", "true,quick", "true,future", "true,mono", "true,optional", "true,many",
			"true,channel" })
	void whenAHandlerBecomesSomebodyThenNoOtherCallDoes(boolean isIntercepted, String shape) {
		try (RawCaller caller = RawCaller.connect(isIntercepted ? intercepted : plain, null)) {
			assertThat(call(caller, shape, "true")).isEqualTo("\"system\"");
			assertThat(SHAPES).allSatisfy((next) -> assertThat(call(caller, next, "false")).isEqualTo("\"nobody\""));
		}
	}

	private static String call(RawCaller caller, String shape, String becomes) {
		String route = "context.Names." + shape;
		return switch (shape) {
			case "many" -> caller.stream(route, null, becomes).get(1);
			case "channel" -> caller.channel(route, becomes, becomes).get(1);
			default -> caller.call(route, null, becomes);
		};
	}

	@RpcContract(name = "context.Names")
	interface Names {

		String value(boolean becomes);

		String quick(boolean becomes);

		CompletableFuture<String> future(boolean becomes);

		Mono<String> mono(boolean becomes);

		Mono<Optional<String>> optional(boolean becomes);

		Flux<String> many(boolean becomes);

		Flux<String> channel(Flux<Boolean> becomes);

	}

	@RpcService
	static class NamesService implements Names {

		private static String name(boolean becomes) {
			if (becomes) {
				SecurityContextHolder.getContext()
					.setAuthentication(new TestingAuthenticationToken("system", null, "ROLE_SYSTEM"));
			}
			Authentication caller = SecurityContextHolder.getContext().getAuthentication();
			return (caller != null) ? caller.getName() : "nobody";
		}

		@Override
		public String value(boolean becomes) {
			return name(becomes);
		}

		@Override
		@RpcNonBlocking
		public String quick(boolean becomes) {
			return name(becomes);
		}

		@Override
		public CompletableFuture<String> future(boolean becomes) {
			return CompletableFuture.completedFuture(name(becomes));
		}

		@Override
		public Mono<String> mono(boolean becomes) {
			return Mono.fromSupplier(() -> name(becomes));
		}

		@Override
		public Mono<Optional<String>> optional(boolean becomes) {
			return Mono.fromSupplier(() -> Optional.of(name(becomes)));
		}

		@Override
		public Flux<String> many(boolean becomes) {
			return Flux.just(becomes, becomes).map(NamesService::name);
		}

		@Override
		public Flux<String> channel(Flux<Boolean> becomes) {
			return becomes.map(NamesService::name);
		}

	}

	@EnableAutoConfiguration
	@Import(NamesService.class)
	static class Application {

	}

	static class Interceptor {

		@Bean
		RpcServerInterceptor interceptor() {
			return (call, chain) -> {
				assertThat(SecurityContextHolder.getContext().getAuthentication()).isNull();
				return chain.proceed();
			};
		}

	}

}
