package io.rpcnet.internal.balancer;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.netty.util.concurrent.EventExecutor;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.internal.balancer.discovery.DirectorNodes;
import io.rpcnet.internal.balancer.discovery.FixedAddress;
import io.rpcnet.internal.balancer.discovery.NodeDirectory;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.balancer.strategy.NodeShares;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.cluster.Reachability;
import io.rpcnet.internal.connection.ClientConnection;
import io.rpcnet.internal.connection.control.ReadinessNotices;
import io.rpcnet.internal.lifecycle.ClientResource;
import io.rpcnet.internal.lifecycle.Suspendable;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.wire.NodeReadiness;
import io.rpcnet.internal.wire.ServerInstance;

/**
 * The connections of this application, one for each node, shared by all of its clients.
 * {@link MemberConnections} and {@link FixedConnections} decide which ones exist. This
 * class opens and closes their sockets, and passes their events to the selectors.
 * Thread-safe.
 */
public final class NodeConnections implements ClientConnections, Suspendable, ClientResource {

	private final NodeDirectory directory;

	private final NodeConnector connector;

	private final Supplier<EventLoops> loops;

	private final IntConsumer open;

	private final NodeMonitor.Source monitors;

	private final SelectionRules rules;

	private final MemberConnections members;

	private final FixedConnections fixed;

	/** All open sockets, including those of retired connections. */
	private final Set<ClientConnection> sockets = ConcurrentHashMap.newKeySet();

	private final List<LoadBalancingSelector> selectors = new CopyOnWriteArrayList<>();

	private final NodeConnection.Listener listener;

	private final AtomicInteger changes = new AtomicInteger();

	private final ClosedCalls closedCalls = new ClosedCalls();

	private final MemberSearch memberSearch = new MemberSearch(this::lookUpMembers, this::needsMember);

	private volatile Runnable onChange = () -> {
	};

	private volatile @Nullable ReadinessNotices director;

	private volatile @Nullable ReadinessNotices own;

	private volatile boolean suspended;

	private volatile boolean closed;

	/**
	 * Create the connections. Nothing is connected yet.
	 * @param loops provides the event loops, before the first connection
	 * @param open receives each change of the number of open connections
	 * @param monitors creates the monitor of the calls to each node
	 */
	public NodeConnections(NodeDirectory directory, NodeConnector connector, Supplier<EventLoops> loops,
			IntConsumer open, NodeMonitor.Source monitors, SelectionRules rules) {
		this.directory = directory;
		this.connector = connector;
		this.loops = loops;
		this.open = open;
		this.monitors = monitors;
		this.rules = rules;
		this.members = new MemberConnections(directory, this.selectors, (node) -> create(node, null));
		this.fixed = new FixedConnections((server) -> create(server.toNode(), server), loops, this::resolved);
		this.listener = new Listener();
		if (directory.membership() != null) {
			directory.membership().addListener(this::changed);
			directory.settled().thenRun(this.listener::changed);
		}
	}

	public NodeDirectory directory() {
		return this.directory;
	}

	SelectionRules rules() {
		return this.rules;
	}

	ClosedCalls closedCalls() {
		return this.closedCalls;
	}

	MemberSearch memberSearch() {
		return this.memberSearch;
	}

	private boolean needsMember() {
		return this.selectors.stream().anyMatch(LoadBalancingSelector::needsMember)
				|| this.members.all().stream().anyMatch(NodeConnection::isUnresponsive);
	}

	/** Connect to the current members, if this node has left their cluster. */
	Mono<Void> lookUpMembers() {
		// A concurrent lookup may apply the changes, so that this one has no events
		return (isClosed() || !this.directory.hasLeft()) ? Mono.empty()
				: this.directory.lookUpAfterLeaving().doOnNext((event) -> refresh()).doOnComplete(this::refresh).then();
	}

	/** Return the servers of each {@code dns:} address of a contract. */
	Stream<DnsServers> names(LoadBalancingSelector selector) {
		return this.fixed.names(selector);
	}

	/**
	 * Report which members can be called over these connections.
	 * @param reachability is notified when a connection is opened or lost
	 */
	public void reportTo(Reachability reachability) {
		reachability.decideBy((member) -> isClosed() ? null : this.members.obstacle(member));
		onChange(reachability::changed);
	}

