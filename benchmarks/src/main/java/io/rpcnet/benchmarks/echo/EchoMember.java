package io.rpcnet.benchmarks.echo;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeRegistry;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.cluster.WorkerRegistry;

/**
 * A cluster with the server as its only member, and without gossip: members alone get the
 * application's token.
 *
 * @param address where the server is
 */
record EchoMember(String address) implements ClusterMembership, NodeRegistry {

	@Override
	public Node self() {
		return Node.builder("self", "self").build();
	}

	@Override
	public NodeRegistry nodes() {
		return this;
	}

	@Override
	public List<Node> all() {
		return List.of(new Node("server", "server", NodeRole.WORKER, NodeState.UP, null, null, this.address, "",
				List.of(new NodeContract("benchmarks.Echo", 1)), 100, null, Map.of()));
	}

	@Override
	public WorkerRegistry workers() {
		throw new UnsupportedOperationException();
	}

	@Override
	public void addListener(Consumer<ClusterEvent> listener) {
		// Nothing changes
	}

}
