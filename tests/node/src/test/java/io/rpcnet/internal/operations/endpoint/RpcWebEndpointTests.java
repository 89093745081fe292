package io.rpcnet.internal.operations.endpoint;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.List;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.AuditEventRepository;
import org.springframework.boot.actuate.audit.InMemoryAuditEventRepository;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

import io.rpcnet.NodesExtension;
import io.rpcnet.lifecycle.RpcDrain;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the requests by which {@link RpcWebEndpoint} changes something, on the port
 * of the application and on one of its own.
 */
class RpcWebEndpointTests {

	private static final String SAME = "server";

	private static final String SEPARATE = "management";

	private static final String RESUMED = "{\"changed\":false,\"drain\":\"ACTIVE\"}";

	private static final String UNRESTRICTED = "--management.endpoint.rpcnet.access=unrestricted";

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withGossip()
		.webServer()
		.properties("rpcnet.server.enabled=true", "rpcnet.node.tags.old=yes",
				"management.endpoints.web.exposure.include=rpcnet");

	private static final HttpClient client = HttpClient.newHttpClient();

	private static ConfigurableApplicationContext same;

	private static ConfigurableApplicationContext separate;

	@BeforeAll
	static void start() {
		same = nodes.start(Node.class, "--server.forward-headers-strategy=native", UNRESTRICTED);
		separate = nodes.start(Node.class, "--management.server.port=0", "--management.server.address=127.0.0.1",
				"--management.endpoints.web.cors.allowed-origins=https://ops.example.com",
				"--management.endpoints.web.cors.allowed-methods=GET,POST");
	}

	private static HttpResponse<String> post(String port, String path, String body, String... headers)
			throws IOException, InterruptedException {
		return post(port.equals(SAME) ? same : separate, port, path, body, headers);
	}

	private static HttpResponse<String> post(ConfigurableApplicationContext node, String port, String path, String body,
			String... headers) throws IOException, InterruptedException {
		HttpRequest.Builder request = HttpRequest
			.newBuilder(URI.create("http://127.0.0.1:%s/actuator/rpcnet/%s"
				.formatted(node.getEnvironment().getProperty("local." + port + ".port"), path)))
			.POST(HttpRequest.BodyPublishers.ofString(body));
		if (headers.length > 0) {
			request.headers(headers);
		}
		return client.send(request.build(), BodyHandlers.ofString());
	}

	@Test
	void whenAccessIsNotSetThenTheApplicationsPortRejectsActionsAndSaysWhatToSet() throws Exception {
		assertThatActionsAreRejected("--spring.main.web-application-type=servlet");
	}

	@Test
	@Tag("slow")
	void whenAccessIsNotSetThenWebFluxRejectsActions() throws Exception {
		assertThatActionsAreRejected("--spring.main.web-application-type=reactive");
	}

	private static void assertThatActionsAreRejected(String webStack) throws Exception {
		try (ConfigurableApplicationContext node = nodes.start(Node.class, webStack)) {
			for (HttpResponse<String> response : List.of(post(node, SAME, "drain", ""),
					post(node, SAME, "drain", "{}", "Content-Type", "application/json"))) {
				assertThat(response.statusCode()).isEqualTo(405);
				assertThat(response.body()).contains("'management.endpoint.rpcnet.access' to 'unrestricted'");
			}
			assertThat(node.getBean(RpcDrain.class).state()).isEqualTo(RpcDrain.State.ACTIVE);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "application/json", "application/json;charset=UTF-8",
			"application/vnd.spring-boot.actuator.v3+json", "application/vnd.spring-boot.actuator.v2+json" })
	void actionsAreTakenAsJsonToo(String type) throws Exception {
		for (String port : List.of(SAME, SEPARATE)) {
			assertThat(post(port, "resume", "").body()).isEqualTo(RESUMED);
			for (String body : List.of("", "{}", "{\"reason\":\"done\"}")) {
				assertThat(post(port, "resume", body, "Content-Type", type).body()).isEqualTo(RESUMED);
			}
			assertThat(post(port, "reload", "", "Content-Type", type).statusCode()).isEqualTo(200);
			assertThat(post(port, "nothing", "{}", "Content-Type", type).statusCode()).isEqualTo(404);
		}
	}

