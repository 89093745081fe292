package io.rpcnet.deploy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Runs the scripts for operators against answers of all kinds.
 */
class OperatorScriptsIT {

	@TempDir
	private Path home;

	@ParameterizedTest
	@ValueSource(strings = { "health-check", "cluster-health", "called-nodes", "check-worker-registered", "drain",
			"resume", "rolling-update" })
	void wrongUrlIsNamed(String script) throws Exception {
		try (StubActuator actuator = StubActuator.answering(404, "")) {
			Result result = Script.run(script, whatItNeeds(script, actuator.url() + "/wrong"));
			assertThat(result.status()).isEqualTo(1);
			assertThat(result.err()).contains(script + ": ", "/wrong/").endsWith(")?\n");
		}
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(strings = { "health-check", "cluster-health", "called-nodes", "check-worker-registered", "drain",
			"resume", "rolling-update" })
	void serverThatIsNotThereIsNamed(String script) throws Exception {
		Result result = Script.run(script, whatItNeeds(script, "--url=http://127.0.0.1:1/actuator"));
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.err()).contains(script + ": ", "no response from http://127.0.0.1:1/actuator: curl: (7)");
	}

	@ParameterizedTest
	@ValueSource(strings = { "health-check", "cluster-health", "called-nodes", "check-worker-registered", "drain",
			"resume", "rolling-update" })
	void helpAndMisuseExplain(String script) throws Exception {
		assertThat(Script.run(script, "--help")).satisfies((result) -> {
			assertThat(result.status()).isZero();
			assertThat(result.out()).startsWith("Usage: " + script).contains("--url", "--timeout", "by default");
		});
		for (List<String> wrong : List.of(List.of("--wrong"), List.of("--timeout"), List.of("--timeout=0"),
				List.of("--timeout", "soon"), List.of("one", "two"))) {
			Result result = Script.run(script, wrong.toArray(String[]::new));
			assertThat(result.status()).as(wrong.toString()).isEqualTo(2);
			assertThat(result.err()).startsWith(script + ": ").endsWith("(see " + script + " --help)\n");
		}
	}