	/**
	 * Set what is run, on an event loop, when a connection was opened or lost.
	 */
	public void onChange(Runnable changed) {
		this.onChange = changed;
	}

	/**
	 * Set the notices of this node, which gets its own calls even if it refuses others.
	 */
	public void setOwn(ReadinessNotices notices) {
		this.own = notices;
	}

	/** Report the readiness of the best worker to the clients of this director. */
	public void reportTo(ReadinessNotices notices) {
		this.director = notices;
		reportWorkers();
	}

	private void reportWorkers() {
		ReadinessNotices notices = this.director;
		if (notices != null) {
			notices.setWorkers(this::bestWorker);
		}
	}

	// Usually the first of thousands is ready. STARTING is last, because it attracts
	// rejected calls, which must not reach a worker that has withdrawn its readiness
	private NodeReadiness bestWorker() {
		return Stream.of(NodeReadiness.READY, NodeReadiness.NOT_READY, NodeReadiness.STARTING)
			.filter((state) -> allConnections().anyMatch((worker) -> worker.readiness() == state && worker.isUsable()
					&& worker.node().role() != NodeRole.DIRECTOR))
			.findFirst()
			.orElse(NodeReadiness.NO_WORKER);
	}

	public synchronized void add(LoadBalancingSelector selector) {
		this.rules.peers().addCalled(selector.contract());
		refresh();
		this.selectors.add(selector);
		if (isClosed()) {
			return;
		}
		if (selector.isFixed()) {
			this.fixed.connect(selector);
			reportWorkers();
		}
		else {
			this.members.connect(selector);
		}
	}

	/** Forget the selector of a contract that no node exports. */
	public synchronized void remove(LoadBalancingSelector selector) {
		this.selectors.remove(selector);
		this.fixed.remove(selector);
	}

	/** Update connections and selectors if membership has changed. */
	public synchronized void refresh() {
		if (!isClosed()) {
			this.members.refresh();
		}
	}

	private synchronized void changed(ClusterEvent event) {
		if (!isClosed()) {
			this.members.changed(event);
		}
	}

	private synchronized void resolved(FixedAddress name) {
		if (!isClosed()) {
			this.fixed.resolved(name);
			reportWorkers();
		}
	}

	private synchronized boolean replace(NodeConnection ending, Supplier<NodeConnection> successor) {
		return this.members.replace(ending, successor) || this.fixed.replace(ending, successor);
	}

	/** Run a task on an event loop, unless the application stops before. */
	public void schedule(Runnable task, Duration delay) {
		EventExecutor timer = this.loops.get().group().next();
		if (!timer.isShuttingDown()) {
			timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
		}
	}

	@Override
	public List<Connection> all() {
		NodeConnection[] all = allConnections().sorted(Comparator.comparing((connection) -> connection.node().label()))
			.toArray(NodeConnection[]::new);
		NodeShares shares = new NodeShares(all, this.rules.balancing());
		return IntStream.range(0, all.length).mapToObj((i) -> describe(all[i], shares, i)).toList();
	}

	private Stream<NodeConnection> allConnections() {
		return Stream.concat(this.members.all().stream(), this.fixed.all().stream());
	}

	private static Connection describe(NodeConnection connection, NodeShares shares, int index) {
		int inFlight = connection.inFlight();
		return new Connection(connection.node(), connection.isUsable(), inFlight, connection.isRetired(),
				connection.readiness() == NodeReadiness.READY, shares.latency(index),
				shares.cost(index, inFlight * shares.perCall(index)));
	}

	/** Return how often the nodes or their known methods have changed. */
	int changes() {
		return this.changes.get();
	}

	/** Record that the nodes or their known methods have changed. */
	void countChange() {
		this.changes.incrementAndGet();
	}

	NodeConnector connector() {
		return this.connector;
	}

	/** Return whether the application is stopped or shutting down. */
	boolean isClosed() {
		return this.closed || this.suspended;
	}

	/** Return whether the application is stopped, and may be started again. */
	boolean isSuspended() {
		return this.suspended && !this.closed;
	}

