package io.rpcnet.internal.migration;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.intercept.AuthorizationFilter;
import org.springframework.security.web.server.SecurityWebFilterChain;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HttpTokenChecks} in applications that export no controller.
 */
@ExtendWith(OutputCaptureExtension.class)
class HttpTokenChecksTests {

	private static final String KEYS = "--spring.security.oauth2.resourceserver.jwt.jwk-set-uri=http://127.0.0.1:1/keys";

	private static final String ID = "[unverified-tokens:";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone()
		.webServer()
		.properties("rpcnet.security.default-rule=authenticated");

	@Test
	void eachChainThatMayCheckTokensIsReported(CapturedOutput output) {
		this.nodes.start(Shop.class, (builder) -> builder.sources(Servlet.class), KEYS);
		assertThat(output).contains(ID + "decoding]", ID + "filtering]").doesNotContain(ID + "form]");
	}

	@Test
	@Tag("slow")
	void reactiveChainsAndCustomizersAreReported(CapturedOutput output) {
		this.nodes.start(Shop.class, (builder) -> builder.sources(Reactive.class).web(WebApplicationType.REACTIVE),
				KEYS);
		assertThat(output).contains(ID + "chain]", ID + "customizer]");
	}

	@Test
	@Tag("slow")
	void lazyChainIsReported(CapturedOutput output) {
		this.nodes.start(Shop.class, (builder) -> builder.sources(Servlet.class).lazyInitialization(true), KEYS);
		assertThat(output).contains(ID + "decoding]");
	}

	@Test
	@Tag("slow")
	void chainOfSpringBootIsNotReported(CapturedOutput output) {
		this.nodes.start(Shop.class, KEYS);
		assertThat(output).doesNotContain(ID);
	}

	@Test
	@Tag("slow")
	void whenRpcVerifiesNoTokensThenNothingIsReported(CapturedOutput output) {
		this.nodes.start(Shop.class, (builder) -> builder.sources(Servlet.class),
				"--rpcnet.security.default-rule=permit");
		assertThat(output).doesNotContain(ID);
	}

	@RpcService
	@RpcContract(name = "tokens.Shop")
	@EnableAutoConfiguration
	public static class Shop {

		public int count() {
			return 1;
		}

	}

	static class Servlet {

		@Bean
		SecurityFilterChain decoding(HttpSecurity http) {
			return http.securityMatcher("/api/**")
				.oauth2ResourceServer((server) -> server.jwt((jwt) -> jwt.decoder((token) -> {
					throw new BadJwtException("Wrong audience");
				})))
				.build();
		}

		@Bean
		SecurityFilterChain filtering(HttpSecurity http) {
			return http.securityMatcher("/hooks/**")
				.addFilterBefore((request, response, chain) -> chain.doFilter(request, response),
						AuthorizationFilter.class)
				.build();
		}

		@Bean
		SecurityFilterChain form(HttpSecurity http) {
			return http.securityMatcher("/admin/**").formLogin(Customizer.withDefaults()).build();
		}

	}

	static class Reactive {

		@Bean
		SecurityWebFilterChain chain(ServerHttpSecurity http) {
			return http.oauth2ResourceServer((server) -> server.jwt((jwt) -> jwt.jwkSetUri("http://127.0.0.1:1/other")))
				.build();
		}

		@Bean
		Customizer<ServerHttpSecurity> customizer() {
			return Customizer.withDefaults();
		}

	}

}
