package io.rpcnet.internal.security;

import java.security.Principal;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.security.RawCaller;
import io.rpcnet.security.TestIssuer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the caller that a handler sees.
 */
class CallerTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.standalone()
		.properties("rpcnet.server.handlers.max-threads=1", "rpcnet.security.default-rule=permit");

	private static TestIssuer issuer;

	private static ConfigurableApplicationContext server;

	private static RawCaller caller;

	@BeforeAll
	static void start() {
		issuer = new TestIssuer();
		server = nodes.start(Application.class, issuer.settings());
		caller = RawCaller.connect(server, null);
	}

	@AfterAll
	static void stop() {
		caller.close();
		issuer.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "context", "principal", "authentication", "thread", "reactive", "reactiveThread",
			"otherThread", "future", "stream", "streamThread" })
	void callerIsKnown(String method) {
		String route = "caller.Names." + method;
		if (method.startsWith("stream")) {
			assertThat(caller.stream(route, issuer.token(), "")).containsExactly("\"alice\"", "\"alice\"");
		}
		else {
			assertThat(caller.call(route, issuer.token(), "")).isEqualTo("\"alice\"");
		}
	}

	@Test
	void whenNobodyIsKnownThenNobodyIsLeftOnTheThread() {
		assertThat(caller.call("caller.Names.thread", issuer.token(), "")).isEqualTo("\"alice\"");
		// There is a single one
		assertThat(caller.call("caller.Names.thread", null, "")).isEqualTo("\"nobody\"");
		assertThat(caller.call("caller.Names.context", null, "")).isEqualTo("\"nobody\"");
		assertThat(caller.call("caller.Names.principal", null, "")).isEqualTo("\"nobody\"");
	}

	@Test
	void whatHandlersThrowOfSpringSecurityHasItsStatus() {
		assertThat(caller.call("caller.Names.wrongPassword", null, "")).isEqualTo("UNAUTHENTICATED");
		assertThat(caller.refusal("caller.Names.wrongPassword", null)).doesNotContain("secret");
	}

	@RpcContract(name = "caller.Names")
	interface Names {

		Mono<String> context(RpcContext context);

		String principal(Principal principal);

		Mono<String> authentication(Authentication authentication);

		String thread();

		Mono<String> reactive();

		Mono<String> reactiveThread();

		Mono<String> otherThread();

		CompletableFuture<String> future();

		Flux<String> stream();

		Flux<String> streamThread();

		void wrongPassword();

	}

	@RpcService
	static class NamesService implements Names {

		private static String name(Principal principal) {
			return (principal != null) ? principal.getName() : "nobody";
		}

		private static String current() {
			return name(SecurityContextHolder.getContext().getAuthentication());
		}

		@Override
		public Mono<String> context(RpcContext context) {
			return Mono.just(name(context.principal()));
		}

		@Override
		public String principal(Principal principal) {
			return name(principal);
		}

		@Override
		public Mono<String> authentication(Authentication authentication) {
			// As over HTTP, where the library for resource servers is there
			return Mono.just(((JwtAuthenticationToken) authentication).getToken().getSubject());
		}

		@Override
		public String thread() {
			return current();
		}

		@Override
		public Mono<String> reactive() {
			return ReactiveSecurityContextHolder.getContext().map((context) -> name(context.getAuthentication()));
		}

		@Override
		public Mono<String> reactiveThread() {
			return Mono.fromSupplier(NamesService::current);
		}

		@Override
		public Mono<String> otherThread() {
			return Mono
				.fromCallable(() -> ReactiveSecurityContextHolder.getContext()
					.map((context) -> name(context.getAuthentication())))
				.subscribeOn(Schedulers.parallel())
				.flatMap((name) -> name);
		}

		@Override
		public CompletableFuture<String> future() {
			return CompletableFuture.completedFuture(current());
		}

		@Override
		public Flux<String> stream() {
			return reactive().repeat(1);
		}

		@Override
		public Flux<String> streamThread() {
			return Flux.range(0, 2).map((index) -> current());
		}

		@Override
		public void wrongPassword() {
			throw new BadCredentialsException("secret");
		}

	}

	@EnableAutoConfiguration
	@Import(NamesService.class)
	static class Application {

	}

}
