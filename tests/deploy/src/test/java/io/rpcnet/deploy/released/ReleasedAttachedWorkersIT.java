package io.rpcnet.deploy.released;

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

import io.rpcnet.deploy.support.KeptCluster;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;
import io.rpcnet.deploy.support.SteadyCalls;
import io.rpcnet.deploy.support.SteadyCalls.WordCount;
import io.rpcnet.deploy.support.UpdatedNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Attaches a worker of the last release to today's director, and the reverse. Needs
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
		attach(ReleasedSamples.build(), TODAY);
	}

	@Test
	void todaysWorkerAttachesToReleasedDirector() throws Exception {
		attach(TODAY, ReleasedSamples.build());
	}

	private void attach(Path workerProject, Path directorProject) throws Exception {
		try (UpdatedNode director = new UpdatedNode("director-1", this.directory);
				UpdatedNode worker = new UpdatedNode("worker-1", this.directory)) {
			List<String> settings = new ArrayList<>(UpdatedNode.membership(director.gossip()));
			settings.add("--rpcnet.director.attach.[*]=text.WordCount");
			director.start(directorProject, settings);
			await().atMost(TIMEOUT).untilAsserted(() -> assertThat(log(director)).contains("Started "));
			worker.start(workerProject, List.of("--rpcnet.node.attach-to=" + director.rpc()));
			await().atMost(TIMEOUT).untilAsserted(() -> assertThat(log(director)).contains("worker-1 is attached"));
			assertThatCommandListsTheWorker(director);
			assertThatCallsArriveAndTopShowsThem(director);
			assertThatWorkerLeaves(worker, director);
		}
	}

	private void assertThatCallsArriveAndTopShowsThem(UpdatedNode director) throws Exception {
		Path shown = this.directory.resolve("top.txt");
		Process top = command(director, "top").redirectErrorStream(true).redirectOutput(shown.toFile()).start();
		try (ConfigurableApplicationContext client = SteadyCalls.client(this.directory,
				List.of("--rpcnet.cluster.enabled=false", "--rpcnet.client.directors=" + director.rpc(),
						"--rpcnet.client.timeout=1m"))) {
			await().atMost(TIMEOUT).untilAsserted(() -> {
				assertThat(client.getBean(WordCount.class).count("tea".getBytes()).block().get("worker").asString())
					.isEqualTo("worker-1");
				assertThat(Files.readString(shown)).containsPattern("localhost +director-1 +\\d")
					.containsPattern("director-1 +worker-1 +\\d");
			});
		}
		finally {
			top.destroyForcibly().onExit().join();
		}
	}

	private void assertThatCommandListsTheWorker(UpdatedNode director) throws Exception {
		ProcessBuilder list = command(director);
		// On a busy machine, a node may need more than a second for its first response
		await().atMost(TIMEOUT).untilAsserted(() -> {
			Result listed = Script.result(list.start());
			assertThat(listed.out()).as(listed.toString()).containsPattern("worker-1 +attached +UP");
		});
	}

	private ProcessBuilder command(UpdatedNode director, String... arguments) throws Exception {
		Path certificates = KeptCluster.certificates(this.directory);
		String token = Script.run("dev-token", "--directory=" + certificates, "--permissions=rpcnet:read")
			.out()
			.strip();
		ProcessBuilder command = new ProcessBuilder(
				TODAY.resolve("rpcnet-cli/target/rpcnet").toAbsolutePath().toString(), "--to", director.rpc(),
				"--token", token);
		command.command().addAll(List.of(arguments));
		command.environment()
			.putAll(Map.of("JAVA_HOME", System.getProperty("java.home"), "XDG_CACHE_HOME",
					this.directory.resolve("cache").toString(), "RPCNET_DEV_DIRECTORY", certificates.toString()));
		return command;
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
