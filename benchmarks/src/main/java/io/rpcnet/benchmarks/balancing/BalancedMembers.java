package io.rpcnet.benchmarks.balancing;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeRegistry;
import io.rpcnet.cluster.NodeUpdated;
import io.rpcnet.cluster.WorkerRegistry;

/**
 * The workers that all callers of this JVM see, without gossip, so that their weights and
 * zones can be changed at once.
 */
final class BalancedMembers implements ClusterMembership, NodeRegistry {

	static final BalancedMembers INSTANCE = new BalancedMembers();

	private final List<Consumer<ClusterEvent>> listeners = new CopyOnWriteArrayList<>();

	private volatile List<Node> members = List.of();

	private BalancedMembers() {
	}

	void set(List<Node> members) {
		this.members = List.copyOf(members);
		Node first = members.get(0);
		this.listeners.forEach((listener) -> listener.accept(new NodeUpdated(first, first)));
	}

	@Override
	public Node self() {
		return Node.builder("caller", "caller").build();
	}

	@Override
	public NodeRegistry nodes() {
		return this;
	}

	@Override
	public List<Node> all() {
		return this.members;
	}

	@Override
	public WorkerRegistry workers() {
		throw new UnsupportedOperationException();
	}

	@Override
	public void addListener(Consumer<ClusterEvent> listener) {
		this.listeners.add(listener);
	}

}
