package io.rpcnet.token;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.ReactiveJwtDecoder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that calls carry the token of the HTTP request's user, whom Boot's filters have
 * authenticated.
 */
@Tag("slow")
class HttpUsersTests {

	@ParameterizedTest
	@EnumSource(names = { "SERVLET", "REACTIVE" })
	void userOfARequestMakesItsCalls(WebApplicationType type, @TempDir Path folder) throws Exception {
		try (ConfigurableApplicationContext server = start(WebApplicationType.NONE, folder, Server.class);
				ConfigurableApplicationContext gateway = start(type, folder, Gateway.class,
						"rpcnet.client.contracts.[users.Desk].token.relay=true",
						"rpcnet.client.contracts.[users.Desk].addresses="
								+ server.getBean(RpcServer.class).advertisedAddress())) {
			assertThat(who(gateway, "ada")).isEqualTo("ada");
			assertThat(who(gateway, "eve")).isEqualTo("eve");
		}
	}

	private static ConfigurableApplicationContext start(WebApplicationType type, Path folder, Class<?> application,
			String... settings) {
		return new SpringApplicationBuilder(application).web(type)
			.properties("server.port=0", "server.address=127.0.0.1", "rpcnet.server.port=0",
					"rpcnet.server.address=127.0.0.1", "rpcnet.cluster.enabled=false", "rpcnet.dev.enabled=true",
					"rpcnet.dev.directory=" + folder)
			.properties(settings)
			.run();
	}

	private static String who(ConfigurableApplicationContext gateway, String token) throws Exception {
		URI uri = URI
			.create("http://127.0.0.1:%s/who".formatted(gateway.getEnvironment().getProperty("local.server.port")));
		HttpRequest request = HttpRequest.newBuilder(uri).header("Authorization", "Bearer " + token).build();
		return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
	}

	/** Uses each token as the name of its user. */
	private static Jwt decode(String token) {
		return Jwt.withTokenValue(token).header("alg", "none").subject(token).build();
	}

	@RpcContract(name = "users.Desk")
	interface Desk {

		Mono<String> who();

	}

	@EnableAutoConfiguration
	@Import(DeskService.class)
	static class Server {

		@Bean
		JwtDecoder decoder() {
			return HttpUsersTests::decode;
		}

	}

	@RpcService
	static class DeskService implements Desk {

		@Override
		@RequiresPermission
		public Mono<String> who() {
			return Mono.deferContextual((context) -> Mono.just(RpcContext.from(context).principal().getName()));
		}

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Desk.class)
	@Import(Page.class)
	static class Gateway {

		@Bean
		JwtDecoder decoder() {
			return HttpUsersTests::decode;
		}

		@Bean
		ReactiveJwtDecoder reactiveDecoder() {
			return (token) -> Mono.fromSupplier(() -> decode(token));
		}

	}

	@RestController
	static class Page {

		private final Desk desk;

		Page(Desk desk) {
			this.desk = desk;
		}

		@GetMapping("/who")
		Mono<String> who() {
			return this.desk.who();
		}

	}

}
