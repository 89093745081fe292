package io.rpcnet.internal.balancer.strategy;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcClientProperties.LoadBalancing.Strategy;
import io.rpcnet.internal.balancer.strategy.SimulatedNodes.Simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/**
 * Tests for {@link Balancing}: the share of calls that each node gets. Time is simulated,
 * and random numbers are the same in each run.
 */
class BalancingTests {

	private static final double CALLS = 20_000;

	private static final Duration SLOW_START = Duration.ofSeconds(30);

	private final SimulatedNodes nodes = new SimulatedNodes(Duration.ZERO);

	@ParameterizedTest
	@CsvSource({ "10, 2", "1000, 0.5", "1000, 2", "1000, 20", "5000, 20" })
	void sharesFollowWeights(double perSecond, double millis) {
		Simulated canary = this.nodes.add("canary", 1, millis);
		this.nodes.add("stable", 9, millis);
		run(perSecond);
		assertThat(canary.share()).isCloseTo(0.1, within(0.015));
	}

	@Test
	void aWeightOffTheWireMayBeAnything() {
		Simulated nonsense = this.nodes.add("nonsense", Integer.MIN_VALUE, 5);
		Simulated none = this.nodes.add("none", 0, 5);
		this.nodes.add("stable", 8, 5);
		run(1000);
		assertThat(nonsense.share()).isCloseTo(0.1, within(0.02));
		assertThat(none.share()).isCloseTo(0.1, within(0.02));
	}

	@ParameterizedTest
	@ValueSource(ints = { 10, 500, 5000 })
	void nodesThatDifferLittleHaveNearlyEqualShares(int perSecond) {
		List<Simulated> all = IntStream.range(0, 5).mapToObj((i) -> this.nodes.add("node" + i, 100, 5 + i)).toList();
		run(perSecond);
		assertThat(all).allSatisfy((node) -> assertThat(node.share()).isCloseTo(0.2, within(0.07)));
	}

	@ParameterizedTest
	@CsvSource({ "2, 10", "2, 1000", "5, 10", "5, 1000", "5, 5000" })
	void aNodeThatIsTenTimesSlowerGetsFewCalls(int count, double perSecond) {
		Simulated slow = this.nodes.add("slow", 100, 50);
		addSound(count - 1);
		run(perSecond);
		assertThat(slow.share()).isLessThan(0.05);
	}

