package io.rpcnet.internal.balancer.strategy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.client.FixedMembership;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.internal.balancer.JoiningMembership;
import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.balancer.NodeConnections;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.balancer.node.NodeLoad;
import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.connection.TestConnections;
import io.rpcnet.internal.connection.TestListener;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.wire.NodeReadiness;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for the choice between a node that is ready and one that is not, over real
 * connections.
 */
class RankedNodesTests {

	private static final NodeContract CONTRACT = new NodeContract("test.Prices", 1);

	private final EventLoops loops = new EventLoops("test-client", 1);

	private final TestListener ready = new TestListener(null);

	private final TestListener cold = new TestListener(null);

	private final Sinks.Empty<Void> handshake = Sinks.empty();

	private final CompletableFuture<Void> joined = new CompletableFuture<>();

	private NodeConnections connections;

	private LoadBalancingSelector selector;

	@BeforeEach
	void connectToTheColdNode() {
		this.cold.readiness().setApplication(NodeReadiness.NOT_READY, null);
		FixedMembership membership = new JoiningMembership(this.joined);
		membership.join(FixedMembership.node("ready", this.ready.address(), Map.of(), CONTRACT.name()));
		membership.join(FixedMembership.node("cold", this.cold.address(), Map.of("gpu", "yes"), CONTRACT.name()));
		RpcConnectionFactory factory = TestConnections.factory(() -> this.loops, () -> null, "text/plain", SOON, SOON,
				1 << 24);
		this.connections = TestConnections.toNodes(membership,
				(address) -> factory.connect(address)
					.delaySubscription(address.equals(this.ready.address()) ? this.handshake.asMono() : Mono.empty()),
				() -> this.loops);
		this.selector = new LoadBalancingSelector(CONTRACT, this.connections, Duration.ofDays(1), List.of());
		this.connections.add(this.selector);
		await(node("cold")::isUsable);
	}

	@AfterEach
	void close() {
		this.connections.close();
		this.ready.close();
		this.cold.close();
		this.loops.close();
	}

	@Test
	void firstCallWaitsBrieflyForANodeThatIsStillConnecting() {
		this.joined.complete(null);
		NodeConnection first = this.selector.pick(Map.of(), Set.of(), null);
		assertThat(first == null || !first.isYielding()).isTrue();
		assertThat(this.selector.pickOrWait(Map.of(), Set.of(), null).block(SOON)).isSameAs(node("cold"));
	}

	@Test
	void firstCallWaitsBrieflyForTheMembersThatASeedHasListed() {
		Map<String, String> onlyCold = Map.of("gpu", "yes");
		NodeConnection first = this.selector.pick(onlyCold, Set.of(), null);
		assertThat(first == null || !first.isYielding()).isTrue();
		this.joined.complete(null);
		assertThat(this.selector.pick(onlyCold, Set.of(), null)).isSameAs(node("cold"));
	}

	@Test
	void readyNodeGetsAllKeysAndTheRetriesOfItsFailures() {
		connectToTheReadyNode();
		assertThat(IntStream.range(0, 50).mapToObj((key) -> this.selector.pick(Map.of(), Set.of(), "key-" + key)))
			.containsOnly(node("ready"));
		assertThat(this.selector.pick(Map.of(), Set.of(), Set.of(node("ready").node().id()), null))
			.isSameAs(node("ready"));
	}

	@Test
	void coldNodeGetsWhatTheReadyOneCannotServeUnlessItRejects() {
		connectToTheReadyNode();
		assertThat(this.selector.pick(Map.of("gpu", "yes"), Set.of(), null)).isSameAs(node("cold"));
		assertThat(this.selector.pick(Map.of(), Set.of(node("ready").node().id()), null)).isSameAs(node("cold"));
		setCold(NodeReadiness.REFUSING);
		assertThat(this.selector.pick(Map.of("gpu", "yes"), Set.of(), null)).isNull();
		assertThat(this.selector.pickResponsive(Map.of("gpu", "yes"), Set.of())).isNull();
	}

	@Test
	void startingNodeSharesCallsWithOneThatReportsOnlyThatItIsNotReady() {
		this.ready.readiness().setApplication(NodeReadiness.STARTING, null);
		connectToTheReadyNode();
		assertThat(IntStream.range(0, 50).mapToObj((key) -> this.selector.pick(Map.of(), Set.of(), "key-" + key)))
			.containsOnly(node("ready"), node("cold"));
	}

	@Test
	void slowStartBeginsWhenTheNodeIsReady() {
		NodeLoad load = node("cold").load();
		load.use(0);
		assertThat(load.warmth(100, 100)).isEqualTo(1);
		setCold(NodeReadiness.READY);
		load.use(100);
		assertThat(load.warmth(150, 100)).isEqualTo(0.5);
	}

	private void connectToTheReadyNode() {
		this.joined.complete(null);
		this.handshake.tryEmitEmpty();
		await(node("ready")::isUsable);
	}

	private void setCold(NodeReadiness state) {
		this.cold.readiness().setApplication(state, null);
		await(() -> node("cold").readiness() == state);
	}

	private NodeConnection node(String label) {
		return this.selector.candidates()
			.all()
			.stream()
			.filter((node) -> node.node().label().equals(label))
			.findAny()
			.orElseThrow();
	}

	private static void await(Callable<Boolean> condition) {
		Awaitility.await().atMost(SOON).pollInterval(Duration.ofMillis(5)).until(condition);
	}

}
