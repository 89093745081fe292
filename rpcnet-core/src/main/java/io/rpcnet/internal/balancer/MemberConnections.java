package io.rpcnet.internal.balancer;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeJoined;
import io.rpcnet.cluster.NodeUpdated;
import io.rpcnet.internal.balancer.discovery.NodeDirectory;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.cluster.AttachedMembers;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.log.Printable;

/**
 * The connections that follow membership. A connection is opened as soon as a node
 * exports a contract that is called from here, and retired when the node is gone.
 * <p>
 * Changed only under the lock of {@link NodeConnections}, and read by any thread.
 */
final class MemberConnections {

	private final NodeDirectory directory;

	private final List<LoadBalancingSelector> selectors;

	private final Function<Node, NodeConnection> factory;

	private final Map<String, NodeConnection> connections = new ConcurrentHashMap<>();

	private @Nullable List<Node> seen;

	/**
	 * Create the connections. Nothing is connected yet.
	 * @param selectors a live view of all selectors, including those of fixed addresses
	 * @param factory creates a connection that is not opened yet
	 */
	MemberConnections(NodeDirectory directory, List<LoadBalancingSelector> selectors,
			Function<Node, NodeConnection> factory) {
		this.directory = directory;
		this.selectors = selectors;
		this.factory = factory;
	}

	/** Return a live view of the connections. */
	Collection<NodeConnection> all() {
		return this.connections.values();
	}

	boolean contains(NodeConnection connection) {
		return this.connections.get(connection.node().id()) == connection;
	}

	private Stream<LoadBalancingSelector> following() {
		return this.selectors.stream().filter((selector) -> !selector.isFixed());
	}

	/** Return why a member that a client needs cannot be called, or null. */
	@Nullable String obstacle(Node member) {
		NodeConnection known = this.connections.get(member.id());
		if ((known != null) ? known.isUsable() : !isNeeded(member)) {
			return null;
		}
		String obstacle = (known != null) ? known.obstacle() : null;
		return (obstacle != null) ? obstacle : Printable.text(member.rpcAddress()) + " is not connected.";
	}

	// Other listeners may query a new member before refresh() has seen it
	private boolean isNeeded(Node member) {
		return member.isCallable() && following().anyMatch((selector) -> selector.wants(member));
	}

	/**
	 * Return whether a node may get the application's token. A node that is excluded from
	 * one of its contracts gets it only for the sake of another contract, and one that
	 * may serve no called contract never gets it.
	 * @param names the names in the node's certificate
	 */
	boolean mayHaveToken(Node connecting, List<String> names, PeerIdentityPolicy peers) {
		if (peers.excludesFromAll(names)) {
			return false;
		}
		NodeConnection known = this.connections.get(connecting.id());
		Node node = (known != null) ? known.node() : connecting;
		return node.contracts().stream().noneMatch((contract) -> peers.excludes(contract.name(), names))
				|| following().anyMatch((selector) -> !Contract.isBuiltIn(selector.contract()) && selector.wants(node)
						&& selector.permits(names));
	}

	/** Connect to the nodes of a contract, as the last {@link #refresh()} saw them. */
	void connect(LoadBalancingSelector selector) {
		connect(selector, callable(Objects.requireNonNull(this.seen)));
	}

	private void connect(LoadBalancingSelector selector, Map<String, Node> callable) {
		selector.candidates(callable.values().stream().filter(selector::wants).map(this::connection).toList());
	}

	/** Update connections and selectors if membership has changed. */
	void refresh() {
		List<Node> nodes = this.directory.nodes();
		if (nodes.equals(this.seen)) {
			return;
		}
		this.seen = nodes;
		List<NodeConnection> before = List.copyOf(all());
		Map<String, Node> callable = callable(nodes);
		all().removeIf((connection) -> isGone(connection, callable.get(connection.node().id())));
		following().forEach((selector) -> connect(selector, callable));
		before.forEach(this::retireIfReplaced);
	}

	private static Map<String, Node> callable(List<Node> nodes) {
		return nodes.stream()
			.filter(Node::isCallable)
			.collect(Collectors.toMap(Node::id, (node) -> node, (one, other) -> other));
	}

	/**
	 * Apply an event. There may be thousands of attached workers, so each changes only
	 * its own candidate.
	 */
	void changed(ClusterEvent event) {
		Node node = event.node();
		if (!AttachedMembers.isAttached(node)) {
			refresh();
			return;
		}
		this.seen = null;
		NodeConnection before = this.connections.get(node.id());
		Node described = (before != null) ? before.node() : null;
		boolean present = event instanceof NodeJoined || event instanceof NodeUpdated;
		NodeConnection after = (present && isNeeded(node)) ? connection(node) : null;
		if (after == null) {
			this.connections.remove(node.id());
		}
		following().forEach((selector) -> {
			boolean wanted = after != null && selector.wants(node);
			if (wanted || (described != null && selector.wants(described))) {
				selector.exchange(before, wanted ? after : null);
			}
		});
		if (before != null) {
			retireIfReplaced(before);
		}
	}

	private boolean isGone(NodeConnection connection, @Nullable Node node) {
		return node == null || (hasMoved(connection, node) && !isNeeded(node));
	}

	private static boolean hasMoved(NodeConnection connection, Node node) {
		return !Objects.equals(node.rpcAddress(), connection.node().rpcAddress());
	}

	// After the selectors have its successor, so that a call always finds one of the two
	private void retireIfReplaced(NodeConnection connection) {
		NodeConnection current = this.connections.get(connection.node().id());
		if (current != connection) {
			connection.retire();
		}
		if (current == null) {
			connection.monitor().gone();
		}
	}

	private NodeConnection connection(Node node) {
		NodeConnection known = this.connections.get(node.id());
		if (known != null && !hasMoved(known, node)) {
			known.update(node);
			return known;
		}
		NodeConnection created = (known != null) ? known.movedTo(node) : this.factory.apply(node);
		this.connections.put(node.id(), created);
		created.start();
		// A worker that has just begun to drain has replaced it already
		return this.connections.getOrDefault(node.id(), created);
	}

	/** Replace a connection. Return false if it is not one of these connections. */
	boolean replace(NodeConnection ending, Supplier<NodeConnection> successor) {
		if (!contains(ending)) {
			return false;
		}
		NodeConnection next = successor.get();
		this.connections.put(ending.node().id(), next);
		following().filter((selector) -> selector.wants(ending.node()) && selector.has(ending))
			.forEach((selector) -> selector.exchange(ending, next));
		return true;
	}

	/** Forget all connections, so that the next {@link #refresh()} opens new ones. */
	void clear() {
		this.connections.clear();
		this.seen = null;
	}

}
