package io.rpcnet.deploy.released;

import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Upgrades directors and attached workers that relay tokens from the last release, under
 * load.
 */
@Tag("released")
class ReleasedRelayIT {

	@TempDir(cleanup = CleanupMode.ON_SUCCESS)
	private Path directory;

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void noCallLosesItsUser(boolean workersRelay) throws Exception {
		try (RelayCluster cluster = new RelayCluster(this.directory, workersRelay)) {
			cluster.start();
			// Both orders, so that each version serves the other
			if (workersRelay) {
				cluster.upgradeWorkers();
				cluster.upgradeDirectors();
			}
			else {
				cluster.upgradeDirectors();
				cluster.upgradeWorkers();
			}
			assertThat(cluster.workersReceiveTheToken()).isEqualTo(workersRelay);
		}
	}

}
