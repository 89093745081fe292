package io.rpcnet.cluster;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Node}.
 */
class NodeTests {

	private static final Node node = new Node("id-1", "orders-1", NodeRole.WORKER, NodeState.DRAINING, "zone", "region",
			"10.0.0.1:7945", "10.0.0.1:7946", List.of(new NodeContract("text.WordCount", 2)), 50, "1.0",
			Map.of("gpu", "true"), "orders", "https://10.0.0.1:8080", Map.of("shop.shelf", "3"));

	@Test
	void builderSetsEachValue() {
		assertThat(Node.builder("id-1", "orders-1")
			.role(NodeRole.WORKER)
			.state(NodeState.DRAINING)
			.zone("zone")
			.region("region")
			.rpcAddress("10.0.0.1:7945")
			.gossipAddress("10.0.0.1:7946")
			.contracts(List.of(new NodeContract("text.WordCount", 2)))
			.weight(50)
			.applicationVersion("1.0")
			.tags(Map.of("gpu", "true"))
			.application("orders")
			.webAddress("https://10.0.0.1:8080")
			.entries(Map.of("shop.shelf", "3"))
			.build()).isEqualTo(node);
	}

	@Test
	void builtNodeIsAPeerThatIsUpByDefault() {
		assertThat(Node.builder("id", "label").build()).isEqualTo(new Node("id", "label", NodeRole.PEER, NodeState.UP,
				null, null, null, "", List.of(), 100, null, Map.of()));
	}

	@Test
	void builderOfANodeKeepsWhatIsNotChanged() {
		assertThat(node.toBuilder().build()).isEqualTo(node);
		Node changed = node.toBuilder().weight(7).build();
		assertThat(changed.weight()).isEqualTo(7);
		assertThat(changed.toBuilder().weight(50).build()).isEqualTo(node);
	}

}
