package io.rpcnet.deploy.released;

import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Upgrades directors and attached workers that relay tokens from the last release, under
 * load. The only properties that change are those of the steps in {@code CHANGELOG.md}.
 */
@Tag("released")
class ReleasedRelayIT {

	private static final String LIST_DIRECTORS = "--rpcnet.security.directors=" + RelayCluster.DIRECTOR;

	/** The certificates of the directors lack the host of {@code attach-to}. */
	private static final String IDENTIFY_DIRECTORS = "--rpcnet.client.ssl.peer-identities=" + RelayCluster.DIRECTOR;

	@TempDir(cleanup = CleanupMode.ON_SUCCESS)
	private Path directory;

	@Test
	void whenWorkersListTheDirectorsFirstThenTokensAreWithheldWithoutAFailedCall() throws Exception {
		try (RelayCluster cluster = new RelayCluster(this.directory, false)) {
			cluster.start();
			cluster.replaceWorkers(RelayCluster.OLD, LIST_DIRECTORS);
			assertThat(cluster.workersReceiveTheToken()).isTrue();
			cluster.replaceDirectors(RelayCluster.NEW);
			cluster.replaceWorkers(RelayCluster.NEW, LIST_DIRECTORS, IDENTIFY_DIRECTORS);
			assertThat(cluster.workersReceiveTheToken()).isFalse();
		}
	}

	@Test
	void whenWithholdingIsDisabledThenWorkersKeepRelayingWithoutAFailedCall() throws Exception {
		try (RelayCluster cluster = new RelayCluster(this.directory, true)) {
			cluster.start();
			cluster.replaceWorkers(RelayCluster.NEW, LIST_DIRECTORS, IDENTIFY_DIRECTORS);
			cluster.replaceDirectors(RelayCluster.NEW, "--rpcnet.director.withhold-tokens=false");
		}
	}

}
