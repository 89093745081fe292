package io.rpcnet.deploy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;
import io.rpcnet.deploy.support.SteadyCalls;
import io.rpcnet.deploy.support.UpdatedNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Updates two directors and three workers with {@code rolling-update} while they are
 * called up to 200 times a second. Takes minutes: {@code ./mvnw -Pwhole verify}.
 */
@Tag("slow")
class RollingUpdateIT {

	/** On a busy machine, a single node needs more than a minute. */
	private static final Duration STARTUP = Duration.ofMinutes(5);

	private static final Map<String, UpdatedNode> nodes = new LinkedHashMap<>();

	@TempDir(cleanup = CleanupMode.ON_SUCCESS)
	private static Path directory;

	@RegisterExtension
	private static final TestExecutionExceptionHandler diagnosis = (context, failure) -> {
		for (UpdatedNode node : nodes.values()) {
			node.dumpThreads();
		}
		failure.addSuppressed(new IllegalStateException(
				"The logs and thread dumps are in %s. cluster-health: %s".formatted(directory, clusterHealth())));
		throw failure;
	};

	private static UpdateServer updates;

	private static SteadyCalls calls;

	@BeforeAll
	static void start() throws Exception {
		for (String label : List.of("director-1", "director-2", "worker-1", "worker-2", "worker-3")) {
			nodes.put(label, new UpdatedNode(label, directory));
		}
		updates = new UpdateServer((label, version) -> nodes.get(label).update(version, seeds()));
		for (UpdatedNode node : nodes.values()) {
			node.update("1", seeds());
		}
		calls = new SteadyCalls(directory, UpdatedNode.membership(seeds()));
	}

	@AfterAll
	static void stop() {
		calls.close();
		updates.close();
		nodes.values().forEach(UpdatedNode::close);
	}

	@BeforeEach
	void awaitHealth() {
		await().atMost(STARTUP)
			.untilAsserted(() -> assertThat(clusterHealth()).matches((health) -> health.status() == 0, "healthy"));
		calls.awaitAnswers();
		// On a busy machine, a node's first responses take longer than the script waits
		for (UpdatedNode node : nodes.values()) {
			await().atMost(Duration.ofMinutes(2)).until(() -> responds(node, "rpcnet") && responds(node, "prometheus"));
		}
	}

	@Test
	void goodVersionReachesAllNodesAndNoCallFails() throws Exception {
		Result result = update("2", nodes.values().stream());
		assertThat(result.status()).as(result.toString()).isZero();
		assertThat(result.out()).endsWith("\nAll nodes have version 2\n");
		assertThat(nodes.values()).extracting(UpdatedNode::version).containsOnly("2");
		assertThat(calls.failures()).isEmpty();
		assertThat(calls.answers()).isPositive();
	}

	@Test
	void versionThatDoesNotStartStopsAtTheFirstNodeAndNoCallFails() throws Exception {
		Result result = updateToBroken(UpdatedNode.DOES_NOT_START, "--timeout=15");
		assertThat(result.err()).contains("stopped at worker-1: it did not rejoin within 15 s: no response",
				"worker-1 does not respond at ");
		goBack(result);
		assertThat(calls.failures()).isEmpty();
	}

	// How many calls fail depends on how soon callers avoid the node
	@Test
	void versionThatFailsCallsIsDrainedAtTheFirstNode() throws Exception {
		Result result = updateToBroken(UpdatedNode.FAILS_CALLS);
		assertThat(result.err())
			.containsPattern("stopped at worker-1: (\\d+ of \\d+ calls failed.*\nFailures by type: \\w+ \\d"
					+ "|it handled \\d+ calls)")
			.contains("worker-1 was drained");
		assertThatCallsSucceedWithout("worker-1");
		goBack(result);
	}

	// As the runbook says, and not with the command that the script has printed
	@Test
	void versionWhoseHandlerFailsIsTakenBackByAnUpdateToTheOldOne() throws Exception {
		String before = nodes.get("worker-1").version();
		Result result = updateToBroken(UpdatedNode.LACKS_CLASS);
		// A scrape during a call may count it in only one of the two counters
		assertThat(result.err()).containsPattern(
				"stopped at worker-1: \\d+ of \\d+ calls failed \\([\\d.]+ %, baseline 0.0 %\\)\nFailures by type: internal \\d")
			.contains("worker-1 was drained");
		// The queried director learns the state by gossip
		await().atMost(Duration.ofMinutes(1))
			.untilAsserted(() -> assertThat(clusterHealth().err()).contains("worker-1 is DRAINING"));
		Result back = update(before, Stream.of(nodes.get("worker-1")));
		assertThat(back.status()).as(back.toString()).isZero();
		assertThat(clusterHealth().status()).isZero();
	}

	@Test
	void versionThatRejectsCallsIsDrainedAtTheFirstNode() throws Exception {
		// The script needs 200 calls on each old worker, also on a busy machine
		Result result = updateToBroken(UpdatedNode.REFUSES_PAYLOADS, "--watch=20");
		assertThat(result.err()).contains("stopped at worker-1: it handled 0 calls, while ", "worker-1 was drained");
		assertThatCallsSucceedWithout("worker-1");
		goBack(result);
	}

	private static Result updateToBroken(String version, String... options) throws Exception {
		String before = nodes.get("worker-1").version();
		Result result = update(version, nodes.values().stream().filter((node) -> node.label().startsWith("worker")),
				options);
		assertThat(result.status()).as(result.toString()).isEqualTo(1);
		assertThat(nodes.get("worker-1").version()).as(result.toString()).isEqualTo(version);
		assertThat(nodes.get("worker-2").version()).as(result.toString()).isEqualTo(before);
		assertThat(nodes.get("worker-3").version()).isEqualTo(before);
		return result;
	}

	private static Result update(String version, Stream<UpdatedNode> updated, String... options) throws Exception {
		Stream<String> arguments = Stream.of("--to", version, "--restart", updates.command(), "--watch=5",
				"--timeout=" + STARTUP.toSeconds(), "--url", nodes.get("director-2").actuator());
		return Script.run("rolling-update",
				Stream.of(arguments, Stream.of(options), updated.map(UpdatedNode::actuator))
					.flatMap((part) -> part)
					.toArray(String[]::new));
	}

	private static void assertThatCallsSucceedWithout(String drained) {
		assertThat(nodes.get(drained).isAlive()).isTrue();
		calls.awaitAnswers();
		await().atMost(Duration.ofMinutes(1)).until(() -> calls.answers() > 1000);
		assertThat(calls.failures()).isEmpty();
	}

	// Runs the command that the script has printed
	private static void goBack(Result stopped) throws Exception {
		String command = stopped.err().lines().filter((line) -> line.startsWith("  LABEL=")).findFirst().orElseThrow();
		Result result = Script.result(new ProcessBuilder("sh", "-c", command).start());
		assertThat(result.status()).as(result.toString()).isZero();
		assertThat(nodes.get("worker-1").version()).isEqualTo(nodes.get("worker-2").version());
	}

	private static Result clusterHealth() throws Exception {
		return Script.run("cluster-health", "--min-workers=3", "--url", nodes.get("director-2").actuator());
	}

	private static boolean responds(UpdatedNode node, String endpoint) throws Exception {
		ProcessBuilder curl = new ProcessBuilder("curl", "-fs", "-m", "2", "--noproxy", "*",
				node.actuator() + "/" + endpoint);
		return Script.result(curl.start()).status() == 0;
	}

	private static String seeds() throws IOException {
		return nodes.get("director-1").gossip() + "," + nodes.get("director-2").gossip();
	}

}