	@Test
	void jsonIsReadHoweverItIsWritten() throws Exception {
		String json = """
				{ "members" : [
				\t{"tags":{"label":"no, \\"label\\": 1}"},"contracts":[{"name":"","version":1}],"rpcAddress":null,
				"state":"UP" , "gossipAddress":"[::1]:7946",\r
				"label":"a \\"b\\" \\\\ c\\/d \u5b57","role":"client"},
				{"role":"peer","rpcAddress":"h:1","label":"\\\\","state":"UP","tags":{},"id":"7-a"} ],"workersAvailable":1}""";
		try (StubActuator actuator = StubActuator.answering(200, json)) {
			assertThat(Script.run("cluster-health", actuator.url())).isEqualTo(new Result(0, """
					LABEL            ROLE    STATE  ADDRESS     ID
					a "b" \\ c/d \u5b57  client  UP     [::1]:7946  -
					\\                peer    UP     h:1         7-a
					Workers available: 1, required: 1
					""", ""));
			assertThat(Script.run("check-worker-registered", actuator.url(), "\\").out())
				.isEqualTo("\\ is registered\n");
			assertThat(Script.run("check-worker-registered", actuator.url(), "--timeout=1", "no").status())
				.isEqualTo(1);
		}
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "", "<html>{}</html>", "{\"workersAvailable\":1", "[1}", "\"", "{\"workersAvailable\":\"" })
	void responseThatIsNoJsonIsNamed(String text) throws Exception {
		try (StubActuator actuator = StubActuator.answering(200, text)) {
			Result result = Script.run("cluster-health", actuator.url());
			assertThat(result.status()).isEqualTo(1);
			assertThat(result.err()).endsWith("/rpcnet/cluster did not return valid JSON\n");
		}
	}

	@Test
	void workersThatCannotBeCalledOrHaveFailedAreNamed() throws Exception {
		String json = """
				{"members":[{"id":"1","label":"w1","role":"worker","state":"UP"}],"workersAvailable":1,
				"unreachable":[{"id":"1","label":"w1","reason":"10.0.0.7:8080 does not answer."}],
				"failed":[{"id":"2","label":"w2","role":"worker","time":"2026-12-20T11:00:00Z"}]}""";
		try (StubActuator actuator = StubActuator.answering(200, json)) {
			Result result = Script.run("cluster-health", actuator.url());
			assertThat(result.status()).isEqualTo(1);
			assertThat(result.err())
				.isEqualTo("cluster-health: w1 is unreachable from the queried node (10.0.0.7:8080 does not answer), "
						+ "w2 (2) failed at 2026-12-20T11:00:00Z and has not rejoined\n");
		}
	}

	@Test
	void restartedWorkerIsToldFromTheOneThatItReplaces() throws Exception {
		String json = """
				{"members":[{"id":"1e2","label":"w1","role":"worker","state":"UP"}],"workersAvailable":1}""";
		try (StubActuator actuator = StubActuator.answering(200, json)) {
			assertThat(Script.run("check-worker-registered", actuator.url(), "--replaces=100", "w1").out())
				.isEqualTo("w1 is registered\n");
			Result same = Script.run("check-worker-registered", actuator.url(), "--timeout=1", "--replaces", "1e2",
					"w1");
			assertThat(same.status()).isEqualTo(1);
			assertThat(same.err()).endsWith("within 1 s: it is still the worker with the id 1e2\n");
			assertThat(Script.run("check-worker-registered", actuator.url(), "--replaces=", "w1").status())
				.isEqualTo(2);
			assertThat(Script.run("check-worker-registered", actuator.url(), "w1", "--replaces").status()).isEqualTo(2);
		}
	}

	@Test
	void workerCountsOnlyIfTheDirectorCanCallIt() throws Exception {
		String json = """
				{"members":[{"id":"1","label":"w1","role":"worker","state":"UP"},{"id":"2","label":"w2","role":"worker",
				"state":"UP"},{"id":"3","label":"w2","role":"worker","state":"UP"}],"workersAvailable":1,"unreachable":[
				{"id":"1","label":"w1","reason":"h:1 does not answer."},{"id":"3","label":"w2","reason":"it died"}]}""";
		try (StubActuator actuator = StubActuator.answering(200, json)) {
			assertThat(Script.run("check-worker-registered", actuator.url(), "--timeout=1", "w1"))
				.isEqualTo(new Result(1, "", "check-worker-registered: w1 was not registered within 1 s: "
						+ "it is unreachable from the queried node (h:1 does not answer)\n"));
			assertThat(Script.run("check-worker-registered", actuator.url(), "w2").status()).isZero();
		}
	}

	@Test
	void calledNodesAreComparedByWhatWasAddedMeanwhile() throws Exception {
		Iterator<String> answers = List
			.of(counters("a, b", 1000, 1, 0) + counters("gone", 7, 7, 7) + counters("restarted", 100, 50, 9),
					counters("a, b", 1010, 3, 2) + counters("idle", 0, 0, 0) + counters("restarted", 4, 0.002, 0)
							+ "rpc_node_refusals_total{node=\"restarted\"} 3.0\n")
			.iterator();
		try (StubActuator actuator = StubActuator.answering(200, answers::next)) {
			assertThat(Script.run("called-nodes", actuator.url(), "--seconds=1")).isEqualTo(new Result(0, """
					NODE          CALLS    FAILED   MEAN MS   REFUSED
					a, b             10         2     200.0         0
					restarted         4         0       0.5         3
					idle              0         0         -         0
					""", ""));
		}
	}

	private static String counters(String node, int calls, double seconds, int failures) {
		return """
				rpc_node_latency_seconds_bucket{node="%1$s",le="1.0"} 5
				rpc_node_latency_seconds_count{node="%1$s"} %2$s
				rpc_node_latency_seconds_sum{node="%1$s"} %3$s
				rpc_node_failures_total{node="%1$s"} %4$s
				""".formatted(node, calls, seconds, (double) failures);
	}

	@Test
	void nodeThatCallsNoOthersIsNamed() throws Exception {
		try (StubActuator actuator = StubActuator.answering(200, "up 1\n")) {
			assertThat(Script.run("called-nodes", actuator.url(), "--seconds=1").err())
				.startsWith("called-nodes: the node at ")
				.endsWith(" does not call other nodes\n");
		}
	}

	@Test
	void labelsAreComparedAsText() throws Exception {
		try (StubActuator actuator = StubActuator.answering(200, worker("1e2"))) {
			assertThat(Script.run("check-worker-registered", actuator.url(), "1e2").status()).isZero();
			assertThat(Script.run("check-worker-registered", actuator.url(), "--timeout=1", "100").status())
				.isEqualTo(1);
		}
	}

	@Test
	void optionsEndWithTwoDashes() throws Exception {
		try (StubActuator actuator = StubActuator.answering(200, worker("--help"))) {
			assertThat(Script.run("check-worker-registered", actuator.url(), "--", "--help").out())
				.isEqualTo("--help is registered\n");
			assertThat(Script.run("health-check", actuator.url(), "--").status()).isZero();
			assertThat(Script.run("drain", "--", "--wait").err()).startsWith("drain: unexpected '--wait'");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "health-check", "cluster-health", "called-nodes", "check-worker-registered", "drain",
			"resume", "rolling-update" })
	void scriptIsFoundThroughALink(String script) throws Exception {
		Path link = Files.createSymbolicLink(this.home.resolve(script), Script.DIRECTORY.resolve(script));
		assertThat(Script.run(link.toString(), "--help").out()).startsWith("Usage: " + script);
	}

	@Test
	void whatCurlSaysOfItsSettingsIsNoPartOfTheResponse() throws Exception {
		Files.writeString(this.home.resolve(".curlrc"), "verbose\nno-such-option\n");
		try (StubActuator actuator = StubActuator.answering(200, worker("w1"))) {
			assertThat(Script.run(Map.of("HOME", this.home.toString()), "cluster-health", actuator.url()).err())
				.isEmpty();
		}
	}

	@Test
	void nodeOnThisMachineIsAskedWithoutProxy() throws Exception {
		try (StubActuator actuator = StubActuator.answering(200, "");
				StubActuator proxy = StubActuator.answering(502, "")) {
			Files.writeString(this.home.resolve(".curlrc"), "noproxy = other.example.com\n");
			assertThat(Script.run(environment(proxy), "health-check", actuator.url()).out()).isEqualTo("health: yes\n");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "no_proxy", "NO_PROXY" })
	void nodeIsAskedWithoutProxyWhenTheEnvironmentSaysSo(String variable) throws Exception {
		try (StubActuator actuator = StubActuator.answering(200, "");
				StubActuator proxy = StubActuator.answering(502, "")) {
			Files.writeString(this.home.resolve(".curlrc"),
					"resolve = node.example.com:%d:127.0.0.1\n".formatted(actuator.port()));
			Map<String, String> environment = environment(proxy);
			String url = "--url=http://node.example.com:" + actuator.port();
			assertThat(Script.run(environment, "health-check", url).err()).contains("status 502");
			environment.put(variable, "example.com");
			assertThat(Script.run(environment, "health-check", url).out()).isEqualTo("health: yes\n");
		}
	}

	@Test
	void unhealthyNodeFailsItsProbeWithWhatItSays() throws Exception {
		try (StubActuator actuator = StubActuator.answering(503, "{\"status\":\"OUT_OF_SERVICE\"}")) {
			assertThat(Script.run("health-check", "--endpoint=ready", actuator.url()))
				.isEqualTo(new Result(1, "", "health-check: ready: no: {\"status\":\"OUT_OF_SERVICE\"}\n"));
		}
	}

	@Test
	@SuppressWarnings("try")
	void probeWaitsUntilTheNodeIsLive() throws Exception {
		int port;
		try (StubActuator actuator = StubActuator.answering(503, "{\"status\":\"DOWN\"}")) {
			port = actuator.port();
			assertThat(Script.run("health-check", "--wait=1", actuator.url()))
				.isEqualTo(new Result(1, "", "health-check: health: no: {\"status\":\"DOWN\"}\n"));
		}
		Process waiting = Script.start(Map.of(), "health-check", "--wait", "--url=http://127.0.0.1:" + port);
		try (StubActuator actuator = StubActuator.answering(port, 200, "")) {
			assertThat(Script.result(waiting)).isEqualTo(new Result(0, "health: yes\n", ""));
		}
	}

	@Test
	void probeStopsWaitingWhenTheProcessEnds() throws Exception {
		Process node = new ProcessBuilder("sleep", "60").start();
		Process waiting = Script.start(Map.of("MAINPID", Long.toString(node.pid())), "health-check", "--wait=60",
				"--url=http://127.0.0.1:1");
		node.destroy();
		assertThat(Script.result(waiting).err()).contains("the process " + node.pid() + " has exited");
	}

	@ParameterizedTest
	@ValueSource(ints = { 401, 403, 404 })
	void probeDoesNotWaitForAWrongUrlOrCredentials(int status) throws Exception {
		try (StubActuator actuator = StubActuator.answering(status, "")) {
			assertThat(Script.run("health-check", "--wait", actuator.url()).status()).isEqualTo(2);
			assertThat(Script.run("health-check", actuator.url()).status()).isEqualTo(1);
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 401, 405, 500 })
	void otherStatusIsNamed(int status) throws Exception {
		try (StubActuator actuator = StubActuator.answering(status, "no")) {
			Result result = Script.run("drain", actuator.url());
			assertThat(result.status()).isEqualTo(1);
			assertThat(result.err()).contains("/rpcnet/drain responded with status " + status);
		}
	}

	@Test
	void updateIsRejectedBeforeItStopsTheOnlyNodeOfAContract() throws Exception {
		String json = """
				{"node":{"id":"1","label":"w1","role":"worker"},"members":[
				{"id":"1","label":"w1","role":"worker","state":"UP","contracts":[{"name":"shop.Stock","version":2},
				{"name":"shop.Stock","version":1},{"name":"shop.Orders","version":1}]},
				{"id":"2","label":"w2","role":"worker","state":"UP","contracts":[{"name":"shop.Stock","version":1}]}]}""";
		try (StubActuator actuator = StubActuator.answering(200, json)) {
			Result result = Script.run("rolling-update", whatItNeeds("rolling-update", actuator.url()));
			assertThat(result.status()).isEqualTo(1);
			assertThat(result.err()).startsWith("rolling-update: w1 is the only node with ")
				.contains("shop.Stock 2", "shop.Orders 1")
				.doesNotContain("shop.Stock 1");
		}
	}

	@Test
	void updateIsRejectedForANodeOfAnotherCluster() throws Exception {
		String json = """
				{"node":{"id":"1","label":"w1","role":"worker"},"members":[{"id":"2","label":"w2","state":"UP"}]}""";
		try (StubActuator actuator = StubActuator.answering(200, json)) {
			Result result = Script.run("rolling-update", whatItNeeds("rolling-update", actuator.url()));
			assertThat(result.status()).isEqualTo(1);
			assertThat(result.err()).startsWith("rolling-update: w1 (").contains("is not in the cluster of ");
		}
	}

	@Test
	void drainedNodeCanBeUpdatedWhileNothingElseIsWrong() throws Exception {
		String json = """
				{"node":{"id":"1","label":"w1","role":"worker"},"drain":"DRAINED","workersAvailable":1,"members":[
				{"id":"1","label":"w1","role":"worker","state":"DRAINING"},
				{"id":"2","label":"w2","role":"worker","state":"%s"}]}""";
		try (StubActuator actuator = StubActuator.answering(200, json.formatted("UP"))) {
			assertThat(Script.run("rolling-update", drainedNode(actuator)).err())
				.startsWith("rolling-update: stopped at w1: the --restart command failed");
		}
		try (StubActuator actuator = StubActuator.answering(200, json.formatted("DRAINING"))) {
			assertThat(Script.run("rolling-update", drainedNode(actuator)).err())
				.startsWith("rolling-update: the cluster is not healthy: w1 is DRAINING, w2 is DRAINING.");
		}
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource({ "true, 1, did not rejoin within 2 s: its application is not ready",
			"false, 0, w1: ready with version 2" })
	void updateStopsAtANodeThatIsNotReadyIfItsPredecessorWas(boolean wasReady, int status, String message,
			@TempDir Path files) throws Exception {
		String json = """
				{"node":{"id":"%s","label":"w1","role":"worker","applicationVersion":"2"},"ready":%s,"status":"UP",
				"drain":"DRAINED","workersAvailable":1,"members":[{"id":"%1$s","label":"w1","role":"worker","state":"UP"}]}""";
		Path restarted = files.resolve("restarted");
		try (StubActuator actuator = StubActuator.answering(200,
				() -> Files.exists(restarted) ? json.formatted(2, false) : json.formatted(1, wasReady))) {
			Result result = Script.run("rolling-update", actuator.url(), "--to=2", "--watch=0", "--timeout=2",
					"--restart=touch '%s'".formatted(restarted), actuator.url().replace("--url=", ""));
			assertThat(result.out() + result.err()).contains(message);
			assertThat(result.status()).isEqualTo(status);
		}
	}

	private static String[] drainedNode(StubActuator actuator) {
		return Stream.concat(Stream.of("--watch=0"), Stream.of(whatItNeeds("rolling-update", actuator.url())))
			.toArray(String[]::new);
	}

	@ParameterizedTest
	@CsvSource({ "--ca, --ca", "--authority, --authority", "--ca, --authority", "--authority, --ca" })
	void certificatesOfOneAuthorityHaveTheirOwnNames(String first, String second) throws Exception {
		assumeThat(isOnPath("openssl")).as("openssl is on the PATH").isTrue();
		String ca = this.home.resolve("ca").toString();
		Script.run("make-certificates", first + "=" + ca, this.home.resolve("directors").toString(), "rpcnet-director",
				"10.0.0.7");
		Script.run("make-certificates", second, ca, this.home.resolve("workers").toString());
		assertThat(Script.run("/bin/sh", "-c", "cd '%s' && %s".formatted(this.home, """
				openssl verify -CAfile workers/trust/ca.crt directors/certs/tls.crt
				openssl x509 -noout -checkhost rpcnet-director -in directors/certs/tls.crt
				openssl x509 -noout -checkhost rpcnet-director -in workers/certs/tls.crt
				openssl x509 -noout -checkip 10.0.0.7 -in directors/certs/tls.crt
				""")).out()).isEqualTo("""
				directors/certs/tls.crt: OK
				Hostname rpcnet-director does match certificate
				Hostname rpcnet-director does NOT match certificate
				IP 10.0.0.7 does match certificate
				""");
	}

	@ParameterizedTest
	@CsvSource({ "--ca, --ca", "--ca, --authority", "--authority, --ca" })
	void secondCaIsAUsageError(String first, String second) throws Exception {
		Result result = Script.run("make-certificates", first, this.home.resolve("one").toString(), second,
				this.home.resolve("two").toString(), this.home.resolve("workers").toString());
		assertThat(result.status()).isEqualTo(2);
		assertThat(result.err()).contains("--ca (alias: --authority) can be given only once");
		assertThat(this.home).isEmptyDirectory();
	}

	@ParameterizedTest
	@ValueSource(strings = { "--namespace=rpcnet", "--serial=", "--serial=7B34O1", "--serial=5f --serial=60", "one two",
			"--url=http://localhost one" })
	void incompleteOrMistypedRevocationIsAUsageError(String arguments) throws Exception {
		Result result = Script.run("revoke-on-kubernetes", arguments.split(" "));
		assertThat(result.status()).isEqualTo(2);
		assertThat(result.err()).endsWith("(see revoke-on-kubernetes --help)\n");
	}

	@Test
	@Tag("slow")
	void scriptsAreCleanForShellcheck() throws Exception {
		assumeThat(isOnPath("shellcheck")).as("shellcheck is on the PATH").isTrue();
		List<String> command = new ArrayList<>(List.of("shellcheck", "--external-sources", "--shell=sh"));
		try (Stream<Path> scripts = Files.list(Script.DIRECTORY)) {
			scripts.sorted().map(Path::toString).forEach(command::add);
		}
		for (String example : List.of("replace-worker", "install-worker", "update-cluster", "update-kubernetes",
				"runbooks", "kubernetes-runbooks", "checklists")) {
			command.add("../../src-docs/src/docs/examples/%s.sh".formatted(example));
		}
		assertThat(Script.result(new ProcessBuilder(command).start())).isEqualTo(new Result(0, "", ""));
	}

	private Map<String, String> environment(StubActuator proxy) {
		return new HashMap<>(Map.of("HOME", this.home.toString(), "http_proxy", "http://127.0.0.1:" + proxy.port(),
				"no_proxy", "", "NO_PROXY", ""));
	}

	private static String worker(String label) {
		return """
				{"members":[{"label":"%s","role":"worker","state":"UP"}],"workersAvailable":1}""".formatted(label);
	}

	private static boolean isOnPath(String command) throws Exception {
		return new ProcessBuilder("sh", "-c", "command -v " + command).start().waitFor() == 0;
	}

	private static String[] whatItNeeds(String script, String url) {
		return switch (script) {
			case "check-worker-registered" -> new String[] { url, "--timeout=2", "worker-1" };
			case "rolling-update" -> new String[] { url, "--to=2", "--restart=false", url.replace("--url=", "") };
			default -> new String[] { url, "--timeout=2" };
		};
	}

}
