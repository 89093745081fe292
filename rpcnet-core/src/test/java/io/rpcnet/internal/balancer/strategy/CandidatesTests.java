package io.rpcnet.internal.balancer.strategy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

import io.netty.util.concurrent.ImmediateEventExecutor;
import io.rsocket.RSocket;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.connection.TestConnections;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Candidates}.
 */
class CandidatesTests {

	@Test
	void noneAreNoChoice() {
		Candidates none = new Candidates(List.of(), Balancing.PLAIN, NodeIdentities.UNRESERVED);
		assertThat(none.pick(Map.of(), Set.of(), null)).isNull();
		assertThat(none.pick(Map.of("gpu", "true"), Set.of(), null)).isNull();
	}

	@Test
	void oneIsChosenWhileItIsConnected() {
		NodeConnection connected = connected(Map.of());
		assertThat(new Candidates(List.of(connected), Balancing.PLAIN, NodeIdentities.UNRESERVED).pick(Map.of(),
				Set.of(), null))
			.isSameAs(connected);
		assertThat(new Candidates(List.of(unconnected()), Balancing.PLAIN, NodeIdentities.UNRESERVED).pick(Map.of(),
				Set.of(), null))
			.isNull();
	}

	@Test
	void ofTwoTheOneWithFewerCallsIsChosen() {
		NodeConnection busy = connected(Map.of());
		NodeConnection idle = connected(Map.of());
		busy.begin();
		Candidates candidates = new Candidates(List.of(busy, idle), Balancing.PLAIN, NodeIdentities.UNRESERVED);
		assertThat(IntStream.range(0, 100).mapToObj((i) -> candidates.pick(Map.of(), Set.of(), null)))
			.containsOnly(idle);
	}

	@Test
	void callsAreSpreadNearlyEvenly() {
		List<NodeConnection> all = IntStream.range(0, 100).mapToObj((i) -> connected(Map.of())).toList();
		Candidates candidates = new Candidates(all, Balancing.PLAIN, NodeIdentities.UNRESERVED);
		IntStream.range(0, 10_000).forEach((i) -> candidates.pick(Map.of(), Set.of(), null).begin());
		assertThat(all).allSatisfy((connection) -> assertThat(connection.inFlight()).isBetween(90, 110));
	}

	@Test
	void oneThatIsConnectedIsFoundAmongManyThatAreNot() {
		NodeConnection connected = connected(Map.of());
		List<NodeConnection> all = IntStream.range(0, 100)
			.mapToObj((i) -> (i == 57) ? connected : unconnected())
			.toList();
		assertThat(IntStream.range(0, 100)
			.mapToObj((i) -> new Candidates(all, Balancing.PLAIN, NodeIdentities.UNRESERVED).pick(Map.of(), Set.of(),
					null)))
			.containsOnly(connected);
	}

	@Test
	void onlyThoseWithTheTagsAreChosen() {
		NodeConnection gpu = connected(Map.of("gpu", "true", "zone", "a"));
		Candidates candidates = new Candidates(List.of(connected(Map.of()), gpu, connected(Map.of("gpu", "false"))),
				Balancing.PLAIN, NodeIdentities.UNRESERVED);
		assertThat(IntStream.range(0, 100).mapToObj((i) -> candidates.pick(Map.of("gpu", "true"), Set.of(), null)))
			.containsOnly(gpu);
		assertThat(candidates.pick(Map.of("gpu", "true", "zone", "b"), Set.of(), null)).isNull();
	}

	@Test
	void anyNumberOfTagsCanBeAskedFor() {
		NodeConnection last = connected(Map.of("shard", "999"));
		Candidates candidates = new Candidates(List.of(connected(Map.of()), last), Balancing.PLAIN,
				NodeIdentities.UNRESERVED);
		IntStream.range(0, 999)
			.forEach((i) -> assertThat(candidates.pick(Map.of("shard", "" + i), Set.of(), null)).isNull());
		assertThat(candidates.pick(Map.of("shard", "999"), Set.of(), null)).isSameAs(last);
	}

	private static NodeConnection connected(Map<String, String> tags) {
		NodeConnection connection = connection(tags, Mono.just(new RSocket() {

			@Override
			public Mono<Void> onClose() {
				return Mono.never();
			}

		}));
		connection.start();
		return connection;
	}

	private static NodeConnection unconnected() {
		return connection(Map.of(), Sinks.<RSocket>one().asMono());
	}

	private static NodeConnection connection(Map<String, String> tags, Mono<RSocket> socket) {
		Node node = new Node("id", "label", NodeRole.WORKER, NodeState.UP, null, null, "127.0.0.1:1", "", List.of(),
				100, null, tags);
		return new NodeConnection(node, (address) -> socket.map(TestConnections::of), ImmediateEventExecutor.INSTANCE,
				() -> {
				}, NodeMonitor.NONE, null);
	}

}
