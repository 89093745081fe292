package io.rpcnet.deploy.released;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests a half-upgraded cluster of workers whose runners never return. Each of its two
 * members and two attached workers accepts one stream.
 */
@Tag("released")
class ReleasedEndlessRunnerIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	@TempDir
	private Path directory;

	@ParameterizedTest
	@CsvSource({ "strict, 1", "last-resort, 2" })
	void upgradedWorkersShareTheCallsOnlyAfterTheUpgradeStep(String mode, int streams) throws Exception {
		try (TeamCluster cluster = new TeamCluster()) {
			cluster.startEmpty(this.directory);
			cluster.startWorkers(TeamCluster.OLD, TeamProgram.CONSUMER);
			cluster.startWorkers(TeamCluster.NEW, TeamProgram.CONSUMER, "--rpcnet.lifecycle.readiness-mode=" + mode);
			assertStreams(streams, () -> cluster.callAsMember(TeamCluster.OLD, TeamProgram.ANY_WORKER));
			assertStreams(streams, () -> cluster.callAsMember(TeamCluster.NEW, TeamProgram.ANY_WORKER));
		}
	}

	// A new caller may be rejected before it has connected to all workers
	private static void assertStreams(int expected, Callable<String> caller) {
		await().atMost(TIMEOUT).untilAsserted(() -> assertThat(caller.call()).contains("open streams: " + expected));
	}

}
