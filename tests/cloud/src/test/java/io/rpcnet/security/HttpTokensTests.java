package io.rpcnet.security;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import com.nimbusds.jose.jwk.RSAKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.boot.security.oauth2.server.resource.autoconfigure.JwkSetUriJwtDecoderBuilderCustomizer;
import org.springframework.boot.security.oauth2.server.resource.autoconfigure.reactive.JwkSetUriReactiveJwtDecoderBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.convert.converter.Converter;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.core.GrantedAuthorityDefaults;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2TokenValidatorResult;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusReactiveJwtDecoder;
import org.springframework.security.oauth2.jwt.ReactiveJwtDecoder;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationConverter;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;
import org.springframework.security.oauth2.server.resource.authentication.ReactiveJwtAuthenticationConverter;
import org.springframework.security.oauth2.server.resource.authentication.ReactiveJwtAuthenticationConverterAdapter;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;
import reactor.core.publisher.Flux;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that RPC accepts the same tokens as the HTTP endpoints of an application, and
 * reads the same caller from them.
 */
@Tag("slow")
class HttpTokensTests {

	private static final RSAKey hooks = BothWays.rsa("hooks");

	private static final AtomicInteger customized = new AtomicInteger();

	@ParameterizedTest
	@EnumSource(names = { "SERVLET", "REACTIVE" })
	void whenBootSecuresHttpThenItsDecoderIsFollowed(WebApplicationType type) throws Exception {
		customized.set(0);
		try (BothWays shop = new BothWays(type, Shop.class)) {
			String good = shop.token((claims) -> claims.claim("scope", "read ROLE_ADMIN FACTOR_PASSWORD"));
			assertThat(shop.http(good)).contains("ada", "SCOPE_read", "SCOPE_ROLE_ADMIN")
				.doesNotContain("CONVERTED", "ROLE_ADMIN");
			assertThat(shop.rpc(good)).isEqualTo(shop.http(good));
			String wider = shop
				.token((claims) -> claims.claim("scope", "read").claim("scp", "pay").claim("permissions", "write"));
			// Access rules read all three claims
			assertThat(shop.rpc("both.Desk.permitted", wider)).isEqualTo(shop.http(wider));
			for (String bad : List.of(shop.token((claims) -> claims.subject("mallory")),
					shop.token(hooks, (claims) -> claims.claim("scope", "read")))) {
				assertThat(shop.http(bad)).containsOnly("refused");
				assertThat(shop.rpc(bad)).containsOnly("refused");
			}
			// Once for the decoder of HTTP, and once for that of RPC
			assertThat(customized).hasValue(2);
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "SERVLET", "REACTIVE" })
	void whenThereIsAConverterThatHttpLooksForThenItDecides(WebApplicationType type) throws Exception {
		try (BothWays shop = new BothWays(type, WithConverter.class)) {
			String token = shop.token((claims) -> claims.claim("scope", "read").claim("email", "ada@example.com"));
			assertThat(shop.http(token)).contains("ada@example.com", "ROLE_CONVERTED");
			assertThat(shop.rpc(token)).isEqualTo(shop.http(token));
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "SERVLET", "REACTIVE" })
	void whenTheApplicationSecuresHttpThenAnyConverterDecides(WebApplicationType type) throws Exception {
		try (BothWays shop = new BothWays(type, WithChain.class)) {
			String token = shop.token((claims) -> claims.claim("scope", "read"));
			assertThat(shop.http(token)).containsExactlyInAnyOrder("ada", "CONVERTED");
			assertThat(shop.rpc(token)).isEqualTo(shop.http(token));
		}
	}

	@Test
	void whenRolesHaveNoPrefixThenNoScopeIsOne() throws Exception {
		try (BothWays shop = new BothWays(WebApplicationType.SERVLET, WithBareRoles.class)) {
			String token = shop.token((claims) -> claims.claim("scope", "ADMIN"));
			assertThat(shop.rpc(token)).isEqualTo(shop.http(token)).doesNotContain("ADMIN");
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "SERVLET", "REACTIVE" })
	void whenSettingsSayWhereRolesAreThenBothReadThem(WebApplicationType type) throws Exception {
		String prefix = "spring.security.oauth2.resourceserver.jwt.";
		try (BothWays shop = new BothWays(type, Plain.class, prefix + "authorities-claim-name=groups",
				prefix + "authority-prefix=ROLE_", prefix + "principal-claim-name=email")) {
			String token = shop
				.token((claims) -> claims.claim("groups", List.of("a", "b")).claim("email", "ada@example.com"));
			assertThat(shop.http(token)).contains("ada@example.com", "ROLE_a", "ROLE_b");
			assertThat(shop.rpc(token)).isEqualTo(shop.http(token));
		}
	}

