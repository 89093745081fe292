package io.rpcnet.http;

import java.nio.charset.StandardCharsets;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.tomcat.autoconfigure.actuate.web.server.TomcatReactiveManagementContextAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.reactive.TomcatReactiveWebServerAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity.CsrfSpec;
import org.springframework.security.core.userdetails.MapReactiveUserDetailsService;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.web.reactive.config.CorsRegistry;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.springframework.web.server.WebFilter;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

import io.rpcnet.RpcContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares calls with a controller on Reactor Netty.
 */
@Tag("slow")
class NettyComparisonTests extends AbstractControllerComparisonTests {

	@Override
	SpringApplicationBuilder application() {
		return WebNode.application(WebApplicationType.REACTIVE, Setups.class);
	}

	@Override
	String[] credentials(String setup) {
		return setup.equals("anonymous") ? new String[] { "User", "none" } : super.credentials(setup);
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			none, now, 200, 0
			none, failLater, 404, 0
			none, stream, 200, 0
			logging, now, 200, 1
			logging, fail, 404, 1
			logging, later, 200, 1
			context, context, 200, 0
			context, contexts, 200, 0
			guard, now, 402, 0
			anonymous, now, 401, 0
			anonymous, stream, 401, 0
			""")
	void callIsTreatedLikeAController(String setup, String method, int status, int reports) throws Exception {
		assertAlike(setup, method, status, reports);
	}

	@Test
	void filterDoesNotReplaceTheEntriesOfTheCall() {
		assertThat(post("context", "like.Counter/v1/entries", "Api-Client", "none").body()).isEqualTo("\"bob {}\"");
	}

	@ParameterizedTest
	@ValueSource(strings = { "stream", "contexts" })
	void webTestClientReadsAStreamWithoutServer(String method) {
		WebTestClient.bindToApplicationContext(this.context)
			.configureClient()
			.responseTimeout(WebNode.SOON)
			.build()
			.post()
			.uri("/api/like.Counter/v1/" + method)
			.header("Setup", "context")
			.header("Authorization", Users.password()[1])
			.contentType(MediaType.APPLICATION_JSON)
			.bodyValue(BODY)
			.exchange()
			.expectBody(String.class)
			.value((events) -> assertThat(events).containsPattern("(?s)tea.*tea.*event: complete"));
	}

	@Test
	void corsMappingsOfTheApplicationApply() {
		assertThat(this.node.preflight("like.Counter/v1/now", "https://app.example.org").statusCode()).isEqualTo(200);
		assertThat(this.node.preflight("like.Counter/v1/now", "https://other.example.org").statusCode()).isEqualTo(403);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration(exclude = { TomcatReactiveWebServerAutoConfiguration.class,
			TomcatReactiveManagementContextAutoConfiguration.class })
	static class Setups implements WebFluxConfigurer {

		@Override
		public void addCorsMappings(CorsRegistry registry) {
			registry.addMapping("/api/**").allowedOrigins("https://app.example.org");
		}

		@Bean
		SecurityWebFilterChain security(ServerHttpSecurity http) {
			return http.authorizeExchange(
					(exchanges) -> exchanges.pathMatchers(HttpMethod.OPTIONS).permitAll().anyExchange().authenticated())
				.httpBasic(Customizer.withDefaults())
				.csrf(CsrfSpec::disable)
				.build();
		}

		@Bean
		MapReactiveUserDetailsService userDetails() {
			return new MapReactiveUserDetailsService(Users.BOB);
		}

		@Bean
		RouterFunction<ServerResponse> route() {
			return RouterFunctions.route()
				.POST("/api/route", (request) -> ServerResponse.ok().bodyValue("route"))
				.build();
		}

		@Bean
		WebFilter ownFilter() {
			return (exchange, chain) -> switch (String.valueOf(exchange.getRequest().getHeaders().getFirst("Setup"))) {
				case "guard" -> Mono.fromRunnable(() -> exchange.getResponse().setRawStatusCode(402));
				case "logging" ->
					chain.filter(exchange.mutate().response(new LoggedResponse(exchange.getResponse())).build());
				case "context" -> chain.filter(exchange)
					.contextWrite(Context.of("tenant", "acme"))
					.contextWrite(RpcContext.builder().metadata("text/x.own", "filter").build()::putInto);
				default -> chain.filter(exchange);
			};
		}

	}

	private static final class LoggedResponse extends ServerHttpResponseDecorator {

		private LoggedResponse(ServerHttpResponse response) {
			super(response);
		}

		@Override
		public Mono<Void> writeWith(Publisher<? extends DataBuffer> body) {
			return super.writeWith(DataBufferUtils.join(body)
				.doOnNext((all) -> seen.add(getStatusCode() + values(all.toString(StandardCharsets.UTF_8)))));
		}

	}

}
