package io.rpcnet.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;

import io.rsocket.exceptions.CustomRSocketException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.internal.cli.json.JsonReader;
import io.rpcnet.internal.cli.terminal.Terminal;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the commands that show and change a cluster.
 */
class ClusterCommandsTests {

	private final Instant now = Instant.now();

	/** How often the metrics were requested. */
	private final AtomicInteger queried = new AtomicInteger();

	private final StubCluster cluster = new StubCluster(this::response);

	private @Nullable String response(String route, String argument) {
		return switch (route) {
			case "rpcnet.Health.health" -> "{\"healthy\":true,\"version\":\"1.4.2\"}";
			case "rpcnet.Node.change" -> "{\"changed\":true,\"drain\":\"DRAINED\"}";
			case "rpcnet.Node.views" ->
				"""
						[{"node": {"id": "a", "label": "worker-1", "role": "worker", "state": "UP", "applicationVersion": "1.4.2",
						"contracts": [{"name": "shop.Stock", "version": 1}]}, "view": %s},
						{"node": {"id": "b", "label": "worker-2", "role": "worker", "state": "DRAINING",
						"applicationVersion": "1.4.1", "contracts": [{"name": "shop.Stock", "version": 1}]}, "view": %s},
						{"node": {"id": "c", "label": "old\\n", "role": "worker", "state": "UP"}, "status": "UNIMPLEMENTED",
						"failure": "Route 'rpcnet.Node.view' does not exist"},
						{"node": {"id": "d", "label": "worker-4", "role": "worker", "state": "UP"}, "status": "UNAVAILABLE",
						"failure": "No connection."}]"""
					.formatted(view(argument, 1), view(argument, 2));
			default -> null;
		};
	}

	private String view(String name, int worker) {
		boolean second = worker == 2;
		return switch (name) {
			case "\"calls\"" -> second ? "{\"time\": \"%s\"}".formatted(this.now.minusSeconds(300))
					: calls(this.queried.getAndIncrement());
			case "\"node\"" -> second ? "{\"drain\": \"DRAINED\", \"drainSince\": \"%s\"}"
				.formatted(this.now.minus(Duration.ofMinutes(14))) : "{\"drain\": \"ACTIVE\"}";
			case "\"cluster\"" -> "{\"members\": [{}, {}], \"failed\": [{\"label\": \"worker-3\", \"time\": \"%s\"}]}"
				.formatted(this.now);
			case "\"certificates\"" ->
				"""
						{"certificates": [{"bundle": "node", "subject": "CN=worker", "notBefore": "%s", "notAfter": "%s"}]}"""
					.formatted(this.now.minus(Duration.ofDays(300)), this.now.plus(Duration.ofDays(second ? 20 : 60)));
			default -> "{}";
		};
	}

	/** Return the metrics of worker-1 after some seconds. */
	private String calls(int seconds) {
		return """
				{"time": "%s", "received": [{"contract": "rpcnet.Health", "requests": %d},
				{"contract": "shop.Stock", "requests": %d, "failures": %d, "within": {"1": %d, "10": %d}}],
				"sent": [{"node": "worker-2", "requests": %d, "within": {"5": %d}}]}""".formatted(
				this.now.plusSeconds(seconds), seconds * 77, seconds * 212, seconds * 2, seconds * 100, seconds * 211,
				seconds * 40, seconds * 40);
	}

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	@Test
	void listsNodesWithTheirCalls() {
		CommandRun run = this.cluster.run();
		assertThat(run.out().lines()).containsExactly(
				"NODE      ROLE    STATE        VERSION  CALLS/S  FAILED  P99      SERVICES",
				"worker-1  worker  UP           1.4.2    212      0.9 %   ≤ 10 ms  shop.Stock",
				"worker-2  worker  DRAINING     1.4.1    0        -       -        shop.Stock",
				"old\\n     worker  UP           -        -        -       -        -",
				"worker-4  worker  UNAVAILABLE  -        -        -       -        -");
		assertThat(run.err().lines()).containsExactly(
				"! worker-2 has been drained for 14 min. Run the 'resume' script on that node, or 'rpcnet resume worker-2' if you have the 'rpcnet:control' permission.",
				"! worker-4 does not respond: No connection.");
	}

	@Test
	void nodeThatDoesNotTrustTheConnectedNodeIsNotReportedAsUnresponsive() {
		try (StubCluster worker = new StubCluster((route, argument) -> """
				[{"node": {"id": "a", "label": "worker-1", "state": "UP"}, "status": "UNAUTHENTICATED",
				"failure": "'rpcnet.security.directors' does not list the director"}]""")) {
			assertThat(worker.run().err()).contains("worker-1 denies access", "Connect to a director")
				.doesNotContain("does not respond");
		}
	}

