package io.rpcnet.internal.balancer.strategy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.rpcnet.cluster.Node;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.balancer.strategy.SimulatedNodes.Simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/**
 * Tests for {@link Rendezvous}: the node that each key belongs to.
 */
class RendezvousTests {

	private static final List<String> KEYS = IntStream.range(0, 5000).mapToObj((i) -> "customer-" + i).toList();

	private final SimulatedNodes nodes = new SimulatedNodes(Duration.ZERO);

	private final List<NodeConnection> added = new ArrayList<>();

	@Test
	void eachNodeHasAsManyKeys() {
		addFive();
		assertThat(shares().values()).hasSize(5).allSatisfy((share) -> assertThat(share).isCloseTo(0.2, within(0.02)));
	}

	@Test
	void keysFollowWeights() {
		add("canary", "1", 1);
		add("stable", "2", 9);
		assertThat(shares().get("1")).isCloseTo(0.1, within(0.02));
	}

	@Test
	void whenANodeIsGoneThenOnlyItsOwnKeysMove() {
		addFive();
		Map<String, String> before = owners();
		this.added.get(2).retire();
		Map<String, String> after = owners();
		assertThat(after.values()).doesNotContain("2");
		before.values().removeIf("2"::equals);
		assertThat(after).containsAllEntriesOf(before);
	}

	@Test
	void whenANodeRestartsWithItsLabelThenItHasItsKeysBack() {
		addFive();
		Map<String, String> before = owners();
		this.added.get(2).retire();
		add("node-2", "new", 100);
		before.replaceAll((key, owner) -> "2".equals(owner) ? "new" : owner);
		assertThat(owners()).isEqualTo(before);
	}

	@Test
	void nodesWithTheSameLabelShareTheKeys() {
		IntStream.range(0, 4).forEach((i) -> add("node", "" + i, 100));
		assertThat(shares()).hasSize(4);
	}

	@Test
	void whenTheNodeIsOverloadedThenTheNextOneGetsTheKey() {
		addFive();
		List<Simulated> called = IntStream.range(0, 30).mapToObj((i) -> this.nodes.begin("hot")).toList();
		Map<Simulated, Long> calls = called.stream()
			.collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
		assertThat(calls).hasSize(2);
		assertThat(calls.get(called.get(0))).isGreaterThan(10);
	}

	private void addFive() {
		IntStream.range(0, 5).forEach((i) -> add("node-" + i, "" + i, 100));
	}

	private void add(String label, String id, int weight) {
		Node node = Node.builder(id, label).weight(weight).rpcAddress("127.0.0.1:1").build();
		this.added.add(this.nodes.add(node, 5).connection());
	}

	private Map<String, String> owners() {
		Rendezvous rendezvous = new Rendezvous(
				this.added.stream().filter(NodeConnection::isUsable).toArray(NodeConnection[]::new));
		Map<String, String> owners = new HashMap<>();
		KEYS.forEach((key) -> owners.put(key, rendezvous.pick(key).node().id()));
		return owners;
	}

	private Map<String, Double> shares() {
		return owners().values()
			.stream()
			.collect(Collectors.groupingBy(Function.identity(), Collectors.summingDouble((id) -> 1.0 / KEYS.size())));
	}

}
