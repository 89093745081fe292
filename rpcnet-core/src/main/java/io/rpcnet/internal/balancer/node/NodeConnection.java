package io.rpcnet.internal.balancer.node;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;

import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.concurrent.EventExecutor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.cluster.Node;
import io.rpcnet.internal.balancer.discovery.DirectorNodes;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.connection.ClientConnection;
import io.rpcnet.internal.connection.control.Attachment.Confirmation;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.net.Backoff;
import io.rpcnet.internal.net.ConnectFailures;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.tls.TlsFailures;
import io.rpcnet.internal.wire.InternalRequest;
import io.rpcnet.internal.wire.NodeReadiness;
import io.rpcnet.internal.wire.ServerIdentity;
import io.rpcnet.internal.wire.ServerInstance;

/**
 * The connection to one node. It is opened at once, and again whenever it is lost, until
 * the node is gone. A connection that must end while its node stays is replaced: the
 * successor is open before this one is retired.
 * <p>
 * Thread-safe. {@link #start()} and {@link #retire()} may be called on any thread, each
 * once. Events of the connection come on its event loop.
 */
public final class NodeConnection {

	private static final Logger logger = LoggerFactory.getLogger(NodeConnection.class);

	/**
	 * More than all steps may take together. An attempt that was lost on its way never
	 * ends.
	 */
	private static final Duration LONGEST_ATTEMPT = Duration.ofSeconds(20);

	/**
	 * How long a node that is not ready yields to nodes that are connected to with it.
	 */
	private static final Duration YIELDING = Duration.ofSeconds(1);

	/**
	 * How much later than this connection one that it has caused to be probed may become
	 * doubtful.
	 */
	private static final Duration PROBE_LAG = Duration.ofMillis(500);

	private volatile Node node;

	private volatile @Nullable Node primary;

	private final Function<String, Mono<ClientConnection>> connector;

	private final EventExecutor timer;

	private final Listener listener;

	private final NodeMonitor monitor;

	private final @Nullable DirectorNodes directors;

	private final AtomicInteger inFlight = new AtomicInteger();

	/** Completed when the node first responds, or is no longer expected to. */
	private final CompletableFuture<Void> firstResponse = new CompletableFuture<>();

	private final long created = System.nanoTime();

	private volatile @Nullable ClientConnection socket;

	/** Belongs to the socket. */
	private volatile @Nullable PendingResponses pending;

	/** Belongs to the socket. */
	private volatile @Nullable KnownMethods methods;

	/** Belongs to the socket. */
	private volatile @Nullable Confirmation announced;

	/** Those of the last socket, so that they are known while the node reconnects. */
	private volatile @Nullable List<String> serverNames;

	/** The address family of the last socket. */
	private volatile boolean ipv6;

	/** As the last socket has reported it. */
	private volatile NodeReadiness readiness = NodeReadiness.READY;

	private volatile long openedAt = this.created;

	private volatile boolean retired;

	private volatile @Nullable String obstacle;

	private final Backoff backoff;

	private final NodeLoad load;

	/**
	 * Create a connection, which is not opened yet.
	 * @param directors the directors of which the node is one, or null if it executes the
	 * calls itself
	 */
	public NodeConnection(Node node, Function<String, Mono<ClientConnection>> connector, EventExecutor timer,
			Listener listener, NodeMonitor monitor, @Nullable DirectorNodes directors) {
		this(node, connector, timer, listener, monitor, directors, new Backoff(), new NodeLoad());
	}

	private NodeConnection(Node node, Function<String, Mono<ClientConnection>> connector, EventExecutor timer,
			Listener listener, NodeMonitor monitor, @Nullable DirectorNodes directors, Backoff backoff, NodeLoad load) {
		this.node = node;
		this.connector = connector;
		this.timer = timer;
		this.listener = listener;
		this.monitor = monitor;
		this.directors = directors;
		this.backoff = backoff;
		this.load = load;
	}

