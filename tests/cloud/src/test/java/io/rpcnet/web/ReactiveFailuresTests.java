package io.rpcnet.web;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.error.ErrorWebFluxAutoConfiguration;
import org.springframework.boot.webflux.error.ErrorWebExceptionHandler;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebExceptionHandler;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RpcProblemAutoConfiguration} with Spring WebFlux.
 */
@Tag("slow")
class ReactiveFailuresTests {

	private final ReactiveWebApplicationContextRunner contextRunner = new ReactiveWebApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(WebFluxAutoConfiguration.class, ErrorWebFluxAutoConfiguration.class,
				RpcProblemAutoConfiguration.class))
		.withUserConfiguration(Page.class);

	@Test
	void statusOfACallBecomesThatOfTheRequest() throws Exception {
		try (ConfigurableApplicationContext shop = new SpringApplicationBuilder(Shop.class)
			.web(WebApplicationType.REACTIVE)
			.run("--server.port=0")) {
			HttpResponse<String> problem = get(shop, "*/*");
			assertThat(problem.statusCode()).isEqualTo(404);
			assertThat(problem.headers().firstValue("Content-Type")).hasValue("application/problem+json");
			assertThat(problem.body()).contains("\"detail\":\"No tea\"");
			HttpResponse<String> page = get(shop, "text/html,*/*;q=0.8");
			assertThat(page.statusCode()).isEqualTo(404);
			assertThat(page.body()).contains("<html>");
		}
	}

	@Test
	void unauthorizedHasAChallenge() {
		this.contextRunner.run((context) -> {
			for (String accept : List.of("*/*", "text/html")) {
				exchange(context, RpcStatus.UNAUTHENTICATED, accept).expectStatus()
					.isUnauthorized()
					.expectHeader()
					.valueEquals("WWW-Authenticate", "Bearer");
			}
		});
	}

	@ParameterizedTest
	@ValueSource(classes = { HandlerWithTheOrderOfBoot.class, ReplacementOfBoot.class })
	void handlerOfTheApplicationWinsUnlessItPassesTheFailureOn(Class<?> handler) {
		this.contextRunner.withUserConfiguration(handler).run((context) -> {
			exchange(context, RpcStatus.NOT_FOUND, "*/*").expectStatus().isEqualTo(HttpStatus.GONE);
			exchange(context, RpcStatus.INVALID_ARGUMENT, "*/*").expectStatus().isBadRequest();
			exchange(context, RpcStatus.INVALID_ARGUMENT, "text/html").expectStatus().isBadRequest();
		});
	}

	private static WebTestClient.ResponseSpec exchange(ApplicationContext context, RpcStatus failure, String accept) {
		WebTestClient web = WebTestClient.bindToApplicationContext(context)
			.configureClient()
			.responseTimeout(Duration.ofMinutes(1))
			.build();
		return web.get().uri("/thrown/" + failure).header("Accept", accept).exchange();
	}

	private static HttpResponse<String> get(ConfigurableApplicationContext shop, String accept) throws Exception {
		URI uri = URI
			.create("http://127.0.0.1:" + shop.getEnvironment().getProperty("local.server.port") + "/stock/NOT_FOUND");
		return HttpClient.newHttpClient()
			.send(HttpRequest.newBuilder(uri).header("Accept", accept).build(), HttpResponse.BodyHandlers.ofString());
	}

	@RestController
	static class Page {

		@GetMapping("/thrown/{failure}")
		int thrown(@PathVariable RpcStatus failure) {
			throw new RpcException(failure, "No tea");
		}

		@GetMapping("/stock/{failure}")
		Mono<Integer> stock(@PathVariable RpcStatus failure) {
			return Mono.error(new RpcException(failure, "No tea"));
		}

	}

	abstract static class GoneHandler implements WebExceptionHandler {

		@Override
		public Mono<Void> handle(ServerWebExchange exchange, Throwable failure) {
			if (failure instanceof RpcException call && call.status() == RpcStatus.NOT_FOUND) {
				exchange.getResponse().setStatusCode(HttpStatus.GONE);
				return exchange.getResponse().setComplete();
			}
			return Mono.error(failure);
		}

	}

	@Order(-1)
	static class HandlerWithTheOrderOfBoot extends GoneHandler {

	}

	static class ReplacementOfBoot extends GoneHandler implements ErrorWebExceptionHandler {

	}

	@EnableAutoConfiguration
	@Import(Page.class)
	static class Shop {

		@Bean
		SecurityWebFilterChain open(ServerHttpSecurity http) {
			return http.authorizeExchange((all) -> all.anyExchange().permitAll()).build();
		}

	}

}