	private NodeConnection create(Node node, @Nullable FixedAddress fixedAddress) {
		return new NodeConnection(node, (address) -> connect(node, address, fixedAddress),
				this.loops.get().group().next(), this.listener, this.monitors.monitor(node.label()),
				(fixedAddress != null) ? null : this.directory.directors());
	}

	private Mono<ClientConnection> connect(Node node, String address, @Nullable FixedAddress fixedAddress) {
		if (this.directory.membership() instanceof DirectorNodes directors) {
			directors.refreshSoon();
		}
		String member = (fixedAddress == null && this.directory.isGossip()) ? node.id() : null;
		return this.connector
			.connect(address, member, fixedAddress,
					(names) -> this.members.mayHaveToken(node, names, this.rules.peers()))
			.doOnNext((opened) -> {
				this.open.accept(1);
				this.sockets.add(opened);
				opened.onClose().onErrorComplete().doFinally((signal) -> closed(opened)).subscribe();
			});
	}

	private void closed(ClientConnection socket) {
		this.sockets.remove(socket);
		this.open.accept(-1);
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
		this.closedCalls.reset();
		if (!this.closed) {
			this.selectors.stream().filter(LoadBalancingSelector::isFixed).forEach(this.fixed::connect);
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
		if (this.directory.membership() instanceof DirectorNodes directors) {
			directors.close();
		}
		disconnect();
		this.selectors.forEach(LoadBalancingSelector::failWaiting);
	}

	private void disconnect() {
		allConnections().forEach(NodeConnection::retire);
		this.members.clear();
		this.fixed.clear();
		List<Mono<Void>> closing = this.sockets.stream().map(NodeConnections::close).toList();
		if (!closing.isEmpty()) {
			this.loops.get().closeAfter(Mono.when(closing));
		}
	}

	private static Mono<Void> close(ClientConnection socket) {
		socket.dispose();
		return socket.onClose().onErrorComplete();
	}

	private final class Listener implements NodeConnection.Listener {

		private final DirectorSpreader spreader = new DirectorSpreader(NodeConnections.this.members.all());

		@Override
		public void opened() {
			NodeConnections.this.selectors.forEach(LoadBalancingSelector::mergeAddresses);
			changed();
			reportWorkers();
			NodeConnections.this.onChange.run();
		}

		@Override
		public void authenticated() {
			NodeConnections.this.selectors.forEach(LoadBalancingSelector::checkCertificates);
		}

		@Override
		public void readinessChanged() {
			NodeConnections.this.selectors.forEach(LoadBalancingSelector::regroup);
		}

		@Override
		public boolean isOwn(ServerInstance server) {
			ReadinessNotices own = NodeConnections.this.own;
			return own != null && own.isOwn(server);
		}

		@Override
		public void announced() {
			this.spreader.changed();
			changed();
		}

		@Override
		public void changed() {
			countChange();
			NodeConnections.this.selectors.forEach(LoadBalancingSelector::wake);
		}

		@Override
		public void lost(NodeConnection connection) {
			findSuccessor(connection);
			// One-way calls may have avoided the other directors
			countChange();
			NodeConnections.this.selectors.forEach(LoadBalancingSelector::mergeAddresses);
			reportWorkers();
			NodeConnections.this.onChange.run();
		}

		@Override
		public void responsivenessChanged(NodeConnection connection) {
			searchIfMember(connection);
			NodeConnections.this.selectors.forEach(LoadBalancingSelector::mergeAddresses);
		}

		@Override
		public void doubted() {
			NodeConnections.this.selectors.forEach(LoadBalancingSelector::probeStandby);
			// The other connections to these directors may use the same network path
			if (directory().directors() != null) {
				NodeConnections.this.members.all().forEach(NodeConnection::probe);
			}
		}

		@Override
		public void drains(NodeConnection connection) {
			findSuccessor(connection);
			replace(connection, connection::afterDrain);
			reportWorkers();
		}

		private void findSuccessor(NodeConnection ended) {
			NodeConnections.this.fixed.ended(ended);
			searchIfMember(ended);
		}

		private void searchIfMember(NodeConnection connection) {
			if (NodeConnections.this.members.contains(connection)) {
				memberSearch().request();
			}
		}

		@Override
		public boolean offerSuccessor(NodeConnection connection, NodeConnection successor) {
			return replace(connection, () -> successor);
		}

	}

}
