package io.rpcnet.internal.balancer;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.cluster.ClosedMembership;
import io.rpcnet.internal.cluster.Joining;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.net.Suspendable;

/**
 * The connections of this application, one for each node, shared by all of its clients.
 * <p>
 * They follow membership: a connection is opened as soon as a node exports a contract
 * that is called from here, and retired when the node is gone. Connections to the fixed
 * addresses of a contract stay open as long as the application runs.
 */
public final class NodeConnections implements ClientConnections, Suspendable, AutoCloseable {

	private final @Nullable ClusterMembership membership;

	private final @Nullable DirectorNodes directors;

	private final BiFunction<String, @Nullable String, Mono<RSocket>> connector;

	private final Supplier<EventLoops> loops;

	private final OpenConnections open;

	private final NodeMonitor.Source monitors;

	private final Balancing balancing;

	private final Map<String, NodeConnection> connections = new ConcurrentHashMap<>();

	private final Map<FixedAddress, NodeConnection> fixed = new ConcurrentHashMap<>();

	/** All open sockets, including those of retired connections. */
	private final Set<RSocket> sockets = ConcurrentHashMap.newKeySet();

	private final List<LoadBalancingSelector> selectors = new CopyOnWriteArrayList<>();

	private final NodeConnection.Listener listener = new Listener();

	private final AtomicInteger changes = new AtomicInteger();

	private volatile Runnable changed = () -> {
	};

	private @Nullable List<Node> seen;

	private volatile boolean suspended;

	private volatile boolean closed;

	/**
	 * Create the connections. Nothing is connected yet.
	 * @param membership the source of nodes, or null
	 * @param connector opens a connection to an address, with the given payload format,
	 * or with the application's for null
	 * @param loops gives the event loops, before the first connection
	 * @param open counts open connections
	 */
	public NodeConnections(@Nullable ClusterMembership membership,
			BiFunction<String, @Nullable String, Mono<RSocket>> connector, Supplier<EventLoops> loops,
			OpenConnections open) {
		this(membership, connector, loops, open, (label) -> NodeMonitor.NONE, Balancing.PLAIN);
	}

	/**
	 * Create the connections. Nothing is connected yet.
	 * @param membership as above
	 * @param connector as above
	 * @param loops as above
	 * @param open as above
	 * @param monitors creates the monitor of the calls to each node
	 * @param balancing how calls are spread over nodes
	 */
	public NodeConnections(@Nullable ClusterMembership membership,
			BiFunction<String, @Nullable String, Mono<RSocket>> connector, Supplier<EventLoops> loops,
			OpenConnections open, NodeMonitor.Source monitors, Balancing balancing) {
		this.membership = membership;
		this.directors = (membership instanceof DirectorNodes nodes) ? nodes : null;
		this.connector = connector;
		this.loops = loops;
		this.open = open;
		this.monitors = monitors;
		this.balancing = balancing;
		if (membership != null) {
			membership.addListener((event) -> refresh());
		}
	}

	/**
	 * Report which members can be called over these connections.
	 * @param reachability is notified when a connection is opened or lost
	 */
	public void reportTo(Reachability reachability) {
		reachability.decideBy(this::obstacle);
		onChange(reachability::changed);
	}

	/**
	 * Set what is run, on an event loop, when a connection was opened or lost.
	 */
	public void onChange(Runnable changed) {
		this.changed = changed;
	}

	private @Nullable String obstacle(Node member) {
		NodeConnection known = this.connections.get(member.id());
		if (isClosed() || (known != null && known.isUsable()) || (known == null && !isNeeded(member))) {
			return null;
		}
		String obstacle = (known != null) ? known.obstacle() : null;
		return (obstacle != null) ? obstacle : Printable.text(member.rpcAddress()) + " is not connected.";
	}

	// Other listeners may ask about a new member before refresh() has seen it
	private boolean isNeeded(Node member) {
		return member.isCallable()
				&& this.selectors.stream().anyMatch((selector) -> !selector.isFixed() && selector.wants(member));
	}

