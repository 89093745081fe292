package io.rpcnet.internal.security;

import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.expression.EvaluationException;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.config.annotation.method.configuration.EnableReactiveMethodSecurity;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.security.RawCaller;
import io.rpcnet.security.TestIssuer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for services that use Spring Security's method security.
 */
class MethodSecurityTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.standalone();

	private static TestIssuer issuer;

	private static ConfigurableApplicationContext imperative;

	private static ConfigurableApplicationContext reactive;

	@BeforeAll
	static void start() {
		issuer = new TestIssuer();
		nodes.properties("rpcnet.security.default-rule=permit");
		imperative = nodes.start(Imperative.class, issuer.settings());
		reactive = nodes.start(Reactive.class, issuer.settings());
	}

	@AfterAll
	static void stop() {
		issuer.close();
	}

	@ParameterizedTest
	@CsvSource({ "true,mono", "true,flux", "false,mono", "false,flux", "false,value", "false,future" })
	void expressionsDecide(boolean isReactive, String method) {
		String route = "guarded.Guarded." + method;
		try (RawCaller caller = RawCaller.connect(isReactive ? reactive : imperative, null)) {
			assertThat(call(caller, route, scoped("admin"), "1")).isEqualTo("1");
			assertThat(call(caller, route, scoped("admin"), "2")).isEqualTo("PERMISSION_DENIED");
			assertThat(call(caller, route, scoped("user"), "1")).isEqualTo("PERMISSION_DENIED");
			// Only access rules read this claim
			assertThat(call(caller, route, issuer.token("admin"), "1")).isEqualTo("PERMISSION_DENIED");
			assertThat(call(caller, route, null, "1")).isEqualTo("UNAUTHENTICATED");
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void anonymousCallerIsUnauthenticated(boolean isReactive) {
		try (RawCaller caller = RawCaller.connect(isReactive ? reactive : imperative, null)) {
			assertThat(caller.call("guarded.Guarded.own", issuer.token(), "\"alice\"")).isEqualTo("1");
			assertThat(caller.call("guarded.Guarded.own", null, "\"alice\"")).isEqualTo("UNAUTHENTICATED");
			assertThat(caller.call("guarded.Guarded.broken", null, "")).isEqualTo("INTERNAL");
		}
	}

	@Test
	@Tag("slow")
	void whenTheApplicationHasADecoderThenExpressionsKnowItsTokensWithoutAnySetting() {
		try (ConfigurableApplicationContext server = nodes.start(Decoding.class);
				RawCaller caller = RawCaller.connect(server, null)) {
			assertThat(caller.call("guarded.Guarded.value", "admin", "1")).isEqualTo("1");
			assertThat(caller.call("guarded.Guarded.value", "user", "1")).isEqualTo("PERMISSION_DENIED");
			assertThat(caller.call("guarded.Guarded.value", "garbage", "1")).isEqualTo("UNAUTHENTICATED");
		}
	}

	private static String scoped(String scope) {
		return issuer.token((claims) -> claims.claim("scope", scope));
	}

	private static String call(RawCaller caller, String route, String token, String json) {
		return route.endsWith("flux") ? caller.stream(route, token, json).get(0) : caller.call(route, token, json);
	}

	@RpcContract(name = "guarded.Guarded")
	interface Guarded {

		Mono<Integer> mono(int value);

		Flux<Integer> flux(int value);

		int value(int value);

		CompletableFuture<Integer> future(int value);

		Mono<Integer> own(String customer);

		Mono<Integer> broken();

	}

	@RpcService
	static class GuardedService implements Guarded {

		@Override
		@PreAuthorize("hasAuthority('SCOPE_admin') and #value == 1")
		public Mono<Integer> mono(int value) {
			return Mono.just(value);
		}

		@Override
		@PreAuthorize("hasAuthority('SCOPE_admin') and #value == 1")
		public Flux<Integer> flux(int value) {
			return Flux.just(value);
		}

		@Override
		@PreAuthorize("hasAuthority('SCOPE_admin') and #value == 1")
		public int value(int value) {
			return value;
		}

		@Override
		@PreAuthorize("hasAuthority('SCOPE_admin') and #value == 1")
		public CompletableFuture<Integer> future(int value) {
			return CompletableFuture.completedFuture(value);
		}

		@Override
		@PreAuthorize("#customer == principal.subject")
		public Mono<Integer> own(String customer) {
			return Mono.just(1);
		}

		@Override
		public Mono<Integer> broken() {
			return Mono.error(new IllegalArgumentException(new EvaluationException("Of the handler")));
		}

	}

	@EnableAutoConfiguration
	@EnableMethodSecurity
	@Import(GuardedService.class)
	static class Imperative {

	}

	static class Decoding extends Imperative {

		// A token is the name of its permission
		@Bean
		JwtDecoder decoder() {
			return (token) -> {
				if (token.equals("garbage")) {
					throw new BadJwtException("Nobody has signed it");
				}
				return Jwt.withTokenValue(token).header("alg", "none").subject("alice").claim("scope", token).build();
			};
		}

	}

	@EnableAutoConfiguration
	@EnableReactiveMethodSecurity
	@Import(GuardedService.class)
	static class Reactive {

	}

}
