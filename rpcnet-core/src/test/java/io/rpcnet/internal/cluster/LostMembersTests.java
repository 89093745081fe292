package io.rpcnet.internal.cluster;

import java.time.Duration;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeFailed;
import io.rpcnet.cluster.NodeJoined;
import io.rpcnet.cluster.NodeLeft;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.cluster.TestNodes;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LostMembers}.
 */
class LostMembersTests {

	private static final Node node = node("a");

	private long now;

	private final LostMembers lost = new LostMembers(() -> this.now);

	@Test
	void memberThatFailedIsRememberedUntilItReturns() {
		this.lost.changed(new NodeFailed(node));
		assertThat(this.lost.addresses()).singleElement().hasToString("a:7946");
		this.lost.changed(new NodeJoined(node));
		assertThat(this.lost.addresses()).isEmpty();
	}

	@Test
	void memberThatLeftIsNotRemembered() {
		this.lost.changed(new NodeLeft(node));
		assertThat(this.lost.addresses()).isEmpty();
	}

	@Test
	void memberIsForgottenAfterADay() {
		this.lost.changed(new NodeFailed(node));
		this.now += Duration.ofHours(25).toNanos();
		assertThat(this.lost.addresses()).isEmpty();
		this.now -= Duration.ofHours(25).toNanos();
		assertThat(this.lost.addresses()).isEmpty();
	}

	@Test
	void onlyTheLastTwoHundredAreRemembered() {
		IntStream.range(0, 300).forEach((number) -> this.lost.changed(new NodeFailed(node("n" + number))));
		assertThat(this.lost.addresses()).hasSize(200).first().hasToString("n100:7946");
	}

	private static Node node(String label) {
		return TestNodes.node(label, NodeRole.WORKER, NodeState.UP);
	}

}
