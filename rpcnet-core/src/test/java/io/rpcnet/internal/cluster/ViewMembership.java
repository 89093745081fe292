package io.rpcnet.internal.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeRegistry;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.cluster.TestNodes;
import io.rpcnet.cluster.WorkerRegistry;
import io.rpcnet.internal.cluster.metadata.Census;

/**
 * Membership without gossip: a test changes the view, as the engine otherwise does.
 */
public final class ViewMembership implements ClusterMembership, CensusExchange {

	private final ClusterView view;

	private final List<Consumer<ClusterEvent>> listeners = new ArrayList<>();

	private final Map<Node, Census> censuses = new HashMap<>();

	private volatile @Nullable Census offered;

	public ViewMembership(NodeRole role, NodeState state) {
		this.view = new ClusterView(self(role, state));
	}

	private static Node self(NodeRole role, NodeState state) {
		return TestNodes.node("self", role, state, "orders");
	}

	public void state(NodeState state) {
		this.view.self(self(self().role(), state));
	}

	public void join(String id, Node node) {
		tell(this.view.update(id, node));
	}

	public void join(String id, Node node, Census census) {
		this.censuses.put(node, census);
		join(id, node);
	}

	public void leave(String id) {
		tell(this.view.left(id));
		this.view.failed(id);
	}

	public void fail(String id) {
		tell(this.view.failed(id));
	}

	public void tell(List<ClusterEvent> events) {
		events.forEach((event) -> this.listeners.forEach((listener) -> listener.accept(event)));
	}

	public @Nullable Census offered() {
		return this.offered;
	}

	@Override
	public void offer(Census census) {
		this.offered = census;
	}

	@Override
	public @Nullable Census censusOf(Node member) {
		return this.censuses.get(member);
	}

	@Override
	public Node self() {
		return this.view.self();
	}

	@Override
	public NodeRegistry nodes() {
		return this.view;
	}

	@Override
	public WorkerRegistry workers() {
		return this.view.workers();
	}

	@Override
	public void addListener(Consumer<ClusterEvent> listener) {
		this.listeners.add(listener);
	}

}