	public Node node() {
		return this.node;
	}

	/**
	 * Return the node under its IPv4 address if this is the IPv6 connection of a
	 * dual-stack node, and otherwise {@link #node()}.
	 */
	public Node primary() {
		return Objects.requireNonNullElse(this.primary, this.node);
	}

	public void setPrimary(@Nullable Node primary) {
		this.primary = primary;
	}

	public boolean isIpv6() {
		return this.ipv6;
	}

	/**
	 * Return the process that is connected, or null if there is none or it is unknown.
	 */
	public @Nullable ServerIdentity serverIdentity() {
		ClientConnection current = this.socket;
		return (current != null && isUsable()) ? current.serverIdentity() : null;
	}

	/**
	 * Return the directors of which the node is one, or null if it executes the calls
	 * itself.
	 */
	public @Nullable DirectorNodes directors() {
		return this.directors;
	}

	/** Return the name of the other region that the node belongs to, or null. */
	public @Nullable String region() {
		return (this.directors != null) ? this.directors.region() : null;
	}

	/** Return what is known of the node's methods, or null before it is connected. */
	public @Nullable KnownMethods methods() {
		return this.methods;
	}

	/** Return what the connected director has announced, or null if that is unknown. */
	public @Nullable Confirmation announced() {
		return this.announced;
	}

	/** Return how many attached workers the connected director has announced. */
	public int attachedWorkers() {
		Confirmation known = this.announced;
		return (known != null) ? known.workers() : 0;
	}

	/** Return whether the node has not got the application's token in SETUP. */
	public boolean lacksToken() {
		ClientConnection current = this.socket;
		return current != null && current.lacksToken();
	}

	public NodeReadiness readiness() {
		return this.readiness;
	}

	/** Return why the node refuses calls. Empty if it has given no reason. */
	public String refusal() {
		ClientConnection current = this.socket;
		return (current != null) ? current.notices().refusal() : "";
	}

	/** Return whether the node accepts calls, but has not been ready yet. */
	public boolean isStarting() {
		return this.readiness == NodeReadiness.STARTING;
	}

	/** Return whether the node is not ready, and has only just been connected. */
	public boolean isYielding() {
		return this.readiness != NodeReadiness.READY && System.nanoTime() - this.openedAt < YIELDING.toNanos();
	}

	/** Return the names in the node's certificate, or null before it is connected. */
	public @Nullable List<String> serverNames() {
		return this.serverNames;
	}

	/** Return the monitor of the calls to this node, which successors share. */
	public NodeMonitor monitor() {
		return this.monitor;
	}

	/** Return how fast the node responds, which successors share. */
	public NodeLoad load() {
		return this.load;
	}

	/** Replace the description of the node. Its address stays. */
	public void update(Node updated) {
		this.node = updated;
	}

	public void start() {
		open().subscribe(this::opened, this::failed);
	}

	private Mono<ClientConnection> open() {
		String address = this.node.rpcAddress();
		// Deferred, because the connector throws if the node's address is invalid
		return (address != null && !this.retired)
				? Mono.defer(() -> this.connector.apply(address)).timeout(LONGEST_ATTEMPT, RpcScheduler.TIMERS.get())
				: Mono.empty();
	}

	/**
	 * Return what a call can wait for while the node is connected to for the first time.
	 * @return completes on an event loop, after waiting calls have got the open
	 * connection; null when the node has responded before, or has been unresponsive for
	 * too long
	 */
	public @Nullable Mono<Void> firstResponse() {
		return (!this.retired && !this.firstResponse.isDone()) ? Mono.fromFuture(this.firstResponse, true) : null;
	}

	/** Return whether the node is being connected to for the first time. */
	public boolean isConnecting() {
		return !isUsable() && firstResponse() != null;
	}

