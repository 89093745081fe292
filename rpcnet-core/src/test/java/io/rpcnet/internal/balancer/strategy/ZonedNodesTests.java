package io.rpcnet.internal.balancer.strategy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.client.RpcClientProperties.LoadBalancing.Strategy;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.balancer.strategy.SimulatedNodes.Simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/**
 * Tests for {@link ZonedNodes}, on a simulated clock.
 */
class ZonedNodesTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private final SimulatedNodes nodes = new SimulatedNodes(Strategy.P2C, Duration.ZERO, "a");

	@ParameterizedTest
	@ValueSource(ints = { 10, 1000 })
	void callsStayInTheZone(int perSecond) {
		List<Simulated> near = add(2, "a", 5);
		add(2, "b", 5);
		this.nodes.run(perSecond, Duration.ofSeconds(20_000 / perSecond));
		assertThat(share(near)).isBetween(0.95, 0.985);
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(ints = { 10, 100, 1000 })
	void whenTheZoneBecomesMuchSlowerThenCallsLeaveItUntilItRecovers(int perSecond) {
		List<Simulated> near = add(2, "a", 5);
		add(2, "b", 5);
		this.nodes.run(perSecond, MINUTE);
		near.forEach((node) -> node.answerIn(50));
		this.nodes.run(perSecond, MINUTE);
		assertShares(near, perSecond, 0, 0.1);
		near.forEach((node) -> node.answerIn(5));
		this.nodes.run(perSecond, MINUTE);
		assertShares(near, perSecond, 0.9, 1);
	}

	@Test
	void whenTheZoneIsSlowBecauseOfItsLoadThenItKeepsWhatItCanTake() {
		List<Simulated> near = add(2, "a", 5);
		near.forEach((node) -> node.limit(1));
		add(2, "b", 5);
		this.nodes.run(1000, MINUTE);
		assertShares(near, 1000, 0.1, 0.4);
	}

	@Test
	void whenANodeJoinsThenCallsStayWhereTheyAre() {
		List<Simulated> near = add(2, "a", 50);
		add(2, "b", 5);
		this.nodes.run(1000, MINUTE);
		add(1, "c", 5);
		this.nodes.run(1000, Duration.ofSeconds(1));
		assertThat(share(near)).isLessThan(0.1);
	}

	private void assertShares(List<Simulated> some, int perSecond, double least, double most) {
		for (int window = 0; window < 12; window++) {
			this.nodes.run(perSecond, Duration.ofSeconds(5));
			assertThat(share(some)).isBetween(least, most);
		}
	}

	@Test
	void whenNoNodeOfTheZoneIsConnectedThenOthersAreCalledAtOnce() {
		add(2, "a", 5).forEach((node) -> node.connection().retire());
		List<Simulated> others = add(1, "b", 5);
		others.addAll(add(1, null, 5));
		this.nodes.run(1000, MINUTE);
		assertThat(others).allSatisfy((node) -> assertThat(node.share()).isCloseTo(0.5, within(0.02)));
	}

	private List<Simulated> add(int count, @Nullable String zone, double millis) {
		return new ArrayList<>(IntStream.range(0, count)
			.mapToObj((i) -> Node.builder(zone + i, zone + i).zone(zone).rpcAddress("127.0.0.1:1").build())
			.map((node) -> this.nodes.add(node, millis))
			.toList());
	}

	private static double share(List<Simulated> some) {
		return some.stream().mapToDouble(Simulated::share).sum();
	}

}
