package io.rpcnet.deploy.demo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.deploy.support.Document;
import io.rpcnet.deploy.support.KeptCluster;
import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the demo's main job on the smallest cluster. {@link DemoIT} has the slow
 * variations.
 */
class SmallDemoIT {

	private static final byte[] TEXT = Document.text(1, 100_000);

	@TempDir
	private Path directory;

	@Test
	void countsTheWordsOfAFile() throws Exception {
		Path text = Files.write(this.directory.resolve("text"), TEXT);
		try (KeptCluster cluster = KeptCluster.start(this.directory, new byte[0], "--directors", "1", "--workers", "1",
				text.toString())) {
			Document.assertResult(cluster.nextResult(), text.toString(), TEXT);
			assertThat(Script.run(Map.of("RPCNET_MANAGEMENT_URL", cluster.actuator("worker-1")), "health-check"))
				.isEqualTo(new Result(0, "health: yes\n", ""));
			assertThat(cluster.log()).doesNotContain("--enable-native-access");
		}
		String log = Files.readString(KeptCluster.nodesLog(this.directory));
		assertThat(log).contains("Drained in").doesNotContain(" ERROR ");
		if (System.getProperty("quick") == null) {
			assertThat(log).contains("Starting AOT-processed SampleWorkerApplication");
		}
	}

}
