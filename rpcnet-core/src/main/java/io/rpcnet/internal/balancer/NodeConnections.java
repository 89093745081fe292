package io.rpcnet.internal.balancer;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.netty.util.concurrent.EventExecutor;
import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeJoined;
import io.rpcnet.cluster.NodeUpdated;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.cluster.AttachedMembers;
import io.rpcnet.internal.cluster.ClosedMembership;
import io.rpcnet.internal.cluster.Joining;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.net.Suspendable;

/**
 * The connections of this application, one for each node, shared by all of its clients.
 * <p>
 * They follow membership: a connection is opened as soon as a node exports a contract
 * that is called from here, and retired when the node is gone. Connections to the fixed
 * addresses of a contract stay open as long as the application runs, or as long as the
 * name of a {@code dns:} address resolves to them.
 */
public final class NodeConnections implements ClientConnections, Suspendable, AutoCloseable {

	private final @Nullable ClusterMembership membership;

	private final @Nullable DirectorNodes directors;

	private final NodeConnector connector;

	private final Supplier<EventLoops> loops;

	private final OpenConnections open;

	private final NodeMonitor.Source monitors;

	private final Balancing balancing;

	private final Map<String, NodeConnection> connections = new ConcurrentHashMap<>();

	private final DirectorSpreader spreader = new DirectorSpreader(this.connections.values());

	private final Map<FixedAddress, NodeConnection> fixed = new ConcurrentHashMap<>();

	private final Map<FixedAddress, DnsServers> names = new ConcurrentHashMap<>();

	/** All open sockets, including those of retired connections. */
	private final Set<RSocket> sockets = ConcurrentHashMap.newKeySet();

	private final List<LoadBalancingSelector> selectors = new CopyOnWriteArrayList<>();

	private final NodeConnection.Listener listener = new Listener();

	private final AtomicInteger changes = new AtomicInteger();

	private volatile Runnable changed = () -> {
	};

	private volatile NodeIdentities identities = NodeIdentities.UNRESERVED;

	private volatile PeerIdentityPolicy servers = PeerIdentityPolicy.unrestricted();