	@ParameterizedTest
	@CsvSource({ "server,https://page.example.com,cross-site,403", "server,https://ops.example.com,same-site,403",
			"server,https://page.example.com,,403", "server,null,,403",
			"server,https://ops.example.com,same-origin,200", "management,https://ops.example.com,cross-site,200",
			"management,https://ops.example.com,,200", "management,https://page.example.com,cross-site,403" })
	void pagesOfOtherOriginsAreRejectedUnlessActuatorAllowsThem(String port, String origin, String site, int status)
			throws Exception {
		String[] headers = (site != null) ? new String[] { "Origin", origin, "Sec-Fetch-Site", site }
				: new String[] { "Origin", origin };
		assertThat(post(port, "resume", "", headers).statusCode()).isEqualTo(status);
	}

	@Test
	void whenAPageIsRejectedThenNothingChangesAndTheResponseSaysWhatToSet() throws Exception {
		String[] page = { "Origin", "https://page.example.com", "Content-Type", "application/json" };
		assertThat(post(SAME, "drain", "", page).body()).contains("'https://page.example.com'",
				"management.endpoints.web.cors.allowed-origins");
		assertThat(post(SAME, "tags", "{\"tags\":\"old=\"}", page).statusCode()).isEqualTo(403);
		assertThat(post(SAME, "resume", "").body()).isEqualTo(RESUMED);
		assertThat(event("RPC_ACTION_REFUSED").getData()).containsKeys("action", "reason")
			.hasEntrySatisfying("peer", (peer) -> assertThat(peer).asString().startsWith("/127.0.0.1:"));
	}

	@Test
	void pagesServedThroughAProxyAreOfTheSameOrigin() throws Exception {
		String[] headers = { "Origin", "https://ops.example.com", "X-Forwarded-Host", "ops.example.com",
				"X-Forwarded-Proto", "https", "X-Forwarded-Port", "443" };
		assertThat(post(SAME, "resume", "", headers).statusCode()).isEqualTo(200);
		headers[3] = "other.example.com";
		assertThat(post(SAME, "resume", "", headers).statusCode()).isEqualTo(403);
	}

	@Test
	@Tag("slow")
	void actionsWorkWhenWebFluxAppliesForwardedHeaders() throws Exception {
		try (ConfigurableApplicationContext node = nodes.start(Node.class,
				"--spring.main.web-application-type=reactive", "--server.forward-headers-strategy=framework",
				UNRESTRICTED)) {
			assertThat(post(node, SAME, "resume", "", "X-Forwarded-For", "192.0.2.1").body()).isEqualTo(RESUMED);
		}
	}

	@Test
	void whenTagsChangeThenTheAuditEventSaysWhichAndFromWhere() throws Exception {
		post(SAME, "tags", "{\"tags\":\"canary=yes,old=\"}", "Content-Type", "application/json");
		assertThat(event("RPC_TAGS").getData()).containsEntry("before", "canary=,old=yes")
			.containsEntry("after", "canary=yes,old=")
			.hasEntrySatisfying("peer", (peer) -> assertThat(peer).asString().startsWith("/127.0.0.1:"));
	}

	@Test
	void whenDrainIsRepeatedThenThereIsOneAuditEvent() throws Exception {
		Instant before = Instant.now();
		for (String action : List.of("drain", "drain", "drain", "resume")) {
			post(SAME, action, "");
		}
		AuditEventRepository events = same.getBean(AuditEventRepository.class);
		Awaitility.await().until(() -> !events.find(null, before, "RPC_RESUME").isEmpty());
		assertThat(events.find(null, before, "RPC_DRAIN")).hasSize(1);
	}

	private static AuditEvent event(String type) {
		AuditEventRepository events = same.getBean(AuditEventRepository.class);
		Awaitility.await().until(() -> !events.find(null, null, type).isEmpty());
		return events.find(null, null, type).get(0);
	}

	@EnableAutoConfiguration
	static class Node {

		@Bean
		AuditEventRepository auditEvents() {
			return new InMemoryAuditEventRepository();
		}

	}

}
