package io.rpcnet.security;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.security.oauth2.server.resource.autoconfigure.OAuth2ResourceServerProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.Order;
import org.springframework.http.MediaType;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2AuthenticatedPrincipal;
import org.springframework.security.oauth2.server.resource.introspection.BadOpaqueTokenException;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenIntrospector;
import org.springframework.security.oauth2.server.resource.introspection.RestClientOpaqueTokenIntrospector;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.client.RestClient;

import io.rpcnet.NodesExtension;
import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.cli.RpcNetCommand;
import io.rpcnet.client.RpcClient;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests with the opaque tokens of an {@link AuthorizationServer}. A director serves
 * {@code Front}, which relays to the {@code Desk} of a worker without a web server. An
 * attached worker serves {@code Kiosk}, and receives vouchers.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class OpaqueTokenTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withTls()
		.properties("server.address=127.0.0.1", "server.port=0");

	private static AuthorizationServer issuer;

	private static Path certificates;

	private static ConfigurableApplicationContext director;

	private static Desk desk;

	private static Kiosk kiosk;

	@BeforeAll
	static void start() {
		issuer = nodes
			.start(AuthorizationServer.class, (builder) -> builder.web(WebApplicationType.SERVLET),
					"--rpcnet.cluster.enabled=false", "--rpcnet.server.ssl.enabled=false")
			.getBean(AuthorizationServer.class);
		certificates = nodes.newDirectory();
		nodes.properties(issuer.properties())
			.properties("rpcnet.dev.enabled=true", "rpcnet.dev.directory=" + certificates, "rpcnet.client.timeout=1m",
					"rpcnet.client.wait-for-worker=1m", "rpcnet.security.default-rule=permit",
					"rpcnet.security.dpop-without-proof=rpc-only", "rpcnet.security.introspection.cache-time=500ms");
		ConfigurableApplicationContext worker = nodes.start(DeskService.class, "--rpcnet.node.label=worker");
		director = nodes.start(Director.class, (builder) -> builder.web(WebApplicationType.SERVLET),
				NodesExtension.seed(worker), "--rpcnet.node.role=director",
				"--rpcnet.director.forward=opaque.Desk,opaque.Kiosk", "--rpcnet.director.attach.[*]=opaque.Kiosk",
				"--rpcnet.http.contracts=opaque.*", "--rpcnet.http.anonymous=opaque.Desk",
				"--rpcnet.client.token.relay=true");
		nodes.start(KioskService.class, "--rpcnet.node.attach-to=" + address(),
				"--rpcnet.security.introspection.tokens=none");
		desk = director.getBean(RpcClientFactory.class).create(Desk.class);
		kiosk = director.getBean(RpcClientFactory.class).create(Kiosk.class);
		String token = issuer.issue("read");
		await().atMost(SOON).until(() -> overHttp(token), List.of(200, 200, 200)::equals);
	}

	@AfterEach
	void endOutage() {
		issuer.unavailable = false;
	}

	private static String address() {
		return director.getBean(RpcServer.class).advertisedAddress();
	}

	private static String as(String token, Supplier<String> call) {
		SecurityContextHolder.getContext()
			.setAuthentication(new TestingAuthenticationToken("user",
					new OAuth2AccessToken(OAuth2AccessToken.TokenType.BEARER, token, null, null), "user"));
		try {
			return call.get();
		}
		catch (RpcException ex) {
			return ex.status().name();
		}
		finally {
			SecurityContextHolder.clearContext();
		}
	}

	private static List<String> overRpc(String token) {
		return List.of(as(token, desk::who), as(token, kiosk::who));
	}

	private static List<Integer> overHttp(String token) {
		return Stream.of("Front", "Desk", "Kiosk").map((contract) -> post(contract, "who", token)).toList();
	}

	private static int post(String contract, String method, String token) {
		return RestClient.create()
			.post()
			.uri("http://127.0.0.1:{port}/rpc/opaque.{contract}/v1/{method}",
					director.getEnvironment().getProperty("local.server.port"), contract, method)
			.header("Authorization", "Bearer " + token)
			.contentType(MediaType.APPLICATION_JSON)
			.body("{}")
			.exchange((request, response) -> response.getStatusCode().value());
	}

	private static String rpcnet(String... arguments) throws IOException {
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
						System.getProperty("java.class.path"), RpcNetCommand.class.getName()));
		command.addAll(List.of(arguments));
		command.addAll(List.of("--to", address(), "--ca", certificates + "/ca.pem", "--certificate",
				certificates + "/node.pem", "--key", certificates + "/node-key.pem"));
		return new String(new ProcessBuilder(command).redirectErrorStream(true).start().getInputStream().readAllBytes(),
				StandardCharsets.UTF_8);
	}

	@Test
	void tokenWorksOnEachPathUntilItIsRevoked() {
		String token = issuer.issue("read");
		assertThat(overRpc(token)).containsOnly("ada");
		assertThat(overHttp(token)).containsOnly(200);
		issuer.revoke(token);
		await().atMost(SOON).untilAsserted(() -> assertThat(overRpc(token)).containsOnly("UNAUTHENTICATED"));
		assertThat(overHttp(token)).containsOnly(401);
	}

	@Test
	void introspectorOfTheGuideAcceptsOnlyAccessTokens() {
		issuer.logIn("access", "refresh", "id", "code");
		// The director has that introspector, and verifies the tokens for the kiosk
		assertThat(as("access", kiosk::who)).isEqualTo("ada");
		assertThat(Stream.of("refresh", "id", "code").map((token) -> as(token, kiosk::who)))
			.containsOnly("UNAUTHENTICATED");
	}

	@Test
	void commandCallsAlongAChain() throws IOException {
		assertThat(rpcnet("call", "opaque.Front.who", "--token=" + issuer.issue("read"))).contains("ada relays ada");
	}

	@Test
	void openMethodRejectsAnInvalidToken() {
		assertThat(as("unknown", desk::hours)).isEqualTo("UNAUTHENTICATED");
		assertThat(as("unknown", kiosk::hours)).isEqualTo("UNAUTHENTICATED");
		assertThat(post("Desk", "hours", "unknown")).isEqualTo(401);
	}

	@Test
	void dpopTokenWithoutProofCanBeAcceptedOnlyOverRpc() {
		String token = issuer.issue("read+bound");
		assertThat(overRpc(token)).containsOnly("ada");
		assertThat(overHttp(token)).containsOnly(401);
		assertThat(post("Desk", "hours", token)).isEqualTo(401);
	}

	@Test
	void tokenOfAnotherCertificateIsRejectedOnEachPath() {
		String token = issuer.issue("read+certified");
		assertThat(overRpc(token)).containsOnly("UNAUTHENTICATED");
		assertThat(overHttp(token)).containsOnly(401);
	}

	@Test
	void filterChainAuthenticatesOnlyTokensThatNeedNoProof() {
		assertThat(post("Front", "filtered", issuer.issue("read"))).isEqualTo(200);
		assertThat(post("Front", "filtered", issuer.issue("read+bound"))).isEqualTo(401);
		assertThat(post("Front", "filtered", "unknown")).isEqualTo(401);
	}

	@Test
	void outageIsUnavailableAndExplainedWithoutTheToken(CapturedOutput output) {
		String token = issuer.issue("read");
		issuer.unavailable = true;
		assertThat(overHttp(token)).containsOnly(503);
		assertThat(as(token, desk::hours)).isEqualTo("UNAVAILABLE");
		assertThat(as(token, kiosk::hours)).isEqualTo("UNAVAILABLE");
		await().atMost(SOON).untilAsserted(() -> {
			assertThat(overRpc(token)).containsOnly("UNAVAILABLE");
			assertThat(output).contains("Cannot look up (token)");
			assertThat(rpcnet("why"))
				.containsPattern("Desk.who fails on worker.*UNAVAILABLE\\s.*the issuer is unavailable");
		});
		assertThat(output).doesNotContain(token);
		issuer.unavailable = false;
		await().atMost(SOON).untilAsserted(() -> assertThat(overRpc(token)).containsOnly("ada"));
	}

	@RpcContract(name = "opaque.Desk")
	interface Desk {

		String who();

		String hours();

	}

	@RpcContract(name = "opaque.Kiosk")
	interface Kiosk {

		String who();

		String hours();

	}

	@RpcService
	@EnableAutoConfiguration
	static class DeskService implements Desk {

		@Override
		@RequiresPermission("read")
		public String who() {
			return RpcContext.current().principal().getName();
		}

		@Override
		public String hours() {
			return "open";
		}

	}

	@RpcService
	@EnableAutoConfiguration
	static class KioskService implements Kiosk {

		@Override
		public String hours() {
			return "open";
		}

		@Override
		@RequiresPermission("read")
		public String who() {
			return RpcContext.current().principal().getName();
		}

	}

	@RpcService
	@RpcContract(name = "opaque.Front")
	public static class Front {

		@RequiresPermission("read")
		public String who() {
			return RpcContext.current().principal().getName() + " relays " + desk.who();
		}

		@RequiresPermission("read")
		public String filtered() {
			return who();
		}

	}

	@EnableAutoConfiguration
	@Import(Front.class)
	static class Director {

		// An introspector that looks up users may depend on a typed client
		@RpcClient
		Desk users;

		@Bean
		@Order(1)
		SecurityFilterChain introspects(HttpSecurity http) {
			return http.securityMatcher("/rpc/opaque.Front/v1/filtered")
				.oauth2ResourceServer((server) -> server.opaqueToken(Customizer.withDefaults()))
				.build();
		}

		@Bean
		SecurityFilterChain leavesTokensToTheGateway(HttpSecurity http) {
			return http.csrf((csrf) -> csrf.disable()).build();
		}

		// tag::introspector[]
		@Bean
		OpaqueTokenIntrospector introspector(OAuth2ResourceServerProperties properties) {
			OAuth2ResourceServerProperties.Opaquetoken endpoint = properties.getOpaquetoken();
			String id = URLEncoder.encode(endpoint.getClientId(), StandardCharsets.UTF_8);
			String secret = URLEncoder.encode(endpoint.getClientSecret(), StandardCharsets.UTF_8);
			SimpleClientHttpRequestFactory requests = new SimpleClientHttpRequestFactory();
			requests.setConnectTimeout(Duration.ofSeconds(2));
			requests.setReadTimeout(Duration.ofSeconds(5));
			RestClient client = RestClient.builder()
				.requestFactory(requests)
				.defaultHeaders((headers) -> headers.setBasicAuth(id, secret))
				.build();
			OpaqueTokenIntrospector delegate = new RestClientOpaqueTokenIntrospector(endpoint.getIntrospectionUri(),
					client);
			return (token) -> {
				OAuth2AuthenticatedPrincipal principal = delegate.introspect(token);
				// Spring Authorization Server reports a type only for access tokens
				if (principal.getAttribute("token_type") == null) {
					throw new BadOpaqueTokenException("Not an access token");
				}
				return principal;
			};
		}
		// end::introspector[]

	}

}