	private void opened(ClientConnection opened) {
		this.pending = new PendingResponses(opened, name(), (this.directors != null) ? this.directors.maxWait() : null,
				this.listener::doubted, () -> schedule(() -> this.listener.responsivenessChanged(this), PROBE_LAG));
		if (this.socket != opened) {
			describe(opened);
		}
		this.listener.authenticated();
		this.openedAt = System.nanoTime();
		this.announced = opened.notices().announced();
		this.socket = opened;
		this.obstacle = null;
		opened.onClose().onErrorComplete().doFinally((signal) -> lost(opened)).subscribe();
		if (this.retired) {
			closeWhenIdle();
			return;
		}
		logger.debug("Connected to {}", name());
		opened.notices().draining().subscribe(null, null, this::drains);
		if (!this.retired) {
			this.backoff.opened();
			this.listener.opened();
			completeFirstResponse();
			opened.notices().expiring().subscribe(null, null, () -> expires(opened));
			identify(opened).subscribe((director) -> identified(opened, director));
			followReadiness(opened);

		}
	}

	private void schedule(Runnable task, Duration delay) {
		if (!this.timer.isShuttingDown()) {
			this.timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
		}
	}

	private void followReadiness(ClientConnection opened) {
		opened.notices().readinessChanges().takeUntilOther(opened.onClose().onErrorComplete()).subscribe((state) -> {
			if (this.socket == opened) {
				setReadiness(opened, state);
				this.listener.opened();
				if (isYielding()) {
					schedule(this.listener::changed, YIELDING);
				}
			}
		});
	}

	private void setReadiness(ClientConnection opened, NodeReadiness reported) {
		ServerIdentity server = opened.serverIdentity();
		// A runner may call the services of its own node
		boolean own = reported == NodeReadiness.REFUSING && server != null && this.listener.isOwn(server.instance());
		NodeReadiness state = own ? NodeReadiness.NOT_READY : reported;
		if (state != this.readiness) {
			if (state == NodeReadiness.READY) {
				this.load.restartSlowStart();
			}
			this.readiness = state;
			this.listener.readinessChanged();
		}
	}

	/** Set what calls must know of a socket before they can choose it. */
	private void describe(ClientConnection opened) {
		this.methods = new KnownMethods(opened, this.listener::changed);
		this.serverNames = opened.serverNames();
		this.ipv6 = opened.isIpv6();
		setReadiness(opened, opened.notices().readiness());
	}

	private Flux<Confirmation> identify(ClientConnection opened) {
		return (this.directors != null)
				? opened.notices().directors().takeUntilOther(opened.onClose().onErrorComplete()) : Flux.empty();
	}

	private void identified(ClientConnection opened, Confirmation director) {
		if (this.socket == opened) {
			this.announced = director;
			this.listener.announced();
		}
	}

	/**
	 * Open another connection to the same address, and replace this one with it if the
	 * load balancer has chosen a wanted director. Otherwise, close the new connection.
	 * @return completes when the attempt has ended, never with an error
	 */
	public Mono<Void> move(Predicate<Confirmation> wanted) {
		return open()
			.flatMap((opened) -> identify(opened).next()
				.takeUntilOther(opened.notices().draining())
				.timeout(LONGEST_ATTEMPT, Mono.empty(), RpcScheduler.TIMERS.get())
				.filter(wanted)
				.doOnNext((director) -> handOver(opened))
				.switchIfEmpty(Mono.fromRunnable(opened::dispose)))
			.doOnError((ex) -> logger.debug("Cannot move the connection to {}: {}", name(), Printable.text(ex)))
			.onErrorComplete()
			.then();
	}

	private void completeFirstResponse() {
		if (!this.firstResponse.isDone()) {
			execute(() -> {
				if (this.firstResponse.complete(null) && this.socket == null) {
					// Calls may have waited for this node instead of using one that is
					// not ready
					this.listener.changed();
				}
			});
		}
	}

	private void drains() {
		if (!this.retired) {
			logger.debug("Node {} is draining: new calls go to other nodes", name());
			retire();
			this.listener.drains(this);
		}
	}