	@ParameterizedTest
	@CsvSource({ "2, 10", "2, 1000", "5, 10", "5, 1000", "5, 5000" })
	void aNodeThatFailsAtOnceGetsFewCallsUntilItRecovers(int count, double perSecond) {
		Simulated broken = this.nodes.add("broken", 100, 5);
		broken.failAtOnce(RpcStatus.INTERNAL);
		addSound(count - 1);
		run(perSecond);
		assertThat(broken.share()).isLessThan(0.025);
		broken.answerIn(5);
		this.nodes.run(perSecond, Duration.ofSeconds(10));
		run(perSecond);
		assertThat(broken.share()).isCloseTo(1.0 / count, within(0.02));
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource({ "2, 10, 1", "4, 200, 1", "4, 200, 0.5", "5, 5000, 1", "10, 10, 0.5" })
	void errorsAtOnceDoNotMakeANodeLookFast(int count, double perSecond, double share) {
		Simulated empty = addSound(count, 30).get(0);
		run(perSecond);
		empty.sometimes(share, 0.1, RpcStatus.NOT_FOUND);
		run(perSecond);
		assertThat(empty.share() * count).isBetween(0.9, 1.1);
	}

	@Test
	void oneSlowResponseSaysLittleAboutANode() {
		Simulated paused = addSound(2, 1).get(0);
		run(10);
		paused.sometimes(1, 400, null);
		while (this.nodes.begin(null) != paused) {
			this.nodes.run(10, Duration.ofMillis(100));
		}
		paused.sometimes(0, 0, null);
		this.nodes.run(10, Duration.ofSeconds(10));
		assertThat(paused.share()).isBetween(0.35, 0.65);
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource({ "2, 10, 400,", "4, 200, 400,", "5, 5000, 400,", "2, 10, 0.1, INTERNAL", "4, 200, 0.1, INTERNAL",
			"5, 5000, 0.1, INTERNAL" })
	void whenSomeCallsGoWrongEverywhereThenSharesStayEqual(int count, double perSecond, double millis,
			@Nullable RpcStatus failure) {
		List<Simulated> all = addSound(count, 5);
		all.forEach((node) -> node.sometimes(0.02, millis, failure));
		for (int window = 0; window < 30; window++) {
			this.nodes.run(perSecond, Duration.ofSeconds((perSecond < 100) ? 20 : 2));
			assertThat(all).allSatisfy((node) -> assertThat(node.share() * count).isBetween(0.5, 2.0));
		}
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource({ "2, 10", "4, 200", "5, 5000" })
	void aSlowMethodDoesNotMakeANodeLookSlow(int count, double perSecond) {
		List<Simulated> all = addSound(count, 5);
		this.nodes.addMethod(20);
		this.nodes.addMethod(100);
		run(perSecond);
		assertThat(all).allSatisfy((node) -> assertThat(node.share() * count).isBetween(0.9, 1.1));
		all.get(0).answerIn(50);
		run(perSecond);
		assertThat(all.get(0).share()).isLessThan(0.05);
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource({ "2, 10", "4, 200", "5, 5000", "10, 10" })
	void aNodeThatWasSlowHasItsShareAgainTenSecondsAfterItRecovers(int count, double perSecond) {
		Simulated slow = addSound(count, 5).get(0);
		slow.answerIn(50);
		run(perSecond);
		slow.answerIn(5);
		this.nodes.run(perSecond, Duration.ofSeconds(10));
		run(perSecond);
		assertThat(slow.share() * count).isBetween(0.9, 1.1);
	}

	@Test
	void aNodeThatHangsGetsFewCalls() {
		Simulated hung = this.nodes.add("hung", 50, 10_000);
		addSound(2);
		run(1000);
		assertThat(hung.share()).isLessThan(0.01);
	}

	@Test
	void errorsOfCallersDoNotCountAgainstTheNode() {
		Simulated strict = this.nodes.add("strict", 100, 5);
		strict.failAtOnce(RpcStatus.INVALID_ARGUMENT);
		addSound(4);
		run(100);
		assertThat(strict.share()).isGreaterThan(0.19);
	}

	@Test
	void aNewNodeGetsItsShareWithinTheSlowStart() {
		SimulatedNodes warm = new SimulatedNodes(SLOW_START);
		IntStream.range(0, 4).forEach((i) -> warm.add("old" + i, 100, 5));
		warm.run(500, SLOW_START.multipliedBy(2));
		Simulated added = warm.add("new", 100, 5);
		warm.run(500, SLOW_START.dividedBy(10));
		assertThat(added.share()).isLessThan(0.04);
		warm.run(500, SLOW_START);
		assertThat(added.share()).isBetween(0.08, 0.15);
		warm.run(500, SLOW_START);
		assertThat(added.share()).isCloseTo(0.2, within(0.02));
	}

	@Test
	void whenAllNodesAreNewThenAllAreEqual() {
		SimulatedNodes fresh = new SimulatedNodes(SLOW_START);
		List<Simulated> all = IntStream.range(0, 5).mapToObj((i) -> fresh.add("node" + i, 100, 5)).toList();
		fresh.run(1000, Duration.ofSeconds(5));
		assertThat(all).allSatisfy((node) -> assertThat(node.share()).isCloseTo(0.2, within(0.02)));
	}

	@Test
	void leastConnectionsComparesNothingButCallsInFlight() {
		SimulatedNodes counted = new SimulatedNodes(Strategy.LEAST_CONNECTIONS, SLOW_START, null);
		Simulated broken = counted.add("broken", 1, 5);
		counted.add("sound", 100, 5);
		broken.failAtOnce(RpcStatus.INTERNAL);
		counted.run(10, Duration.ofSeconds(600));
		assertThat(broken.share()).isGreaterThan(0.45);
	}

	private List<Simulated> addSound(int count) {
		return addSound(count, 5);
	}

	private List<Simulated> addSound(int count, double millis) {
		return IntStream.range(0, count).mapToObj((i) -> this.nodes.add("sound" + i, 100, millis)).toList();
	}

	private void run(double perSecond) {
		this.nodes.run(perSecond, Duration.ofMillis((long) (1000 * CALLS / perSecond)));
	}

}
