package io.rpcnet.deploy.released;

import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.deploy.released.MixedCluster.Build;

/**
 * Runs today's samples in one cluster with those of an earlier commit, under load. Needs
 * {@code git}: {@code ./mvnw -Preleased verify}.
 */
@Tag("released")
class ReleasedVersionsIT {

	private static final Build TODAY = new Build(Path.of("../.."), "today");

	@Test
	void noCallFailsWhileNodesAreReplacedOneByOneAndBack(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
			throws Exception {
		Build released = new Build(ReleasedSamples.build(ReleasedSamples.LATEST), "released");
		try (MixedCluster cluster = new MixedCluster(directory)) {
			cluster.start(released);
			cluster.replaceWorkersFirst(TODAY);
			// Clients are upgraded after all nodes
			cluster.assertThatClientGetsAnswers(released);
			cluster.replaceDirectorsFirst(released);
			// Not the order of the guide, but one that users choose, too
			cluster.replaceDirectorsFirst(TODAY);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { ReleasedSamples.WITHOUT_READINESS, ReleasedSamples.OLDER })
	void noCallFailsDuringRollingUpgradeFromOlderRelease(String revision,
			@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
		Build older = new Build(ReleasedSamples.build(revision), "older");
		try (MixedCluster cluster = new MixedCluster(directory)) {
			cluster.start(older);
			cluster.replaceWorkersFirst(TODAY);
			cluster.assertThatClientGetsAnswers(older);
		}
	}

}