	public synchronized void add(LoadBalancingSelector selector) {
		this.selectors.add(selector);
		if (selector.isFixed() && !isClosed()) {
			connectFixed(selector);
		}
		// Forces refresh() to give the new selector its candidates
		this.seen = null;
		refresh();
	}

	private void connectFixed(LoadBalancingSelector selector) {
		selector.candidates(selector.addresses().stream().map(this::connection).toList());
	}

	/**
	 * Return all members of the cluster, callable or not, including this node. Empty
	 * without membership.
	 */
	public List<Node> nodes() {
		return (this.membership != null) ? this.membership.nodes().all() : List.of();
	}

	@Override
	public List<Connection> all() {
		NodeConnection[] all = allConnections().sorted(Comparator.comparing((connection) -> connection.node().label()))
			.toArray(NodeConnection[]::new);
		NodeShares shares = new NodeShares(all, this.balancing);
		return IntStream.range(0, all.length).mapToObj((i) -> describe(all[i], shares, i)).toList();
	}

	private static Connection describe(NodeConnection connection, NodeShares shares, int index) {
		int inFlight = connection.inFlight();
		return new Connection(connection.node(), connection.isUsable(), inFlight, connection.isRetired(),
				shares.latency(index), shares.cost(index, inFlight * shares.perCall(index)));
	}

	/** Return how often the nodes or their known methods have changed. */
	int changes() {
		return this.changes.get();
	}

	/** Record that the nodes or their known methods have changed. */
	void countChange() {
		this.changes.incrementAndGet();
	}

	/** Return how calls are spread over nodes. */
	Balancing balancing() {
		return this.balancing;
	}

	/** Return whether the application is stopped or shutting down. */
	boolean isClosed() {
		return this.closed || this.suspended;
	}

	/** Return whether the application is stopped, and may be started again. */
	boolean isSuspended() {
		return this.suspended && !this.closed;
	}

	/**
	 * Return the directors that calls go to, or null if they go to the nodes themselves.
	 */
	@Nullable DirectorNodes directors() {
		return this.directors;
	}

	boolean hasMembership() {
		return this.membership != null;
	}

	/**
	 * Return how far this node is in joining the cluster, or null when membership does
	 * not tell.
	 */
	@Nullable Joining joining() {
		return (this.membership instanceof Joining joining) ? joining : null;
	}

	/** Join the cluster now, if the application is still starting. */
	void joinEarly() {
		Joining joining = joining();
		if (joining != null && !joining.decided().toCompletableFuture().isDone()) {
			joining.joinEarly();
		}
	}

	/**
	 * Return a publisher that completes when this node has joined the cluster, or knows
	 * that it is alone.
	 */
	public Mono<Void> joined() {
		Joining joining = joining();
		// Others wait for the same future: who gives up must not cancel it
		return (joining != null) ? Mono.fromFuture(joining.decided().toCompletableFuture(), true) : Mono.empty();
	}

	/**
	 * Return why no node will ever export a contract that none exports now, or null when
	 * one may.
	 */
	@Nullable String missing(NodeContract contract) {
		return (this.membership instanceof ClosedMembership complete)
				? complete.missing(contract.name(), contract.version()) : null;
	}

	/** Update connections and selectors if membership has changed. */
	public synchronized void refresh() {
		List<Node> nodes = nodes();
		if (isClosed() || nodes.equals(this.seen)) {
			return;
		}
		this.seen = nodes;
		Map<String, Node> callable = nodes.stream()
			.filter(Node::isCallable)
			.collect(Collectors.toMap(Node::id, (node) -> node, (one, other) -> other));
		this.connections.values().removeIf((connection) -> retireIfGone(connection, callable));
		for (LoadBalancingSelector selector : this.selectors) {
			if (!selector.isFixed()) {
				selector.candidates(callable.values().stream().filter(selector::wants).map(this::connection).toList());
			}
		}
	}

	private static boolean retireIfGone(NodeConnection connection, Map<String, Node> callable) {
		Node node = callable.get(connection.node().id());
		boolean current = node != null && Objects.equals(node.rpcAddress(), connection.node().rpcAddress());
		if (!current) {
			connection.retire();
			connection.monitor().gone();
		}
		return !current;
	}