	@Test
	void printsAnObjectForEachNode() {
		assertThat(this.cluster.run("--json").out().lines()).hasSize(4)
			.first()
			.asString()
			.endsWith("\"callsPerSecond\":212,\"failed\":\"0.9 %\",\"p99\":\"≤ 10 ms\"}");
	}

	@Test
	void topShowsWhoCallsWhomUntilThePipeIsClosed() {
		ByteArrayOutputStream shown = new ByteArrayOutputStream() {

			@Override
			public void flush() throws IOException {
				if (toString(StandardCharsets.UTF_8).contains("worker-2  40")) {
					throw new IOException("closed");
				}
			}

		};
		PrintStream out = new PrintStream(shown, false, StandardCharsets.UTF_8);
		Terminal terminal = new Terminal(InputStream.nullInputStream(), out, out);
		assertThat(new RpcNetCommand(terminal).run(this.cluster.arguments("top"))).isZero();
		assertThat(shown.toString(StandardCharsets.UTF_8)).endsWith("worker-1  worker-2  40       0 %     ≤ 5 ms\n");
	}

	@Test
	void checkNamesEachProblemAndItsRunbook() {
		CommandRun run = this.cluster.run("check");
		assertThat(run.status()).isEqualTo(1);
		assertThat(run.out())
			.contains("yes  Can the nodes be reached?", "worker-4 does not respond: No connection.",
					"worker-3 failed at ", "(seen by worker-1, worker-2)", "1.4.1: worker-2",
					"worker-2: 'CN=worker' of bundle 'node' expires on ", "the runbook 'A certificate expires'",
					"worker-2 is DRAINED for 14 min. Run the 'resume' script on that node",
					"worker-2 is 5 min behind this machine", "the runbook 'Clocks differ'")
			.contains("Not checked (no report): old\\n", "Not checked (no response): worker-4")
			.doesNotContain("worker-1: 'CN=worker'", "old\\n does not respond");
	}

	@Test
	void checkNamesACertificateWithoutASubject() {
		String nodes = """
				[{"node": {"label": "worker-1"}, "view": {"certificates": [{"bundle": "node", "subject": "",
				"alternativeNames": ["DNS:rpcnet-node"], "notBefore": "%1$s", "notAfter": "%1$s"}]}}]"""
			.formatted(this.now.minusSeconds(60));
		try (StubCluster queried = new StubCluster(
				(route, argument) -> route.equals("rpcnet.Node.views") ? nodes : "{}")) {
			assertThat(queried.run("check").out()).contains("worker-1: 'DNS:rpcnet-node' of bundle 'node' expires on ");
		}
	}

	@Test
	void checkKeepsTheReleasedQuestionsInJson() {
		assertThat(this.cluster.run("check", "--json").out().lines())
			.map((line) -> JsonReader.read(line).at("question").text())
			.containsExactly("Can the nodes be reached?", "Do they answer?", "Do all nodes answer?",
					"Are all nodes back that failed in the last ten minutes?", "Do all nodes see the same members?",
					"Can nodes connect to the ones that they call?",
					"Do nodes with the same services have the same version?",
					"Are all certificates valid for long enough?", "Do all nodes take calls?",
					"Are directors connected to the other regions?", "Do all clocks agree?");
	}

	@Test
	void changesNodes() {
		assertThat(this.cluster.run("drain", "worker-2", "--wait").out()).isEqualTo("worker-2: DRAINED\n");
		assertThat(this.cluster.run("weight", "worker-2", "10").out()).isEqualTo("worker-2: weight 10\n");
		assertThat(this.cluster.run("drain").err()).contains("'drain' needs the label of a node");
		assertThat(this.cluster.requests()).containsExactly(
				"rpcnet.Node.change {\"action\":\"drain\",\"node\":\"worker-2\"}",
				"rpcnet.Node.change {\"action\":\"weight\",\"node\":\"worker-2\",\"weight\":10}");
	}

