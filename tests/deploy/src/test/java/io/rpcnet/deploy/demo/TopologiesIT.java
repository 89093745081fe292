package io.rpcnet.deploy.demo;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import io.rpcnet.deploy.support.Document;
import io.rpcnet.deploy.support.KeptCluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Runs the demo with two clusters, of which one loses its workers in the middle of a
 * file.
 */
@Tag("slow")
class TopologiesIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(5);

	private static final byte[] TEXT = Document.text(4, 1_000_000);

	private static final int FIRST_PART = 1_000_000;

	@TempDir
	private Path directory;

	@Test
	void whenTheWorkersOfARegionAreKilledThenTheOtherOneCountsTheRest() throws Exception {
		killWorkers("regions", "east-worker-1", "west-worker-1");
	}

	@Test
	void whenTheWorkersOfASiteAreKilledThenTheCloudCountsTheRest() throws Exception {
		killWorkers("edge", "site-worker-1", "cloud-worker-1");
	}

	private void killWorkers(String topology, String killed, String other) throws Exception {
		Path pipe = this.directory.resolve("pipe");
		assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
		try (KeptCluster clusters = KeptCluster.start(this.directory, new byte[0], "--topology", topology, "--workers",
				"1", pipe.toString())) {
			try (OutputStream sender = Files.newOutputStream(pipe)) {
				sender.write(TEXT, 0, FIRST_PART);
				await().atMost(TIMEOUT).until(() -> clusters.log().contains(killed + " (process"));
				sender.write(TEXT, FIRST_PART, TEXT.length - FIRST_PART);
			}
			JsonNode result = clusters.nextResult();
			Document.assertResult(result, pipe.toString(), TEXT);
			assertThat(result.get("workers").propertyNames()).contains(killed, other);
		}
	}

}