	private NodeConnection connection(Node node) {
		NodeConnection known = this.connections.get(node.id());
		if (known != null) {
			known.update(node);
			return known;
		}
		NodeConnection created = start(node, null);
		this.connections.put(node.id(), created);
		return created;
	}

	private NodeConnection connection(FixedAddress fixedAddress) {
		return this.fixed.computeIfAbsent(fixedAddress, (added) -> start(added.toNode(), added.dataMimeType()));
	}

	private NodeConnection start(Node node, @Nullable String dataMimeType) {
		NodeConnection created = new NodeConnection(node, (address) -> connect(address, dataMimeType),
				this.loops.get().group().next(), this.listener, this.monitors.monitor(node.label()),
				(dataMimeType != null) ? null : this.directors);
		created.start();
		return created;
	}

	private Mono<RSocket> connect(String address, @Nullable String dataMimeType) {
		if (this.directors != null) {
			this.directors.refreshSoon();
		}
		return this.connector.apply(address, dataMimeType).doOnNext((opened) -> {
			this.open.opened();
			this.sockets.add(opened);
			opened.onClose().onErrorComplete().doFinally((signal) -> closed(opened)).subscribe();
		});
	}

	private void closed(RSocket socket) {
		this.sockets.remove(socket);
		this.open.closed();
	}

	private synchronized boolean replace(NodeConnection ending, Supplier<NodeConnection> successor) {
		String id = ending.node().id();
		if (this.connections.get(id) == ending) {
			this.connections.put(id, successor.get());
			this.seen = null;
			refresh();
			return true;
		}
		if (this.fixed.containsValue(ending)) {
			this.fixed.replaceAll((address, known) -> (known == ending) ? successor.get() : known);
			this.selectors.stream().filter(LoadBalancingSelector::isFixed).forEach(this::connectFixed);
			return true;
		}
		return false;
	}

	@Override
	public synchronized void suspend() {
		this.suspended = true;
		allConnections().forEach((connection) -> connection.monitor().gone());
		disconnect();
	}

	@Override
	public synchronized void resume() {
		if (!this.suspended) {
			// Created while the application was stopped, with event loops that had ended
			suspend();
		}
		this.suspended = false;
		if (!this.closed) {
			this.selectors.stream().filter(LoadBalancingSelector::isFixed).forEach(this::connectFixed);
			this.seen = null;
			refresh();
		}
	}

	/**
	 * Close all connections. The event loops must be closed after this, and send what is
	 * left.
	 */
	@Override
	public synchronized void close() {
		this.closed = true;
		if (this.directors != null) {
			this.directors.close();
		}
		disconnect();
	}

	private Stream<NodeConnection> allConnections() {
		return Stream.concat(this.connections.values().stream(), this.fixed.values().stream());
	}

	private void disconnect() {
		allConnections().forEach(NodeConnection::retire);
		this.connections.clear();
		this.fixed.clear();
		List<Mono<Void>> closing = this.sockets.stream().map(NodeConnections::close).toList();
		if (!closing.isEmpty()) {
			this.loops.get().closeAfter(Mono.when(closing));
		}
	}

	private static Mono<Void> close(RSocket socket) {
		socket.dispose();
		return socket.onClose().onErrorComplete();
	}

	private final class Listener implements NodeConnection.Listener {

		@Override
		public void opened() {
			NodeConnections.this.countChange();
			NodeConnections.this.selectors.forEach(LoadBalancingSelector::wake);
			NodeConnections.this.changed.run();
		}

		@Override
		public void methodsChanged() {
			NodeConnections.this.countChange();
		}

		@Override
		public void lost() {
			NodeConnections.this.changed.run();
		}

		// The other connections to these directors may have the same way
		@Override
		public void doubted() {
			if (NodeConnections.this.directors != null) {
				NodeConnections.this.connections.values().forEach(NodeConnection::probe);
			}
		}

		@Override
		public void drains(NodeConnection connection) {
			replace(connection, connection::afterDrain);
		}

		@Override
		public boolean offerSuccessor(NodeConnection connection, NodeConnection successor) {
			return replace(connection, () -> successor);
		}

	}

}