	/**
	 * Return the connection that follows this one, whose node drains. It connects after a
	 * delay, and may be used once the node no longer reports that it drains.
	 */
	public NodeConnection afterDrain() {
		this.backoff.ends();
		NodeConnection successor = successor(this.backoff.whileDraining());
		// Gossip may list the node as UP for a little longer
		successor.obstacle = Printable.text(this.node.rpcAddress()) + " is draining.";
		successor.later(successor::start);
		return successor;
	}

	/**
	 * Return the connection that follows this one, whose node has a new address. It is
	 * not opened yet.
	 */
	public NodeConnection movedTo(Node moved) {
		return new NodeConnection(moved, this.connector, this.timer, this.listener, this.monitor, this.directors,
				new Backoff(), this.load);
	}

	private NodeConnection successor(Backoff backoff) {
		NodeConnection successor = new NodeConnection(this.node, this.connector, this.timer, this.listener,
				this.monitor, this.directors, backoff, this.load);
		successor.firstResponse.complete(null);
		successor.serverNames = this.serverNames;
		successor.readiness = this.readiness;
		return successor;
	}

	private void expires(ClientConnection expiring) {
		logger.debug("The connection to {} will be replaced", name());
		this.backoff.ends();
		later(() -> replace(expiring));
	}

	private void replace(ClientConnection expiring) {
		if (this.socket == expiring) {
			open().subscribe(this::handOver, (failure) -> {
				logger.debug("Cannot replace the connection to {} yet: {}", name(), Printable.text(failure));
				later(() -> replace(expiring));
			});
		}
	}

	private void handOver(ClientConnection opened) {
		NodeConnection successor = successor(this.backoff);
		// Open before it can be chosen, and chosen before this one is retired, so that a
		// call always finds one of them
		successor.describe(opened);
		successor.socket = opened;
		if (this.listener.offerSuccessor(this, successor)) {
			successor.opened(opened);
			retire();
		}
		else {
			opened.dispose();
		}
	}

	private void lost(ClientConnection lost) {
		if (this.socket == lost) {
			this.socket = null;
			this.announced = null;
			this.backoff.ends();
			logger.debug("Connection to {} is closed", name());
			later(this::start);
			this.listener.lost(this);
		}
	}

	private void failed(Throwable failure) {
		logger.debug("Cannot connect to {}: {}", name(), Printable.text(failure));
		String told = this.obstacle;
		String found = "%s %s".formatted(Printable.text(this.node.rpcAddress()), ConnectFailures.of(failure));
		this.obstacle = found;
		// Unlike other failures, this one does not go away by itself
		if (TlsFailures.isUnexpected(failure) && !found.equals(told)) {
			logger.warn("Rejected a server: {}", found);
		}
		if (!isTimeout(failure) || System.nanoTime() - this.created > LONGEST_ATTEMPT.toNanos()) {
			completeFirstResponse();
		}
		later(this::start);
	}

	// No response yet: the machine may just be busy
	private static boolean isTimeout(Throwable failure) {
		return failure instanceof TimeoutException || failure instanceof ConnectTimeoutException
				|| failure instanceof SslHandshakeTimeoutException;
	}

	private String name() {
		return Printable.text(this.node.label() + " at " + this.node.rpcAddress());
	}

	private void later(Runnable attempt) {
		if (!this.retired && !this.timer.isShuttingDown()) {
			this.timer.schedule(attempt, this.backoff.nextMillis(), TimeUnit.MILLISECONDS);
		}
	}

	/**
	 * Return why the connection is not open.
	 * @return address and reason of the last failure, for the message that a caller gets;
	 * null when the connection is open, or was not tried yet
	 */
	public @Nullable String obstacle() {
		return this.obstacle;
	}

	/** Run a task on the event loop, unless the application is shutting down. */
	public void execute(Runnable task) {
		if (!this.timer.isShuttingDown()) {
			this.timer.execute(task);
		}
	}