	private volatile @Nullable String discoveryDisabledBy;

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
		this(membership,
				(address, fixed, trusted) -> connector.apply(address, (fixed != null) ? fixed.dataMimeType() : null),
				loops, open, (label) -> NodeMonitor.NONE, Balancing.PLAIN);
	}

	/**
	 * Create the connections. Nothing is connected yet.
	 * @param membership as above
	 * @param connector opens the connections
	 * @param loops as above
	 * @param open as above
	 * @param monitors creates the monitor of the calls to each node
	 * @param balancing how calls are spread over nodes
	 */
	public NodeConnections(@Nullable ClusterMembership membership, NodeConnector connector, Supplier<EventLoops> loops,
			OpenConnections open, NodeMonitor.Source monitors, Balancing balancing) {
		this.membership = membership;
		this.directors = (membership instanceof DirectorNodes nodes) ? nodes : null;
		this.connector = connector;
		this.loops = loops;
		this.open = open;
		this.monitors = monitors;
		this.balancing = balancing;
		if (membership != null) {
			membership.addListener(this::changed);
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

	/**
	 * Let only attached workers take the calls to some identities. Call this before the
	 * first selector is created.
	 * @param reserved tells whether an identity is one of those
	 */
	public void reserveIdentities(Predicate<String> reserved) {
		this.identities = new NodeIdentities(reserved);
	}

	NodeIdentities identities() {
		return this.identities;
	}

	/**
	 * Restrict contracts to some nodes. Call this before the first selector is created.
	 */
	public void restrictTo(PeerIdentityPolicy servers) {
		this.servers = servers;
	}

	PeerIdentityPolicy servers() {
		return this.servers;
	}

	/**
	 * Set the property that disables service discovery, for the failure of calls.
	 * @param cause the property and its value, or null if none disables it
	 */
	public void discoveryDisabledBy(@Nullable String cause) {
		this.discoveryDisabledBy = cause;
	}

	@Nullable String discoveryDisabledBy() {
		return this.discoveryDisabledBy;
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
		return member.isCallable() && following().anyMatch((selector) -> selector.wants(member));
	}

	public synchronized void add(LoadBalancingSelector selector) {
		refresh();
		this.selectors.add(selector);
		if (isClosed()) {
			return;
		}
		if (selector.isFixed()) {
			connectFixed();
		}
		else {
			connectWanted(selector, callable(Objects.requireNonNull(this.seen)));
		}
	}

	/** Forget the selector of a contract that no node exports. */
	public synchronized void remove(LoadBalancingSelector selector) {
		this.selectors.remove(selector);
	}

	/** Run a task on an event loop, unless the application stops before. */
	public void schedule(Runnable task, Duration delay) {
		EventExecutor timer = this.loops.get().group().next();
		if (!timer.isShuttingDown()) {
			timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
		}
	}

	private synchronized void connectFixed() {
		if (isClosed()) {
			return;
		}
		Set<FixedAddress> unused = new HashSet<>(this.fixed.keySet());
		this.selectors.stream().filter(LoadBalancingSelector::isFixed).forEach((selector) -> {
			Map<String, FixedAddress> distinct = new LinkedHashMap<>();
			selector.addresses()
				.stream()
				.flatMap(this::resolved)
				.forEach((server) -> distinct.putIfAbsent(server.address(), server));
			distinct.values().forEach(unused::remove);
			selector.candidates(distinct.values().stream().map(this::connection).toList());
		});
		unused.stream().map(this.fixed::remove).filter(Objects::nonNull).forEach((removed) -> {
			removed.retire();
			removed.monitor().gone();
		});
	}

	private Stream<FixedAddress> resolved(FixedAddress address) {
		HostAndPort name = FixedAddress.dnsName(address.address());
		if (name == null) {
			return Stream.of(address);
		}
		return this.names
			.computeIfAbsent(address,
					(added) -> new DnsServers(name, added.dataMimeType(), this.loops.get(), this::connectedFixed,
							this::connectFixed))
			.servers();
	}

	private Set<String> connectedFixed() {
		return this.fixed.values()
			.stream()
			.filter(NodeConnection::isUsable)
			.map((connection) -> connection.node().id())
			.collect(Collectors.toSet());
	}

	/** Return the servers of each {@code dns:} address of a contract. */
	Stream<DnsServers> names(LoadBalancingSelector selector) {
		return selector.addresses().stream().map(this.names::get).filter(Objects::nonNull);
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
		List<NodeConnection> before = List.copyOf(this.connections.values());
		Map<String, Node> callable = callable(nodes);
		this.connections.values().removeIf((connection) -> isGone(connection, callable.get(connection.node().id())));
		following().forEach((selector) -> connectWanted(selector, callable));
		before.forEach(this::retireIfReplaced);
	}

	private static Map<String, Node> callable(List<Node> nodes) {
		return nodes.stream()
			.filter(Node::isCallable)
			.collect(Collectors.toMap(Node::id, (node) -> node, (one, other) -> other));
	}

	private Stream<LoadBalancingSelector> following() {
		return this.selectors.stream().filter((selector) -> !selector.isFixed());
	}

	private void connectWanted(LoadBalancingSelector selector, Map<String, Node> callable) {
		selector.candidates(callable.values().stream().filter(selector::wants).map(this::connection).toList());
	}

	// There may be thousands of attached workers, so each changes only its own candidate
	private synchronized void changed(ClusterEvent event) {
		Node node = event.node();
		if (!AttachedMembers.isAttached(node) || isClosed()) {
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
		NodeConnection created = (known != null) ? known.movedTo(node) : create(node, null);
		this.connections.put(node.id(), created);
		created.start();
		// A worker that has just begun to drain has replaced it already
		return this.connections.getOrDefault(node.id(), created);
	}

	private NodeConnection connection(FixedAddress fixedAddress) {
		return this.fixed.computeIfAbsent(fixedAddress, (added) -> {
			NodeConnection created = create(added.toNode(), added);
			created.start();
			return created;
		});
	}

	private NodeConnection create(Node node, @Nullable FixedAddress fixedAddress) {
		return new NodeConnection(node, (address) -> connect(node, address, fixedAddress),
				this.loops.get().group().next(), this.listener, this.monitors.monitor(node.label()),
				(fixedAddress != null) ? null : this.directors);
	}

	// A node that is excluded from one of its contracts gets the token only for the
	// sake of another contract
	private boolean mayHaveToken(Node connecting, List<String> names) {
		NodeConnection known = this.connections.get(connecting.id());
		Node node = (known != null) ? known.node() : connecting;
		return node.contracts().stream().noneMatch((contract) -> this.servers.excludes(contract.name(), names))
				|| following().anyMatch((selector) -> !Contract.isBuiltIn(selector.contract()) && selector.wants(node)
						&& selector.permits(names));
	}

	private Mono<RSocket> connect(Node node, String address, @Nullable FixedAddress fixedAddress) {
		if (this.directors != null) {
			this.directors.refreshSoon();
		}
		return this.connector.connect(address, fixedAddress, (names) -> mayHaveToken(node, names))
			.doOnNext((opened) -> {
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
			NodeConnection next = successor.get();
			this.connections.put(id, next);
			following().filter((selector) -> selector.wants(ending.node()) && selector.has(ending))
				.forEach((selector) -> selector.exchange(ending, next));
			return true;
		}
		if (this.fixed.containsValue(ending)) {
			this.fixed.replaceAll((address, known) -> (known == ending) ? successor.get() : known);
			connectFixed();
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
			connectFixed();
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
		this.names.values().forEach(DnsServers::close);
		this.names.clear();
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
		public void authenticated() {
			NodeConnections.this.selectors.forEach(LoadBalancingSelector::checkCertificates);
		}

		@Override
		public void methodsChanged() {
			NodeConnections.this.countChange();
		}

		@Override
		public void announced() {
			NodeConnections.this.spreader.changed();
			settled();
		}

		@Override
		public void settled() {
			NodeConnections.this.countChange();
			NodeConnections.this.selectors.forEach(LoadBalancingSelector::wake);
		}

		@Override
		public void lost(NodeConnection connection) {
			NodeConnections.this.names.values().forEach((name) -> name.ended(connection));
			// One-way calls may have avoided the other directors
			NodeConnections.this.countChange();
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
			NodeConnections.this.names.values().forEach((name) -> name.ended(connection));
			replace(connection, connection::afterDrain);
		}

		@Override
		public boolean offerSuccessor(NodeConnection connection, NodeConnection successor) {
			return replace(connection, () -> successor);
		}

	}

}
