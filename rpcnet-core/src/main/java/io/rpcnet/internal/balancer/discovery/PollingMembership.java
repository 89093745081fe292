package io.rpcnet.internal.balancer.discovery;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.slf4j.LoggerFactory;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeJoined;
import io.rpcnet.cluster.NodeLeft;
import io.rpcnet.cluster.NodeRegistry;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.WorkerRegistry;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;

/**
 * Nodes that are found without gossip, presented as the members of a cluster. This
 * application is not one of them. Thread-safe.
 */
public abstract class PollingMembership extends PeriodicLookup
		implements ClusterMembership, NodeRegistry, WorkerRegistry {

	private final WarningThrottle warnings = new WarningThrottle(
			LoggerFactory.getLogger(getClass().getName().replace(".balancer.discovery.", ".balancer.")));

	private final List<Consumer<ClusterEvent>> listeners = new CopyOnWriteArrayList<>();

	private volatile Map<String, Node> nodes = Map.of();

	/**
	 * Replace the nodes, and notify the listeners of each change. A node with another
	 * description has left and joined.
	 * @param found the nodes by id
	 */
	protected final void replace(Map<String, Node> found) {
		Map<String, Node> before = this.nodes;
		this.nodes = Map.copyOf(found);
		Stream<ClusterEvent> left = before.values()
			.stream()
			.filter((node) -> !node.equals(found.get(node.id())))
			.map(NodeLeft::new);
		Stream<ClusterEvent> joined = found.values()
			.stream()
			.filter((node) -> !node.equals(before.get(node.id())))
			.map(NodeJoined::new);
		Stream.concat(left, joined)
			.toList()
			.forEach((event) -> this.listeners.forEach((listener) -> tell(listener, event)));
	}

	private void tell(Consumer<ClusterEvent> listener, ClusterEvent event) {
		try {
			listener.accept(event);
		}
		catch (RuntimeException ex) {
			this.warnings.warn("A listener failed to handle {}: {}", Printable.text(event), String.valueOf(ex));
		}
	}

	/**
	 * Return the known nodes.
	 * @return an immutable map of the nodes by id
	 */
	protected final Map<String, Node> known() {
		return this.nodes;
	}

	@Override
	public final Node self() {
		return Node.builder("", "client").role(NodeRole.CLIENT).build();
	}

	@Override
	public final NodeRegistry nodes() {
		return this;
	}

	@Override
	public final WorkerRegistry workers() {
		return this;
	}

	@Override
	public final void addListener(Consumer<ClusterEvent> listener) {
		this.listeners.add(listener);
	}

	@Override
	public final List<Node> all() {
		return List.copyOf(this.nodes.values());
	}

}
