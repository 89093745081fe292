package io.rpcnet.internal.cluster;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeFailed;
import io.rpcnet.cluster.NodeJoined;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.cluster.TestNodes;
import io.rpcnet.internal.net.HostAndPort;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ReusedAddresses}.
 */
@ExtendWith(OutputCaptureExtension.class)
class ReusedAddressesTests {

	private static final String WARNING = "leads only to unknown members";

	private final ClusterView view = new ClusterView(node("self"));

	private final LostMembers lost = new LostMembers(() -> 0);

	private final ReusedAddresses reused = new ReusedAddresses(this.view, this.lost,
			() -> List.of(new HostAndPort("stored", 7946), new HostAndPort("stored-2", 7946)));

	@BeforeEach
	void loseMembers() {
		this.view.update("member", node("member"));
		Stream.of("lost", "lost-2", "seed").forEach((label) -> this.lost.changed(new NodeFailed(node(label))));
	}

	@ParameterizedTest
	@CsvSource({ "lost, self", "lost, self unknown", "stored, self unknown" })
	void whenAddressLeadsOnlyToUnknownMembersThenWarns(String host, String listed, CapturedOutput output) {
		join(at(host, "new", "staging-1"), listed);
		assertThat(output).contains(WARNING, host + ":7946", "staging-1", "rpcnet.cluster.namespace");
	}

	@ParameterizedTest
	@CsvSource({ "lost, self member", "lost, self lost-2 unknown", "lost, self dropped", "stored, self",
			"stored, self stored-2 unknown", "seed, self unknown", "other, self unknown" })
	void whenResponseIsToBeExpectedThenIsQuiet(String host, String listed, CapturedOutput output) {
		join(at(host, "new", "replacement"), listed);
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void whenLostMemberReturnsWithNewMembersThenIsQuiet(CapturedOutput output) {
		join(node("lost"), "self unknown");
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void whenLostMemberRestartsThenIsQuiet(CapturedOutput output) {
		join(at("lost", "new", "lost"), "self");
		this.lost.changed(new NodeFailed(at("generated", "111111", "shop-111111")));
		join(at("generated", "222222", "shop-222222"), "self");
		assertThat(output).doesNotContain(WARNING);
	}

	private void join(Node node, String listed) {
		Stream<String> others = Stream.of(listed.split(" "))
			.map((host) -> host.equals("dropped") ? "" : host + ":7946");
		this.reused.responded(node.gossipAddress(), "seed:7946"::equals,
				Stream.concat(Stream.of(node.gossipAddress()), others)::toList);
		this.reused.changed(new NodeJoined(node));
	}

	private static Node at(String host, String id, String label) {
		return Node.builder(id, label).application("shop").gossipAddress(host + ":7946").build();
	}

	private static Node node(String label) {
		return TestNodes.node(label, NodeRole.WORKER, NodeState.UP);
	}

}
