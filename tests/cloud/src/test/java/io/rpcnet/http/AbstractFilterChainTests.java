package io.rpcnet.http;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for calls through Spring Security's filter chain and other filters. A subclass
 * chooses the web stack. The node is a director that also has its own services.
 * <p>
 * For {@code web.Lobby}, the filter chain permits all requests and ignores tokens. For
 * other contracts, it requires a token, a password or a session.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class AbstractFilterChainTests {

	static final String ORIGIN = "https://shop.example.org";

	static final String LOBBY = "/rpc/web.Lobby/**";

	/** Counts how often the filter chain has authorized a request. */
	static final AtomicInteger authorizations = new AtomicInteger();

	private static final String WHO = "web.Desk/v1/who";

	private static final String ECHO = "web.Desk/v1/echo";

	private static final String REMOTE_WHO = "remote.Archive/v1/who";

	private ConfigurableApplicationContext worker;

	ConfigurableApplicationContext director;

	WebNode node;

	abstract SpringApplicationBuilder application();

	/** Return how often the request of a short stream may be dispatched. */
	int maxDispatches() {
		return 1;
	}

	@BeforeAll
	void start(@TempDir Path certificates) {
		// Tokens are relayed only over TLS
		String[] tls = { "rpcnet.dev.enabled=true", "rpcnet.dev.directory=" + certificates };
		this.worker = WebNode.application(WebApplicationType.NONE, Worker.class).properties(tls).run();
		this.director = application().sources(Director.class)
			.properties(tls)
			.run("--rpcnet.node.role=director", "--rpcnet.director.forward=remote.*",
					"--rpcnet.cluster.seeds=127.0.0.1:"
							+ this.worker.getEnvironment().getProperty("local.rpcnet.cluster.port"),
					"--rpcnet.http.contracts=*", "--rpcnet.client.contracts.[remote.Archive].token.relay=true",
					"--server.http2.enabled=true", "--management.server.port=0",
					"--management.server.address=127.0.0.1");
		this.node = WebNode.of(this.director, "/shop/rpc");
		await().atMost(WebNode.SOON)
			.until(() -> this.node.post(REMOTE_WHO, "", Users.bearer("ada")).statusCode() == 200);
	}

	@AfterAll
	void stop() {
		this.director.close();
		this.worker.close();
	}

	@Test
	void tokenIdentifiesCallerAndGrantsItsScopes() {
		assertThat(this.node.post("web.Desk/v1/audit", "", Users.bearer("ada~audit")).body()).isEqualTo("\"ada\"");
		assertThat(this.node.post("web.Desk/v1/audit", "", Users.bearer("ada~read")).statusCode()).isEqualTo(403);
	}

	@Test
	void passwordIdentifiesCallerAndGrantsItsAuthorities() {
		assertThat(this.node.post("web.Desk/v1/audit", "", Users.password()).body()).isEqualTo("\"bob\"");
	}

	@Test
	void sessionIdentifiesCaller() {
		assertThat(this.node.post(WHO, "", session()).body()).isEqualTo("\"bob\"");
	}

	@Test
	void anonymousAuthenticationIsNotAuthenticated() {
		HttpResponse<String> response = this.node.post("web.Lobby/v1/who", "");
		assertThat(response.statusCode()).isEqualTo(401);
		assertThat(response.headers().allValues("WWW-Authenticate")).containsExactly("Bearer");
		assertThat(response.body()).contains("Authentication is required");
	}

	@Test
	void whenFilterChainIgnoresTokenThenNodeVerifiesIt() {
		assertThat(this.node.post("web.Lobby/v1/who", "", Users.bearer("ada")).body()).isEqualTo("\"ada\"");
		assertThat(this.node.post("web.Lobby/v1/who", "", Users.bearer(Users.FORGED)).statusCode()).isEqualTo(401);
	}

	@Test
	void directorPassesTokenToWorker() {
		assertThat(this.node.post(REMOTE_WHO, "", Users.bearer("eve")).body()).isEqualTo("\"eve\"");
	}

	@Test
	void directorRejectsSessionWithoutToken() {
		HttpResponse<String> response = this.node.post(REMOTE_WHO, "", session());
		assertThat(response.statusCode()).isEqualTo(401);
		assertThat(response.body()).contains("Authorization: Bearer <token>");
	}

	@Test
	void methodSecuritySeesCallerOfFilterChain() {
		assertThat(this.node.post("web.Desk/v1/administer", "", Users.password()).body()).isEqualTo("\"bob\"");
		assertThat(this.node.post("web.Desk/v1/administer", "", Users.bearer("ada")).statusCode()).isEqualTo(403);
	}

	@Test
	void handlerRelaysTokenThatFilterChainHasVerified() {
		assertThat(this.node.post("web.Relay/v1/who", "", Users.bearer("ada")).body()).isEqualTo("\"ada\"");
	}

	@Test
	void handlerRelaysTokenThatNodeHasVerified() {
		assertThat(this.node.post("web.Lobby/v1/relay", "", Users.bearer("ada")).body()).isEqualTo("\"ada\"");
	}

	@Test
	void handlerDoesNotRelayUnverifiedTokenThatAccompaniesSession() {
		HttpRequest.Builder call = this.node.call("web.Lobby/v1/relay", "", session()).headers(Users.bearer("eve"));
		assertThat(this.node.send(call).body()).isEqualTo("\"UNAUTHENTICATED\"");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { "who|{}", "count|{\"to\":3}", "unknown|{}" })
	void responseHasHeadersOfSpringSecurity(String method, String arguments) {
		HttpResponse<String> response = this.node.post("web.Desk/v1/" + method, arguments, Users.bearer("ada"));
		assertThat(response.headers().firstValue("Rpcnet-Request-Id")).isPresent();
		assertThat(response.headers().allValues("X-Content-Type-Options")).containsExactly("nosniff");
		assertThat(response.headers().allValues("Cache-Control")).singleElement().asString().contains("no-store");
	}

	@Test
	void streamPassesTheFilterChainInEachDispatch() {
		authorizations.set(0);
		assertThat(this.node.post("web.Desk/v1/count", "{\"to\":2}", Users.bearer("ada")).body())
			.containsSubsequence("data: 1\n", "data: 2\n", "event: complete\n");
		assertThat(authorizations).hasValueBetween(1, maxDispatches());
	}

	@Test
	void preflightRequestNeedsNoAuthentication() {
		assertThat(this.node.preflight(WHO, ORIGIN).headers().allValues("Access-Control-Allow-Origin"))
			.containsExactly(ORIGIN);
		assertThat(this.node.preflight(WHO, "https://other.example.org").statusCode()).isEqualTo(403);
	}

	@Test
	void callFromAllowedOriginHasCorsHeader() {
		HttpResponse<String> response = this.node
			.send(this.node.call(WHO, "", Users.bearer("ada")).header("Origin", ORIGIN));
		assertThat(response.body()).isEqualTo("\"ada\"");
		assertThat(response.headers().allValues("Access-Control-Allow-Origin")).containsExactly(ORIGIN);
	}

	@Test
	void messageAboutPathIncludesContextPath() {
		assertThat(this.node.post("web.Desk", "", Users.bearer("ada")).body()).contains("/shop/rpc/{contract}");
	}

	@ParameterizedTest
	@ValueSource(strings = { "/rpc", "/shop/rpc" })
	void managementPortDoesNotOfferContracts(String basePath) {
		int port = this.director.getEnvironment().getRequiredProperty("local.management.port", int.class);
		assertThat(new WebNode(port, basePath).post(WHO, "", Users.bearer("ada")).statusCode()).isEqualTo(404);
	}

	@ParameterizedTest
	@ValueSource(strings = { "text/plain", "application/x-www-form-urlencoded", "nonsense",
			"application/json;charset=unknown", "application/json;charset=UTF-16" })
	void otherContentTypeIsUnsupported(String type) {
		HttpRequest.Builder call = this.node.call(WHO, "{}", Users.bearer("ada")).setHeader("Content-Type", type);
		assertThat(this.node.send(call).statusCode()).isEqualTo(415);
	}

	@Test
	void callsStreamsAndRejectionsShareHttp2Connection() throws Exception {
		HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_2).build();
		// Only a request without a body upgrades the connection
		client.send(this.node.request("web.Lobby/v1/who").build(), BodyHandlers.discarding());
		String text = "\"" + "x".repeat(500_000) + "\"";
		// The client of JDK 17 misses a response that arrives before its upload has ended
		String rejected = text.substring(0, 1000);
		List<HttpResponse<String>> responses = Stream
			.of(this.node.call(ECHO, "{\"text\":" + text + "}"), this.node.call("web.Desk/v1/count", "{\"to\":2000}"),
					this.node.call(REMOTE_WHO, "{}"), this.node.call("web.Desk/v1/unknown", rejected))
			.map((call) -> client.sendAsync(call.headers(Users.bearer("ada")).build(), BodyHandlers.ofString()))
			.toList()
			.stream()
			.map((response) -> response.orTimeout(1, TimeUnit.MINUTES).join())
			.toList();
		assertThat(responses).extracting(HttpResponse::version).containsOnly(HttpClient.Version.HTTP_2);
		assertThat(responses).extracting(HttpResponse::statusCode).containsExactly(200, 200, 200, 404);
		assertThat(responses.get(0).body()).isEqualTo(text);
		assertThat(responses.get(1).body()).containsSubsequence("data: 2000\n", "event: complete\n");
	}

	private String[] session() {
		return Users.session(this.node.post(WHO, "", Users.password()));
	}

	@EnableAutoConfiguration
	@Import({ Users.class, ArchiveService.class })
	static class Worker {

	}

	@EnableAutoConfiguration
	@EnableMethodSecurity
	@ImportRpcClients(types = Archive.class)
	@Import({ Users.class, DeskService.class, LobbyService.class, RelayService.class })
	static class Director {

	}

	@RpcContract(name = "remote.Archive")
	interface Archive {

		String who();

	}

	@RpcService
	static class ArchiveService implements Archive {

		@Override
		@RequiresPermission
		public String who() {
			return RpcContext.current().principal().getName();
		}

	}

	@RpcService
	@RpcContract(name = "web.Relay")
	public static class RelayService {

		private final Archive archive;

		RelayService(Archive archive) {
			this.archive = archive;
		}

		public String who() {
			try {
				return this.archive.who();
			}
			catch (RpcException ex) {
				return ex.status().name();
			}
		}

	}

	@RpcService
	@RpcContract(name = "web.Lobby")
	public static class LobbyService {

		private final RelayService relay;

		LobbyService(RelayService relay) {
			this.relay = relay;
		}

		public String who() {
			return RpcContext.current().principal().getName();
		}

		public String relay() {
			return this.relay.who();
		}

	}

}