	public boolean isUsable() {
		ClientConnection current = this.socket;
		return current != null && !this.retired && !current.isDisposed();
	}

	/** Return whether the connection can be used, and its node is responsive. */
	public boolean isResponsive() {
		return isUsable() && !isUnresponsive();
	}

	/** Return whether the node has become unresponsive while calls waited for it. */
	public boolean isUnresponsive() {
		PendingResponses current = this.pending;
		return current != null && current.isUnresponsive();
	}

	/**
	 * Return whether the node is unresponsive, or might be about to become unresponsive.
	 */
	public boolean isDoubtful() {
		PendingResponses current = this.pending;
		return current != null && current.isDoubtful();
	}

	/** Return the attempts that wait for the node, or null before it is connected. */
	@Nullable PendingResponses pendingResponses() {
		return this.pending;
	}

	/** Find out whether the node responds, although no call waits for it. */
	public void probe() {
		PendingResponses current = this.pending;
		if (current != null && isUsable()) {
			current.probe();
		}
	}

	public boolean isRetired() {
		return this.retired;
	}

	public int inFlight() {
		return this.inFlight.get();
	}

	/**
	 * Begin a call. {@link #end()} must follow.
	 * @return the socket, which stays open until the call ends unless the connection is
	 * lost; null when there is none, and the call has not begun
	 */
	public @Nullable ClientConnection begin() {
		// Count first, then check: retire() does it the other way round, so that one of
		// the two sees the other
		this.inFlight.incrementAndGet();
		ClientConnection current = this.socket;
		if (current == null || this.retired || current.isDisposed()) {
			end();
			return null;
		}
		this.load.use();
		return current;
	}

	public void end() {
		if (this.inFlight.decrementAndGet() == 0 && this.retired) {
			closeWhenIdle();
		}
	}

	/**
	 * Send a request of this library, which keeps the connection open like a call.
	 * @return the response; empty if the connection is not open
	 */
	public Mono<byte[]> send(InternalRequest request) {
		return Mono.defer(() -> {
			ClientConnection current = begin();
			return (current != null) ? request.send(current).doFinally((signal) -> end()) : Mono.empty();
		});
	}

	/** Take no new calls, and close the connection after the last one. */
	public void retire() {
		this.retired = true;
		completeFirstResponse();
		closeWhenIdle();
	}

	private void closeWhenIdle() {
		ClientConnection current = this.socket;
		if (current != null && this.inFlight.get() == 0) {
			current.dispose();
		}
	}

	/** Receives the events of connections, on their event loops. */
	@FunctionalInterface
	public interface Listener {

		/** The connection was opened, or its node has reported another readiness. */
		void opened();

		/** The certificate of a connection is known, and it is about to be used. */
		default void authenticated() {
		}

		/**
		 * The readiness of a node differs from what it was, and calls must respect it.
		 */
		default void readinessChanged() {
		}

		/** Return whether a server is the listener of the calling node itself. */
		default boolean isOwn(ServerInstance server) {
			return false;
		}

		/** The director of the connection is known, or has announced a change. */
		default void announced() {
		}

		/**
		 * The known methods of the node have changed, its first connection has failed, or
		 * the connection is no longer {@link #isYielding() yielding}.
		 */
		default void changed() {
		}

		/** The connection was lost. It is opened again unless it is retired. */
		default void lost(NodeConnection connection) {
		}

		/** The node might be about to become unresponsive. */
		default void doubted() {
		}

		/** The node has become unresponsive a moment ago, or responds again. */
		default void responsivenessChanged(NodeConnection connection) {
		}

		/** The node drains. The connection is already retired. */
		default void drains(NodeConnection connection) {
		}

		/**
		 * Replace a connection that must end while its node stays.
		 * @param connection the connection, which is retired next
		 * @param successor an open connection to the same node
		 * @return whether the successor was accepted; otherwise it is closed
		 */
		default boolean offerSuccessor(NodeConnection connection, NodeConnection successor) {
			return false;
		}

	}

}
