package io.rpcnet.behaviour;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import org.awaitility.Awaitility;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;

import io.rpcnet.Relay;
import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.balancer.ClientConnections;
import io.rpcnet.lifecycle.RpcDrain;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A running worker.
 *
 * @param node the node
 * @param link carries the calls between the router and the worker, but no gossip
 * @param router the node that selects the worker for calls
 */
public record Worker(TestNode node, Relay link, TestNode router) {

	static final String TAG = "worker";

	String name() {
		return this.node.name();
	}

	/** Return the tags that select only this worker. */
	Map<String, String> tags() {
		return Map.of(TAG, name());
	}

	/** Return the entries for this worker in the router's view of the cluster. */
	List<Node> listed() {
		return this.router.bean(ClusterMembership.class).nodes().withTags(tags());
	}

	/** Return the next event after which the router no longer lists this worker. */
	CompletableFuture<ClusterEvent> nextRemoval() {
		return this.router.bean(ClusterMembership.class)
			.events()
			.filter((event) -> listed().isEmpty())
			.next()
			.toFuture();
	}

	void awaitListedAs(NodeState state) {
		Awaitility.await()
			.atMost(SOON)
			.untilAsserted(() -> assertThat(listed()).extracting(Node::state).containsExactly(state));
	}

	/** Publish a readiness state, and wait until the router has received it. */
	void publish(ReadinessState state) {
		AvailabilityChangeEvent.publish(this.node.context(), state);
		Awaitility.await()
			.atMost(SOON)
			.until(() -> this.router.bean(ClientConnections.class)
				.all()
				.stream()
				.anyMatch((connection) -> connection.node().hasTags(tags()) && connection.connected()
						&& connection.ready() == (state == ReadinessState.ACCEPTING_TRAFFIC)));
	}

	void awaitNotCallable() {
		Awaitility.await().atMost(SOON).untilAsserted(() -> assertThat(listed()).noneMatch(Node::isCallable));
	}

	void awaitDrained() {
		Awaitility.await().atMost(SOON).until(this.node.bean(RpcDrain.class)::state, RpcDrain.State.DRAINED::equals);
	}

	void awaitConnectionOtherThan(Set<Object> connections) {
		Awaitility.await("a new connection")
			.atMost(SOON)
			.until(() -> !connections.containsAll(this.link.connections()));
	}

	void awaitClosed(Set<Object> connections) {
		Awaitility.await("old connections to close")
			.atMost(SOON)
			.until(() -> Collections.disjoint(connections, this.link.connections()));
	}

	/** Begin a graceful shutdown. */
	CompletableFuture<Void> shutDown() {
		return TestNode.shutDown(this.node.context());
	}

}
