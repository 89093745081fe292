package io.rpcnet.deploy.released;

import java.nio.file.Path;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Business errors, baggage, the limits of a method and the peer identities of a contract,
 * with a node that lacks these features in each position.
 */
@Tag("released")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedOlderTeamsIT {

	private static final String OF_OLD_WORKER = "rpcnet/internal, no tenant, unlimited";

	private final TeamCluster cluster = new TeamCluster();

	@BeforeAll
	void start(@TempDir Path directory) throws Exception {
		this.cluster.start(ReleasedSamples.OLDER, directory);
	}

	@AfterAll
	void stop() {
		this.cluster.close();
	}

	@Test
	void newCallerThroughNewDirector() throws Exception {
		assertThat(this.cluster.callThrough(TeamCluster.NEW, TeamCluster.NEW)).contains(
				"new-member: 2 left, acme, rpcnet/resource_exhausted",
				"new-attached: 2 left, acme, rpcnet/resource_exhausted", "old-member: " + OF_OLD_WORKER,
				"old-attached: " + OF_OLD_WORKER, "payouts: rpcnet/unavailable");
	}

	@Test
	void newCallerThroughOldDirector() throws Exception {
		assertThat(this.cluster.callThrough(TeamCluster.NEW, TeamCluster.OLD)).contains(
				"new-member: 2 left, no tenant, rpcnet/resource_exhausted",
				"new-attached: 2 left, no tenant, rpcnet/resource_exhausted", "old-member: " + OF_OLD_WORKER,
				"payouts: paid");
	}

	@Test
	void oldCallerThroughNewDirector() throws Exception {
		assertThat(this.cluster.callThrough(TeamCluster.OLD, TeamCluster.NEW)).contains(
				"new-member: shop/out-of-stock, no tenant, rpcnet/resource_exhausted",
				"new-attached: shop/out-of-stock, no tenant, rpcnet/resource_exhausted", "payouts: rpcnet/unavailable");
	}

	@Test
	void newMemberCallsBothVersions() throws Exception {
		assertThat(this.cluster.callAsMember(TeamCluster.NEW, "new-member,old-member",
				"--rpcnet.client.contracts" + TeamCluster.ONLY_OTHERS))
			.contains("new-member: 2 left, acme, rpcnet/resource_exhausted", "old-member: " + OF_OLD_WORKER,
					"payouts: rpcnet/unavailable");
	}

	@Test
	void oldMemberCallsNewWorker() throws Exception {
		assertThat(this.cluster.callAsMember(TeamCluster.OLD, "new-member"))
			.contains("new-member: shop/out-of-stock, no tenant, rpcnet/resource_exhausted");
	}

}
