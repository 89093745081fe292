package io.rpcnet.deploy.released;

import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.deploy.released.MixedCluster.Build;

/**
 * Runs today's samples in one cluster with those of the last release, under load. Needs
 * {@code git}: {@code ./mvnw -Preleased verify}.
 */
@Tag("released")
class ReleasedVersionsIT {

	private static final Build TODAY = new Build(Path.of("../.."), "today");

	@Test
	void noCallFailsWhileNodesAreReplacedOneByOneAndBack(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
			throws Exception {
		Build released = new Build(ReleasedSamples.build(), "released");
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

}
