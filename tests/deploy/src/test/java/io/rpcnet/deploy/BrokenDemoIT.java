package io.rpcnet.deploy;

import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests {@code ./demo --break}.
 */
@Tag("slow")
class BrokenDemoIT {

	@Test
	void brokenWorkerIsExplained(@TempDir Path directory) throws Exception {
		Script.Result result = Script.run(KeptCluster.environment(directory),
				Path.of("../../demo").toAbsolutePath().toString(), "--break", "--workers", "2");
		assertThat(result.out()).as(result.err())
			.contains("text.WordCount.count times out on", "worker-2", "Waiting in Database.query(");
		assertThat(result.status()).isZero();
	}

}
