package io.rpcnet.cli;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NodesCommand}.
 */
class NodesCommandTests {

	private final StubCluster cluster = new StubCluster((route, argument) -> """
			[{"node": {"id": "attached/shop/1", "label": "shop-17", "role": "worker", "state": "UP"},
			"status": "UNAUTHENTICATED", "failure": "Send a bearer token."}]""");

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	@Test
	void whenAttachedWorkerSeesAnAnonymousCallerThenItIsListedWithItsState() {
		CommandRun run = this.cluster.run();
		assertThat(run.out()).containsPattern("shop-17 +attached +UP");
		assertThat(run.err()).contains("shop-17 reports no details", "'rpcnet.security.directors'")
			.doesNotContain("bearer token");
	}

}
