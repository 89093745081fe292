package io.rpcnet.deploy.released;

import java.nio.file.Path;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Business errors, baggage, one-way calls, the limits of a method and the peer identities
 * of a contract, with a node of the last release in each position.
 */
@Tag("released")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedTeamsIT {

	private static final String OUTCOME = ": 2 left, acme, rpcnet/resource_exhausted, 50 notes";

	private final TeamCluster cluster = new TeamCluster();

	@BeforeAll
	void start(@TempDir Path directory) throws Exception {
		this.cluster.start(directory);
	}

	@AfterAll
	void stop() {
		this.cluster.close();
	}

	@ParameterizedTest
	@CsvSource({ "new, new", "new, old", "old, new" })
	void callsThroughDirectorBehaveAlike(String caller, String director) throws Exception {
		assertThat(this.cluster.callThrough(caller, director)).contains("new-member" + OUTCOME,
				"new-attached" + OUTCOME, "old-member" + OUTCOME, "old-attached" + OUTCOME,
				"payouts: rpcnet/unavailable");
	}

	@ParameterizedTest
	@ValueSource(strings = { "new", "old" })
	void directCallsBehaveAlike(String caller) throws Exception {
		assertThat(this.cluster.callAsMember(caller, "new-member,old-member",
				"--rpcnet.client.contracts" + TeamCluster.ONLY_OTHERS))
			.contains("new-member" + OUTCOME, "old-member" + OUTCOME, "payouts: rpcnet/unavailable");
	}

}
