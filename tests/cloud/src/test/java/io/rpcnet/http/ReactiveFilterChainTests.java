package io.rpcnet.http;

import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.tomcat.autoconfigure.actuate.web.server.TomcatReactiveManagementContextAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.reactive.TomcatReactiveWebServerAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.security.authorization.AuthenticatedReactiveAuthorizationManager;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity.CsrfSpec;
import org.springframework.security.core.userdetails.MapReactiveUserDetailsService;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.ReactiveJwtDecoder;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.security.web.server.context.WebSessionServerSecurityContextRepository;
import org.springframework.security.web.server.util.matcher.ServerWebExchangeMatchers;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.cors.reactive.CorsConfigurationSource;
import org.springframework.web.cors.reactive.UrlBasedCorsConfigurationSource;
import org.springframework.web.server.WebFilter;
import reactor.core.publisher.Mono;

/**
 * Tests for calls through the filters of Spring WebFlux.
 */
@Tag("slow")
class ReactiveFilterChainTests extends AbstractFilterChainTests {

	@Override
	SpringApplicationBuilder application() {
		return WebNode.application(WebApplicationType.REACTIVE, Filters.class)
			.properties("spring.webflux.base-path=/shop");
	}

	@Test
	void webTestClientCallsWithoutServer() {
		WebTestClient.bindToApplicationContext(this.director)
			.configureClient()
			.responseTimeout(WebNode.SOON)
			.build()
			.post()
			.uri("/rpc/web.Desk/v1/who")
			.headers((headers) -> headers.setBearerAuth("ada"))
			.contentType(MediaType.APPLICATION_JSON)
			.exchange()
			.expectBody()
			.json("\"ada\"");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration(exclude = { TomcatReactiveWebServerAutoConfiguration.class,
			TomcatReactiveManagementContextAutoConfiguration.class })
	static class Filters {

		@Bean
		@Order(1)
		SecurityWebFilterChain lobby(ServerHttpSecurity http) {
			return http.securityMatcher(ServerWebExchangeMatchers.pathMatchers(LOBBY))
				.anonymous(Customizer.withDefaults())
				.csrf(CsrfSpec::disable)
				.build();
		}

		@Bean
		SecurityWebFilterChain others(ServerHttpSecurity http) {
			return http.authorizeExchange((exchanges) -> exchanges.anyExchange().access((caller, exchange) -> {
				authorizations.incrementAndGet();
				return AuthenticatedReactiveAuthorizationManager.authenticated().authorize(caller, exchange);
			}))
				.httpBasic((basic) -> basic.securityContextRepository(new WebSessionServerSecurityContextRepository()))
				.oauth2ResourceServer((server) -> server.jwt(Customizer.withDefaults()))
				.cors(Customizer.withDefaults())
				.csrf(CsrfSpec::disable)
				.build();
		}

		@Bean
		MapReactiveUserDetailsService userDetails() {
			return new MapReactiveUserDetailsService(Users.BOB);
		}

		@Bean
		ReactiveJwtDecoder reactiveJwtDecoder(JwtDecoder decoder) {
			return (token) -> Mono.fromSupplier(() -> decoder.decode(token));
		}

		// On this stack, Spring Security does not read the
		// mappings of a WebFluxConfigurer
		@Bean
		CorsConfigurationSource corsConfigurationSource() {
			CorsConfiguration cors = new CorsConfiguration().applyPermitDefaultValues();
			cors.setAllowedOrigins(List.of(ORIGIN));
			UrlBasedCorsConfigurationSource source = new UrlBasedCorsConfigurationSource();
			source.registerCorsConfiguration("/rpc/**", cors);
			return source;
		}

		@Bean
		WebFilter decoratingFilter() {
			return (exchange,
					chain) -> chain.filter(exchange.mutate()
						.request(new ServerHttpRequestDecorator(exchange.getRequest()))
						.response(new ServerHttpResponseDecorator(exchange.getResponse()))
						.build());
		}

	}

}
