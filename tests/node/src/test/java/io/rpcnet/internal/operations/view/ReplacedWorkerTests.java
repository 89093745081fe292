package io.rpcnet.internal.operations.view;

import java.util.List;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.NodesExtension;
import io.rpcnet.internal.cluster.TestMember;
import io.rpcnet.internal.operations.NodeManagement;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the failed workers in the cluster view, with real gossip.
 */
@Tag("slow")
class ReplacedWorkerTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip();

	@Test
	void whenTwoWorkersCrashThenEachNeedsANewWorker() {
		ConfigurableApplicationContext observer = this.nodes.start(Observer.class, "--rpcnet.cluster.enabled=true");
		NodeReport report = observer.getBean(NodeManagement.class).report();
		String seed = report.self().gossipAddress();
		try (TestMember running = TestMember.start("running", null, seed);
				TestMember one = TestMember.start("one", null, seed);
				TestMember two = TestMember.start("two", null, seed)) {
			Awaitility.await().atMost(SOON).until(() -> report.members().size() == 4 && running.labels().size() == 4);
			one.kill();
			two.kill();
			Awaitility.await()
				.atMost(SOON)
				.until(report.cluster()::view, (cluster) -> cluster.members().size() - cluster.suspected().size() == 2);
			try (TestMember three = TestMember.start("three", null, seed)) {
				awaitFailed(report, three, 3, 1);
				try (TestMember four = TestMember.start("four", null, seed)) {
					awaitFailed(report, four, 4, 0);
				}
			}
		}
	}

	private static void awaitFailed(NodeReport report, TestMember joined, int members, int failed) {
		Awaitility.await().atMost(SOON).untilAsserted(() -> {
			List<String> addresses = report.members().stream().map(Member::gossipAddress).toList();
			assertThat(addresses).hasSize(members).contains(joined.address());
			assertThat(report.cluster().view().failed()).hasSize(failed);
		});
	}

	@EnableAutoConfiguration
	static class Observer {

	}

}
