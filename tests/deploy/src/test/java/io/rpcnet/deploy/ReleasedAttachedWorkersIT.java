package io.rpcnet.deploy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.deploy.Script.Result;
import io.rpcnet.deploy.SteadyCalls.WordCount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Attaches a worker of an earlier commit to today's director, and the reverse. Needs
 * {@code git} and {@code openssl}: {@code ./mvnw -Preleased verify}.
 */
@Tag("released")
class ReleasedAttachedWorkersIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final Path TODAY = Path.of("../..");

	@TempDir
	private Path directory;

	@Test
	void releasedWorkerAttachesToTodaysDirector() throws Exception {
		attach(ReleasedSamples.build(ReleasedSamples.LATEST), TODAY, "");
	}

	@Test
	void olderWorkerAttachesToTodaysDirector() throws Exception {
		attach(ReleasedSamples.build(ReleasedSamples.OLDER), TODAY, "worker-1 reports no details");
	}

	@Test
	void todaysWorkerAttachesToReleasedDirector() throws Exception {
		attach(TODAY, ReleasedSamples.build(ReleasedSamples.LATEST), "");
	}

	private void attach(Path workerProject, Path directorProject, String remark) throws Exception {
		try (UpdatedNode director = new UpdatedNode("director-1", this.directory);
				UpdatedNode worker = new UpdatedNode("worker-1", this.directory)) {
			List<String> settings = new ArrayList<>(UpdatedNode.membership(director.gossip()));
			settings.add("--rpcnet.director.attach.[*]=text.WordCount");
			director.start(directorProject, settings);
			await().atMost(TIMEOUT).untilAsserted(() -> assertThat(log(director)).contains("Started "));
			worker.start(workerProject, List.of("--rpcnet.node.attach-to=" + director.rpc()));
			await().atMost(TIMEOUT).untilAsserted(() -> assertThat(log(director)).contains("worker-1 is attached"));
			assertThatCallsArrive(director);
			assertThatCommandListsTheWorker(director, remark);
			assertThatWorkerLeaves(worker, director);
		}
	}

	private void assertThatCallsArrive(UpdatedNode director) {
		try (ConfigurableApplicationContext client = SteadyCalls.client(this.directory,
				List.of("--rpcnet.cluster.enabled=false", "--rpcnet.client.directors=" + director.rpc(),
						"--rpcnet.client.timeout=1m"))) {
			assertThat(client.getBean(WordCount.class).count("tea".getBytes()).block().get("worker").asString())
				.isEqualTo("worker-1");
		}
	}

	private void assertThatCommandListsTheWorker(UpdatedNode director, String remark) throws Exception {
		Path certificates = KeptCluster.certificates(this.directory);
		String token = Script.run("dev-token", "--directory=" + certificates, "--permissions=rpcnet:read")
			.out()
			.strip();
		Map<String, String> environment = Map.of("JAVA_HOME", System.getProperty("java.home"), "XDG_CACHE_HOME",
				this.directory.resolve("cache").toString(), "RPCNET_DEV_DIRECTORY", certificates.toString());
		String command = TODAY.resolve("rpcnet-cli/target/rpcnet").toAbsolutePath().toString();
		// On a busy machine, a node may need more than a second for its first response
		await().atMost(TIMEOUT).untilAsserted(() -> {
			Result listed = Script.run(environment, command, "--to", director.rpc(), "--token", token);
			assertThat(listed.out()).as(listed.toString()).containsPattern("worker-1 +attached +UP");
			assertThat(listed.err()).contains(remark);
		});
	}

	private void assertThatWorkerLeaves(UpdatedNode worker, UpdatedNode director) throws Exception {
		worker.close();
		assertThat(log(worker)).contains("0 requests and 0 streams were cut off");
		await().atMost(TIMEOUT).untilAsserted(() -> assertThat(log(director)).contains("Node worker-1 left"));
	}

	private String log(UpdatedNode node) throws Exception {
		return Files.readString(this.directory.resolve(node.label() + ".log"));
	}

}