	@Test
	void nodesThatShowNothingToTheCallerAreNotCalledDown() {
		try (StubCluster queried = new StubCluster((route, argument) -> switch (route) {
			case "rpcnet.Health.health" -> "{}";
			case "rpcnet.Node.views" -> """
					[{"node": {"label": "worker-1"}, "view": {}},
					{"node": {"label": "director-1"}, "status": "UNAUTHENTICATED", "failure": "Who is it?"}]""";
			default -> null;
		})) {
			CommandRun run = queried.run("check");
			assertThat(run.status()).isEqualTo(3);
			assertThat(run.out()).contains("yes  Do all nodes respond?",
					"unknown  Are all clocks synchronized?\n     Not checked (access denied): director-1\n");
			assertThat(run.err()).contains("Access to director-1 through this node was denied");
			assertThat(queried.run("check", "--json").out()).endsWith(
					"""
							{"question":"Do all clocks agree?","yes":false,"unknown":true,"unchecked":["Not checked (access denied): director-1"]}
							""");
		}
	}

	@Test
	void whenNodeIsAMemberThenCheckDoesNotReportASingleNode() {
		try (StubCluster alone = new StubCluster((route, argument) -> """
				[{"node": {"label": "worker-1"}, "view": {"members": [{"label": "worker-1"}]}}]""")) {
			assertThat(alone.run("check").err()).isEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "dns:localhost:7945", "dns:///localhost:7945" })
	void whenAddressHasTheDnsPrefixThenAdviceNamesThePlainAddress(String address) {
		CommandRun run = CommandRun.of("describe", "--plain", "--to", address);
		assertThat(run.status()).isEqualTo(1);
		assertThat(run.err()).contains("does not support the prefix of '%s'".formatted(address),
				"Use 'localhost:7945'");
	}

	@Test
	void memberWithoutListenerIsNotChecked() {
		try (StubCluster queried = new StubCluster((route, argument) -> switch (route) {
			case "rpcnet.Health.health" -> "{}";
			case "rpcnet.Node.views" -> """
					[{"node": {"label": "worker-1"}, "view": {}}, {"node": {"label": "web", "role": "client"}},
					{"node": {"label": "batch", "role": "peer"}}]""";
			default -> null;
		})) {
			assertThat(queried.run("check").status()).isZero();
			assertThat(queried.run("check", "--skip-clients").status()).isZero();
		}
	}

	@Test
	void whenPipeIsClosedThenCheckStillFails() throws IOException {
		OutputStream closed = OutputStream.nullOutputStream();
		closed.close();
		assertThat(new RpcNetCommand(CommandRun.terminal(closed)).run(this.cluster.arguments("check"))).isEqualTo(1);
	}

	@Test
	void whenAllWorkersAreDrainingThenThatIsTheCause() {
		try (StubCluster director = new StubCluster((route, argument) -> route
			.equals("rpcnet.Catalog.contract") ? "{}" : """
					{"members": [{"label": "w1", "state": "DRAINING", "contracts": [{"name": "shop.Stock"}]}]}""")) {
			assertThat(director.run("call", "shop.Stock.count").err()).contains("'shop.Stock' are draining: w1");
			assertThat(director.run("describe", "shop.Stock.count").err()).contains("are draining: w1");
			assertThat(director.run("call", "shop.Till.add").err()).contains("None of the queried nodes has",
					"connect to it with --to");
			assertThat(director.run("describe", "shop.Till").err()).contains("connect to it with --to");
		}
	}

	@Test
	void whenCatalogIsMissingThenWarnsOnceAndRejectsFiles() {
		try (StubCluster node = new StubCluster((route, argument) -> route.equals("shop.Stock.count") ? "3" : null)) {
			assertThat(node.run("call", "shop.Stock.count").err()).isEmpty();
			assertThat(node.run("call", "shop.Stock.count", "item=tea", "2").err())
				.contains("'rpcnet.Catalog' is not available", "sent unchecked")
				.hasLineCount(1);
			assertThat(node.run("call", "shop.Stock.count", "@f.txt").status()).isEqualTo(2);
		}
	}

	@Test
	void whenCatalogIsDeniedThenAdviceNamesThePermission() {
		try (StubCluster node = new StubCluster((route, argument) -> {
			throw route.startsWith("rpcnet.") ? error(0x303, "PERMISSION_DENIED", "Needs 'catalog:read'.")
					: error(0x301, "INVALID_ARGUMENT", "Must be called with request-stream.");
		})) {
			assertThat(node.run("call", "shop.Stock.watch", "tea").err().lines()).hasSize(2)
				.allSatisfy((line) -> assertThat(line).contains("'rpcnet.Catalog' is denied", "catalog:read")
					.doesNotContain("rpcnet describe"));
		}
	}

	private static RuntimeException error(int code, String status, String message) {
		return new CustomRSocketException(code, "{\"status\":\"%s\",\"message\":\"%s\"}".formatted(status, message));
	}

}
