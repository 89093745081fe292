package io.rpcnet.benchmarks.harness;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeRegistry;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeUpdated;
import io.rpcnet.cluster.WorkerRegistry;

/**
 * A cluster without gossip, whose members the benchmark lists itself.
 */
public final class ListedMembers implements ClusterMembership, NodeRegistry {

	private final List<Consumer<ClusterEvent>> listeners = new CopyOnWriteArrayList<>();

	private volatile List<Node> members = List.of();

	/**
	 * Return a cluster with one worker.
	 */
	public static ListedMembers of(String contract, String address) {
		ListedMembers members = new ListedMembers();
		members.set(List.of(worker("server", contract, address).build()));
		return members;
	}

	/**
	 * Describe a worker that exports version 1 of a contract.
	 */
	public static Node.Builder worker(String name, String contract, String address) {
		return Node.builder(name, name)
			.role(NodeRole.WORKER)
			.contracts(List.of(new NodeContract(contract, 1)))
			.rpcAddress(address);
	}

	/**
	 * Replace the members, for all applications that share this cluster.
	 */
	public void set(List<Node> members) {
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