	private static JwtAuthenticationToken convert(Jwt token) {
		return new JwtAuthenticationToken(token, AuthorityUtils.createAuthorityList("CONVERTED"));
	}

	@EnableAutoConfiguration
	static class Plain {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class WithBareRoles {

		@Bean
		static GrantedAuthorityDefaults defaults() {
			return new GrantedAuthorityDefaults("");
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		@Bean
		OAuth2TokenValidator<Jwt> notMallory() {
			return (token) -> "mallory".equals(token.getSubject())
					? OAuth2TokenValidatorResult.failure(new OAuth2Error("invalid_token", "He is banned", null))
					: OAuth2TokenValidatorResult.success();
		}

		@Bean
		JwkSetUriJwtDecoderBuilderCustomizer servletCustomizer() {
			return (builder) -> customized.incrementAndGet();
		}

		@Bean
		JwkSetUriReactiveJwtDecoderBuilderCustomizer reactiveCustomizer() {
			return (builder) -> customized.incrementAndGet();
		}

		@Bean
		Converter<Jwt, AbstractAuthenticationToken> forSomethingElse() {
			return HttpTokensTests::convert;
		}

		@Bean(defaultCandidate = false)
		JwtDecoder decoderOfHooks() throws Exception {
			return NimbusJwtDecoder.withPublicKey(hooks.toRSAPublicKey()).build();
		}

		@Bean(defaultCandidate = false)
		ReactiveJwtDecoder reactiveDecoderOfHooks() throws Exception {
			return NimbusReactiveJwtDecoder.withPublicKey(hooks.toRSAPublicKey()).build();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class WithConverter {

		@Bean
		JwtAuthenticationConverter converter() {
			JwtAuthenticationConverter converter = new JwtAuthenticationConverter();
			converter.setPrincipalClaimName("email");
			converter
				.setJwtGrantedAuthoritiesConverter((token) -> AuthorityUtils.createAuthorityList("ROLE_CONVERTED"));
			return converter;
		}

		@Bean
		ReactiveJwtAuthenticationConverter reactiveConverter() {
			ReactiveJwtAuthenticationConverter converter = new ReactiveJwtAuthenticationConverter();
			converter.setPrincipalClaimName("email");
			converter.setJwtGrantedAuthoritiesConverter(
					(token) -> Flux.fromIterable(AuthorityUtils.createAuthorityList("ROLE_CONVERTED")));
			return converter;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class WithChain {

		@Configuration(proxyBeanMethods = false)
		@ConditionalOnWebApplication(type = Type.SERVLET)
		static class Servlet {

			@Bean
			Converter<Jwt, JwtAuthenticationToken> converter() {
				return HttpTokensTests::convert;
			}

			@Bean
			SecurityFilterChain chain(HttpSecurity http, Converter<Jwt, JwtAuthenticationToken> converter) {
				return http.authorizeHttpRequests((requests) -> requests.anyRequest().authenticated())
					.oauth2ResourceServer((server) -> server.jwt((jwt) -> jwt.jwtAuthenticationConverter(converter)))
					.build();
			}

		}

		@Configuration(proxyBeanMethods = false)
		@ConditionalOnWebApplication(type = Type.REACTIVE)
		static class Reactive {

			@Bean
			ReactiveJwtAuthenticationConverterAdapter converter() {
				return new ReactiveJwtAuthenticationConverterAdapter(HttpTokensTests::convert);
			}

			@Bean
			SecurityWebFilterChain chain(ServerHttpSecurity http, ReactiveJwtAuthenticationConverterAdapter converter) {
				return http.authorizeExchange((requests) -> requests.anyExchange().authenticated())
					.oauth2ResourceServer((server) -> server.jwt((jwt) -> jwt.jwtAuthenticationConverter(converter)))
					.build();
			}

		}

	}

}
