package io.rpcnet;

import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import io.rsocket.RSocket;
import io.rsocket.core.RSocketConnector;
import io.rsocket.metadata.WellKnownMimeType;
import io.rsocket.transport.netty.client.TcpClientTransport;
import io.rsocket.util.DefaultPayload;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.readiness.ClusterReadiness;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for liveness and readiness probes over HTTP, as Kubernetes sends them. */
class HealthProbesTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withGossip()
		.webServer()
		.properties("management.endpoint.health.show-details=always", "spring.main.banner-mode=off");

	private static final HttpClient http = HttpClient.newHttpClient();

	private static ConfigurableApplicationContext worker;

	@BeforeAll
	static void startWorker() {
		worker = nodes.start(Application.class);
	}

	@Test
	void workerIsAliveAndReady() {
		assertThat(get(worker, "/actuator/health/liveness")).startsWith("200");
		assertThat(get(worker, "/actuator/health/readiness")).startsWith("200");
		assertThat(get(worker, "/actuator/health")).startsWith("200").contains("\"rpcnet\"", "\"rpcnetCluster\"");
		assertThat(members(worker, "liveness")).containsExactly("livenessState", "rpcnet");
		assertThat(members(worker, "readiness")).containsExactly("readinessState", "rpcnetCluster");
	}

	private static List<String> members(ConfigurableApplicationContext node, String group) {
		return Stream.of("livenessState", "readinessState", "rpcnet", "rpcnetCluster", "ping")
			.filter((name) -> node.getBean(HealthEndpointGroups.class).get(group).isMember(name))
			.toList();
	}

	@Test
	void directorIsReadyOnceAWorkerIsThere() {
		try (ConfigurableApplicationContext director = nodes.start(Application.class, "--rpcnet.node.role=director")) {
			assertThat(get(director, "/actuator/health/readiness")).startsWith("503");
			assertThat(get(director, "/actuator/health/rpcnetCluster")).startsWith("503")
				.contains("OUT_OF_SERVICE", "rpcnet.cluster.readiness.min-workers");
			assertThat(get(director, "/actuator/health/liveness")).startsWith("200");
			String seed = "127.0.0.1:" + director.getEnvironment().getRequiredProperty("local.rpcnet.cluster.port");
			try (ConfigurableApplicationContext joining = nodes.start(Application.class, "--rpcnet.node.role=worker",
					"--rpcnet.cluster.startup=fail-fast", "--rpcnet.cluster.seeds=" + seed)) {
				assertThat(joining.isRunning()).isTrue();
				Awaitility.await()
					.atMost(Duration.ofSeconds(15))
					.until(() -> get(director, "/actuator/health/readiness").startsWith("200"));
			}
		}
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(strings = { "--rpcnet.node.role=director", "--rpcnet.node.role=worker",
			"--rpcnet.cluster.readiness.required-contracts=nobody",
			"--rpcnet.cluster.readiness.required-contracts=greeter", "--rpcnet.cluster.enabled=false" })
	void healthOverRSocketAgrees(String setting) {
		try (ConfigurableApplicationContext node = nodes.start(Application.class, setting)) {
			boolean ready = get(node, "/actuator/health/readiness").startsWith("200");
			assertThat(readyOverRSocket(node)).isEqualTo(ready);
			node.getBean(ClusterReadiness.class).setAccepting(false);
			assertThat(get(node, "/actuator/health/readiness")).startsWith("503");
			assertThat(readyOverRSocket(node)).isFalse();
		}
	}

	private static boolean readyOverRSocket(ConfigurableApplicationContext node) {
		InetSocketAddress address = node.getBean(RpcServer.class).address();
		RSocket connection = RSocketConnector.create()
			.metadataMimeType("message/x.rsocket.composite-metadata.v0")
			.dataMimeType("application/json")
			.connect(TcpClientTransport.create(address))
			.block();
		try {
			return connection.requestResponse(DefaultPayload.create(new byte[0], route("rpcnet.Health.ready")))
				.map((answer) -> answer.getDataUtf8().contains("\"ready\":true"))
				.block();
		}
		finally {
			connection.dispose();
		}
	}

	// The routing entry of composite metadata: its well-known type, its
	// length, and one tag
	private static byte[] route(String route) {
		byte[] tag = route.getBytes(StandardCharsets.UTF_8);
		byte[] entry = new byte[tag.length + 5];
		entry[0] = (byte) (0x80 | WellKnownMimeType.MESSAGE_RSOCKET_ROUTING.getIdentifier());
		entry[3] = (byte) (tag.length + 1);
		entry[4] = (byte) tag.length;
		System.arraycopy(tag, 0, entry, 5, tag.length);
		return entry;
	}

	@Test
	void nodeThatRejectsCallsIsAliveAndNotReady() {
		worker.getBean(ClusterReadiness.class).setAccepting(false);
		assertThat(get(worker, "/actuator/health/readiness")).startsWith("503");
		assertThat(get(worker, "/actuator/health/rpcnetCluster")).contains("draining");
		assertThat(get(worker, "/actuator/health/liveness")).startsWith("200");
		worker.getBean(ClusterReadiness.class).setAccepting(true);
		assertThat(get(worker, "/actuator/health/readiness")).startsWith("200");
	}

	@Test
	@Tag("slow")
	void nodeWithoutAClusterIsJudgedByItself() {
		try (ConfigurableApplicationContext node = nodes.start(Application.class, "--rpcnet.cluster.enabled=false",
				"--rpcnet.cluster.readiness.min-workers=2")) {
			assertThat(get(node, "/actuator/health/readiness")).startsWith("503");
			assertThat(get(node, "/actuator/health/rpcnetCluster")).contains("Available workers: 1");
		}
	}

	@Test
	void nodeWithABlockedEventLoopIsNotAlive() {
		Gate gate = new Gate();
		synchronized (gate) {
			worker.getBean(EventLoops.class).group().forEach((loop) -> loop.execute(gate::pass));
			assertThat(get(worker, "/actuator/health/liveness")).startsWith("503");
			assertThat(get(worker, "/actuator/health/rpcnet")).startsWith("503").contains("rpcnet-io-1");
			assertThat(get(worker, "/actuator/health/readiness")).startsWith("200");
		}
		Awaitility.await().until(() -> get(worker, "/actuator/health/liveness").startsWith("200"));
	}

	@Test
	@Tag("slow")
	void separateManagementPortRespondsAndSoDoTheAdditionalPaths() {
		try (ConfigurableApplicationContext node = nodes.start(Application.class, "--management.server.port=0",
				"--rpcnet.node.role=director", "--management.endpoint.health.probes.add-additional-paths=true")) {
			int management = node.getEnvironment().getRequiredProperty("local.management.port", Integer.class);
			assertThat(get(management, "/actuator/health/readiness")).startsWith("503");
			assertThat(get(management, "/actuator/health/liveness")).startsWith("200");
			assertThat(get(node, "/livez")).startsWith("200");
			assertThat(get(node, "/readyz")).startsWith("503");
		}
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(strings = { "management.health.rpcnet.enabled=false", "management.endpoint.health.access=none",
			"rpcnet.server.enabled=false", "management.health.defaults.enabled=false",
			"management.endpoint.health.group.readiness.show-details=never", "spring.main.lazy-initialization=true" })
	void switchingAPartOffDoesNotBreakTheStart(String setting) {
		try (ConfigurableApplicationContext node = nodes.start(Application.class, "--" + setting)) {
			assertThat(node.isRunning()).isTrue();
		}
	}

	@Test
	@Tag("slow")
	void whatIsSwitchedOffIsInNoGroup() {
		try (ConfigurableApplicationContext node = nodes.start(Application.class, "--rpcnet.node.role=director",
				"--management.health.rpcnet-cluster.enabled=false")) {
			assertThat(get(node, "/actuator/health/readiness")).startsWith("200");
			assertThat(get(node, "/actuator/health/rpcnetCluster")).startsWith("404");
		}
	}

	@Test
	@Tag("slow")
	void withoutProbesThereAreNoGroups() {
		try (ConfigurableApplicationContext node = nodes.start(Application.class,
				"--management.endpoint.health.probes.enabled=false")) {
			assertThat(node.getBean(HealthEndpointGroups.class).getNames()).isEmpty();
			assertThat(get(node, "/actuator/health/liveness")).startsWith("404");
			assertThat(get(node, "/actuator/health")).startsWith("200").contains("\"rpcnet\"", "\"rpcnetCluster\"");
		}
	}

	@Test
	@Tag("slow")
	void whatTheApplicationSaysOfAGroupWins() {
		try (ConfigurableApplicationContext node = nodes.start(Application.class, "--rpcnet.node.role=director",
				"--management.endpoint.health.group.readiness.include=readinessState",
				"--management.endpoint.health.group.liveness.exclude=rpcnet")) {
			assertThat(get(node, "/actuator/health/readiness")).startsWith("200");
			assertThat(members(node, "readiness")).containsExactly("readinessState");
			assertThat(members(node, "liveness")).doesNotContain("rpcnet");
		}
	}

	@Test
	@Tag("slow")
	void otherGroupsOfTheApplicationStayAsTheyAre() {
		try (ConfigurableApplicationContext node = nodes.start(Application.class,
				"--management.endpoint.health.group.mine.include=ping")) {
			assertThat(get(node, "/actuator/health/mine")).startsWith("200");
			assertThat(members(node, "mine")).containsExactly("ping");
		}
	}

	private static String get(ConfigurableApplicationContext application, String path) {
		return get(application.getEnvironment().getRequiredProperty("local.server.port", Integer.class), path);
	}

	private static String get(int port, String path) {
		try {
			HttpResponse<String> response = http.send(
					HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
					HttpResponse.BodyHandlers.ofString());
			return response.statusCode() + " " + response.body();
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	@RpcService
	public static class Greeter {

		public Mono<String> greet(String name) {
			return Mono.just("Hello " + name);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Greeter.class)
	static class Application {

	}

}
