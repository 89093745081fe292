package io.rpcnet.internal.balancer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeRole;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.balancer.discovery.DirectorNodes;
import io.rpcnet.internal.balancer.discovery.FixedAddress;
import io.rpcnet.internal.balancer.discovery.NodeDirectory;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.balancer.strategy.Candidates;
import io.rpcnet.internal.connection.ClientConnection;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.NodeReadiness;

/**
 * Chooses the node for each call of one contract, among {@link Candidates} that are
 * replaced when membership changes. Choosing takes no lock.
 */
public final class LoadBalancingSelector implements NodeSelector {

	private static final Logger logger = LoggerFactory.getLogger(LoadBalancingSelector.class);

	private final NodeContract contract;

	/** The version of a contract whose nodes may export any version. */
	public static final int ANY_VERSION = 0;

	/** The name of a selector that stands for contracts which no node exports. */
	public static final String NO_CONTRACT = "*";

	private final NodeConnections connections;

	private final NodeDirectory directory;

	/**
	 * The default of {@code rpcnet.client.wait-for-worker}, as in RpcClientProperties. It
	 * means the same whether it is set or not.
	 */
	private static final Duration USUAL_WAIT = Duration.ofSeconds(2);

	private final @Nullable Duration waitForWorker;

	private final WaitingCalls waiting = new WaitingCalls();

	private final List<FixedAddress> addresses;

	/** Null if any node may serve the contract. */
	private final PeerIdentityPolicy.@Nullable Rule rule;

	/** Whether calls go to any member, whichever contracts it announces. */
	private final boolean callsAnyMember;

	private final AtomicBoolean affinityReported = new AtomicBoolean();

	private final DualStackNodes dualStack = new DualStackNodes();

	private volatile Candidates candidates;

	/** The nodes that export the contract, but may not serve it, with the reason. */
	private volatile Map<NodeConnection, String> rejected = Map.of();

	private volatile boolean served;

	/**
	 * Create a selector that has no node yet.
	 * @param contract the contract that nodes must export; {@link #ANY_VERSION} stands
	 * for all of its versions
	 * @param waitForWorker how long a call waits for a node; null for the default
	 * @param addresses the fixed addresses of the contract; empty to follow membership
	 */
	public LoadBalancingSelector(NodeContract contract, NodeConnections connections, @Nullable Duration waitForWorker,
			List<FixedAddress> addresses) {
		this.contract = contract;
		this.connections = connections;
		this.directory = connections.directory();
		this.candidates = new Candidates(List.of(), connections.rules().balancing(), connections.rules().identities());
		this.waitForWorker = USUAL_WAIT.equals(waitForWorker) ? null : waitForWorker;
		this.addresses = List.copyOf(addresses);
		this.rule = connections.rules().peers().rule(contract.name());
		this.callsAnyMember = Contract.isBuiltIn(contract.name()) && this.rule == null && addresses.isEmpty();
	}

	/** Return whether calls go to directors, which forward them. */
	public boolean isOfDirectors() {
		return !isFixed() && this.directory.directors() != null;
	}

	/**
	 * Return the tags that called nodes must have. Directors find the node with others.
	 */
	Map<String, String> ofNodes(Map<String, String> tags) {
		return isOfDirectors() ? Map.of() : tags;
	}

	/** Return the name of the contract. */
	public String contract() {
		return this.contract.name();
	}

	/** Return the fixed addresses of the contract; empty when it follows membership. */
	List<FixedAddress> addresses() {
		return this.addresses;
	}

	public boolean isFixed() {
		return !this.addresses.isEmpty();
	}

	boolean wants(Node node) {
		// Every node with a listener has the built-in contracts, and does not list them
		if (this.directory.directors() != null || Contract.isBuiltIn(this.contract.name())) {
			return node.rpcAddress() != null;
		}
		// A member that claims this name must not get the calls of other contracts
		if (this.contract.name().equals(NO_CONTRACT)) {
			return false;
		}
		return (this.contract.version() != ANY_VERSION) ? node.exports(this.contract.name(), this.contract.version())
				: node.exports(this.contract.name());
	}

	/**
	 * Return whether a node has a version of the contract, according to membership.
	 */
	boolean exports(Node node, int version) {
		return version == ANY_VERSION || isFixed() || Contract.isBuiltIn(this.contract.name())
				|| node.exports(this.contract.name(), version);
	}

	public Candidates candidates() {
		return this.candidates;
	}

	/** Return how often the nodes have changed, or what is known of them. */
	public int changes() {
		return this.connections.changes();
	}

	public void candidates(List<NodeConnection> exporting) {
		change((before) -> exporting);
	}

	/**
	 * Change one of the candidates.
	 * @param removed the connection to remove, or null
	 * @param added the connection to add, or null
	 */
	void exchange(@Nullable NodeConnection removed, @Nullable NodeConnection added) {
		change((exporting) -> {
			exporting.remove(removed);
			if (added != null) {
				exporting.add(added);
			}
			return exporting;
		});
	}

	/** Apply the contract's peer identities to a connection that has just been opened. */
	void checkCertificates() {
		if (this.rule != null) {
			change(UnaryOperator.identity());
		}
	}

	/**
	 * Return whether two addresses may turn out to be one node. A member has one address,
	 * and a client has several connections to a director on purpose.
	 */
	boolean mergesAddresses() {
		return isFixed() || this.directory.isRegistry();
	}

	/**
	 * Choose the connection of each dual-stack node, after an event of any connection.
	 */
	void mergeAddresses() {
		if (mergesAddresses() && hasDualStackNodes()) {
			change(UnaryOperator.identity());
		}
	}

	private synchronized boolean hasDualStackNodes() {
		return this.dualStack.mayChange(this.candidates.all());
	}

	/** Find out whether the other address of a doubtful node responds. */
	synchronized void probeStandby() {
		this.dualStack.probe();
	}

	/** Group the candidates again, because the readiness of a node has changed. */
	synchronized void regroup() {
		this.candidates = this.candidates.replaceBy(this.candidates.all());
	}

	/** Return whether a connection is a candidate, is on standby, or was rejected. */
	synchronized boolean has(NodeConnection connection) {
		return this.candidates.all().contains(connection) || this.dualStack.standby().contains(connection)
				|| this.rejected.containsKey(connection);
	}

	private void change(UnaryOperator<List<NodeConnection>> change) {
		synchronized (this) {
			List<NodeConnection> before = new ArrayList<>(this.candidates.all());
			before.addAll(this.dualStack.standby());
			before.addAll(this.rejected.keySet());
			List<NodeConnection> allowed = allowed(change.apply(before));
			this.candidates = this.candidates.replaceBy(mergesAddresses() ? this.dualStack.merge(allowed) : allowed);
			this.served = this.served || !allowed.isEmpty();
		}
		this.connections.countChange();
		wake();
	}

	private List<NodeConnection> allowed(List<NodeConnection> exporting) {
		if (this.rule == null) {
			this.connections.rules().peers().checkOwners(contract(), exporting);
			return exporting;
		}
		Map<NodeConnection, String> found = new LinkedHashMap<>();
		for (NodeConnection node : exporting) {
			String reason = this.rule.rejection(node);
			if (reason != null) {
				found.put(node, reason);
				if (!this.rejected.containsValue(reason)) {
					this.connections.rules().peers().rejected(contract(), reason);
				}
			}
		}
		this.rejected = found;
		return exporting.stream().filter((node) -> !found.containsKey(node)).toList();
	}

	/**
	 * Return whether the certificate of a socket may serve the contract. The node may
	 * have reconnected with another certificate since it was chosen.
	 * @param node the chosen node
	 * @param socket the socket on which the call is about to be sent
	 */
	public boolean permits(NodeConnection node, ClientConnection socket) {
		// The directors of another region apply their own rules
		return this.rule == null || node.region() != null || permits(socket.serverNames());
	}

	/**
	 * Return whether a node may be called, but must not get the application's token or a
	 * relayed one, because it may serve none of the application's own contracts.
	 * @param names the names in its certificate, or null if it is not connected yet
	 */
	public boolean withholdsToken(@Nullable List<String> names) {
		return this.callsAnyMember
				&& this.connections.rules().peers().excludesFromAll((names != null) ? names : List.of());
	}

	/** Return whether a certificate with these names may serve the contract. */
	boolean permits(List<String> names) {
		return this.rule == null || this.rule.mismatch(names) == null;
	}

	/**
	 * Return the nodes that export the contract: first those that may be called,
	 * connected or not, then those that drain.
	 */
	public List<Node> nodes() {
		List<Node> callable = this.candidates.nodes();
		List<Node> draining = drainingNodes();
		if (draining.isEmpty()) {
			return callable;
		}
		Set<String> ids = callable.stream().map(Node::id).collect(Collectors.toSet());
		return Stream.concat(callable.stream(), draining.stream().filter((node) -> !ids.contains(node.id()))).toList();
	}

	/** Return whether only a connection shows if {@link #nodes()} includes its node. */
	boolean identifiesNodesByConnection() {
		return this.rule != null || (mergesAddresses() && DualStackNodes.hasIpv6(this.candidates.all()));
	}

	private List<Node> drainingNodes() {
		return isFixed() ? List.of() : this.directory.nodes()
			.stream()
			.filter((node) -> node.state() == NodeState.DRAINING && node.role() != NodeRole.CLIENT && wants(node))
			.toList();
	}

	/** Return the open connections to the nodes that may be called. */
	public List<NodeConnection> connected() {
		return this.candidates.all().stream().filter(NodeConnection::isUsable).toList();
	}

	/** Return whether a responsive node is connected. */
	public boolean isServed() {
		NodeConnection any = pickConnected(Map.of(), Set.of(), null);
		return any != null && !any.isUnresponsive();
	}

	/** Return whether a node exports the contract, or has exported it before. */
	public boolean wasServed() {
		return this.served;
	}

	/** Return why no node is connected, or null when nothing is known. */
	public @Nullable String obstacle() {
		DirectorNodes directors = this.directory.directors();
		String unknown = (directors != null) ? directors.obstacle() : null;
		return (unknown != null) ? unknown : explain(this.candidates.obstacle(Map.of()));
	}

	/** Prefer what holds up all connections to the obstacle of a single one. */
	private @Nullable String explain(@Nullable String obstacle) {
		String common = (obstacle != null && !isFixed()) ? this.connections.connector().obstacle() : null;
		return (common != null) ? common : obstacle;
	}

	/** Give nodes to waiting calls. */
	void wake() {
		this.waiting.wake();
	}

	/** Fail the waiting calls, because the application has closed. */
	void failWaiting() {
		this.waiting.fail(this::closed);
	}

	/** Return whether a call waits for a member of the cluster. */
	boolean needsMember() {
		return !isFixed() && !this.waiting.isEmpty();
	}

	/** Return the connection to the node with the given id, or null if there is none. */
	@Nullable NodeConnection pick(String id) {
		return this.candidates.find(id);
	}

	@Override
	public LoadBalancingSelector workers() {
		return this;
	}

	@Override
	public @Nullable NodeConnection pick(Map<String, String> tags, Set<String> rejecting, Set<String> failing,
			@Nullable String affinity) {
		if (affinity != null && isOfDirectors() && !this.affinityReported.getAndSet(true)) {
			logger.warn("Calls to '{}' have an affinity key, which directors ignore when they select a worker. "
					+ "Select workers by tags, or call them as a member of the cluster", this.contract.name());
		}
		NodeConnection best = pickConnected(tags, rejecting, affinity);
		if (best != null && best.isYielding()) {
			// Again, because the last of the others may have connected since
			best = expectsOthers(tags, rejecting) ? null : pickConnected(tags, rejecting, affinity);
		}
		if (best == null) {
			return null;
		}
		NodeConnection other = failing.isEmpty() ? null : pickConnected(tags, union(rejecting, failing), affinity);
		// A single failure is no reason to risk a wrong response
		return (other != null && !best.readiness().isBetterThan(other.readiness())) ? other : best;
	}

	/** Choose among the connected nodes, even if a better one may be about to connect. */
	@Nullable NodeConnection pickConnected(Map<String, String> tags, Set<String> rejecting, @Nullable String affinity) {
		return unlessRefusing(this.candidates.pick(ofNodes(tags), rejecting, affinity));
	}

	private @Nullable NodeConnection unlessRefusing(@Nullable NodeConnection node) {
		return (node != null && refuses(node)) ? null : node;
	}

	// Built-in services do not depend on the application
	private boolean refuses(NodeConnection node) {
		return node.readiness() == NodeReadiness.REFUSING && !Contract.isBuiltIn(contract());
	}

	// A new caller connects to all nodes at once, and one that is not
	// ready may respond first
	private boolean expectsOthers(Map<String, String> tags, Set<String> rejecting) {
		return isJoining() || this.candidates.tagged(ofNodes(tags))
			.anyMatch((node) -> node.isConnecting() && !rejecting.contains(node.node().id()));
	}

	private boolean isJoining() {
		return !isFixed() && !this.directory.settled().isDone();
	}

	/** Return the ids of both sets, as a new mutable set. */
	public static Set<String> union(Set<String> ids, Set<String> others) {
		Set<String> all = new HashSet<>(ids);
		all.addAll(others);
		return all;
	}

	@Override
	public @Nullable NodeConnection pickResponsive(Map<String, String> tags, Set<String> avoided) {
		return unlessRefusing(this.candidates.pickResponsive(ofNodes(tags), avoided));
	}

	/**
	 * Choose a node, and wait for one if there is none.
	 * <p>
	 * The time limit starts when this node has joined the cluster, or has found that it
	 * is alone. Unless the limit is below the default, the call also waits for the first
	 * lookup of a name, for members and named servers that are connected to for the first
	 * time, which takes long on a busy machine, and for DNS caches to return the
	 * successor of a server that has just ended.
	 */
	@Override
	public Mono<NodeConnection> pickOrWait(Map<String, String> tags, Set<String> rejecting, @Nullable String affinity) {
		Mono<NodeConnection> any = await(tags, () -> pick(tags, rejecting, null),
				() -> this.candidates.firstResponses(ofNodes(tags), rejecting))
			.onErrorResume(
					(none) -> Mono.justOrEmpty(pickConnected(tags, rejecting, null)).switchIfEmpty(Mono.error(none)));
		return (affinity != null)
				? any.map((found) -> Objects.requireNonNullElse(pick(tags, rejecting, affinity), found)) : any;
	}

	/** Wait until a selector finds a node, without a time limit. */
	Mono<NodeConnection> await(Supplier<@Nullable NodeConnection> selector) {
		return this.waiting.add(selector);
	}

	/**
	 * Wait until only the attached worker that has made a call can serve it, without a
	 * time limit. Like any node, it gets its own calls even if it refuses others.
	 */
	public Mono<NodeConnection> awaitCaller(String id, Map<String, String> tags, Set<String> rejecting) {
		return await(() -> {
			NodeConnection caller = pick(id);
			boolean only = caller != null && pickConnected(tags, rejecting, null) == null
					&& this.connections.rules().identities().matches(caller.node(), tags);
			return only ? caller : null;
		});
	}

	/** Wait as a call does until any node is connected, whether it is ready or not. */
	public Mono<NodeConnection> awaitConnection() {
		return await(Map.of(), () -> this.candidates.pick(Map.of(), Set.of(), null),
				() -> this.candidates.firstResponses(Map.of(), Set.of()));
	}

	/** Wait for the node with the given id. */
	Mono<NodeConnection> pickOrWait(String id) {
		return await(Map.of(), () -> pick(id), () -> this.candidates.firstResponses(id))
			.onErrorMap((none) -> isServed(), (none) -> new NoNodeDiagnosis(this.contract, waitTime(), Map.of(),
					explain(this.candidates.obstacle(id)))
				.notConnected(id));
	}

	/** Return whether the application is stopped or closed. */
	public boolean isClosed() {
		return this.connections.isClosed();
	}

	/** Begin a wait, or fail if the application is stopped or closed. */
	public Mono<NodeConnection> unlessClosed(Supplier<Mono<NodeConnection>> wait) {
		return this.connections.isClosed() ? this.connections.closedCalls().fail(closed()) : wait.get();
	}

	private Mono<NodeConnection> await(Map<String, String> tags, Supplier<@Nullable NodeConnection> selector,
			Supplier<List<Mono<Void>>> coming) {
		return unlessClosed(() -> awaitOrExplain(tags, selector, coming));
	}

	private Mono<NodeConnection> awaitOrExplain(Map<String, String> tags, Supplier<@Nullable NodeConnection> selector,
			Supplier<List<Mono<Void>>> coming) {
		if (neverComes() != null) {
			return Mono.error(() -> none(tags, Duration.ZERO));
		}
		// No event signals that membership has started
		this.connections.refresh();
		Mono<NodeConnection> picked = this.waiting.add(selector).doOnSubscribe((waits) -> searchMembers());
		long began = System.nanoTime();
		Mono<NodeConnection> failure = Mono.error(() -> none(tags,
				(this.waitForWorker != null) ? this.waitForWorker : Duration.ofNanos(System.nanoTime() - began)));
		// Checked before the timer starts, to stay on the thread with the call's context,
		// and when it fires, because an event loop may be about to pass on a node
		Mono<NodeConnection> available = Mono.defer(() -> Mono.justOrEmpty(selector.get()));
		return available.switchIfEmpty(picked.timeout(
				joined().then(Mono.delay(waitTime(), RpcScheduler.TIMERS.get())).then(untilNoneIsExpected(coming)),
				available.switchIfEmpty(failure)));
	}

	private void searchMembers() {
		if (!isFixed()) {
			this.connections.memberSearch().request();
		}
	}

	private @Nullable String neverComes() {
		boolean mayCome = isFixed() || this.directory.nodes().stream().anyMatch(this::wants);
		return mayCome ? null : this.directory.missing(this.contract);
	}

	Duration waitTime() {
		return waitTime(this.waitForWorker);
	}

	/** Return how long calls wait for a node, or the default for null. */
	public static Duration waitTime(@Nullable Duration configured) {
		return (configured != null) ? configured : USUAL_WAIT;
	}

	private Mono<Void> joined() {
		if (isFixed()) {
			return Mono.empty();
		}
		this.directory.joinEarly();
		return this.directory.joined();
	}

	private Mono<Void> untilNoneIsExpected(Supplier<List<Mono<Void>>> coming) {
		if (waitTime().compareTo(USUAL_WAIT) < 0) {
			return Mono.empty();
		}
		if (!isFixed()) {
			return this.directory.firstLookup().then(untilResponded(coming));
		}
		return Flux.defer(() -> Flux.fromStream(this.connections.names(this)))
			.flatMap((name) -> name.firstLookup().and(Mono.delay(name.staleFor(), RpcScheduler.TIMERS.get())))
			.then(this.addresses.stream().anyMatch(FixedAddress::needsLookup) ? untilResponded(coming) : Mono.empty());
	}

	private static Mono<Void> untilResponded(Supplier<List<Mono<Void>>> coming) {
		return Mono.defer(() -> {
			List<Mono<Void>> now = coming.get();
			return now.isEmpty() ? Mono.empty() : Mono.when(now).then(untilResponded(coming));
		});
	}

	@Override
	public String missing(Map<String, String> tags) {
		return String.valueOf(none(tags, waitTime()).getMessage());
	}

	private RpcException closed() {
		return new RpcException(RpcStatus.UNAVAILABLE, "No node for '%s': this application is %s."
			.formatted(this.contract.name(), this.connections.isSuspended() ? "stopped" : "shutting down"));
	}

	private RpcException none(Map<String, String> tags, Duration waited) {
		if (this.connections.isClosed()) {
			return closed();
		}
		RpcException failure = diagnose(tags, waited);
		return this.directory.isYetToExport(contract()) ? NoNodeDiagnosis.beforeOwnListener(failure) : failure;
	}

	private RpcException diagnose(Map<String, String> tags, Duration waited) {
		String never = neverComes();
		if (never != null) {
			return new RpcException(RpcStatus.UNIMPLEMENTED, never);
		}
		Collection<String> rejections = this.rejected.values();
		if (!rejections.isEmpty() && this.candidates.tagged(tags).findAny().isEmpty()) {
			return new RpcException(RpcStatus.UNAVAILABLE,
					"No node for '%s' within %d ms: %d export it without an allowed identity, such as %s.".formatted(
							this.contract.name(), waited.toMillis(), rejections.size(), rejections.iterator().next()));
		}
		NoNodeDiagnosis diagnosis = new NoNodeDiagnosis(this.contract, waited, tags,
				explain(this.candidates.obstacle(ofNodes(tags))));
		List<NodeConnection> refusing = this.candidates.tagged(ofNodes(tags))
			.filter((node) -> node.isUsable() && refuses(node))
			.toList();
		if (!refusing.isEmpty()) {
			return diagnosis.notReady(refusing);
		}
		if (isFixed()) {
			return diagnosis.among(this.addresses, this.connections.names(this));
		}
		DirectorNodes directors = this.directory.directors();
		return (directors != null) ? diagnosis.among(directors)
				: diagnosis.among(this.directory, this.connections.rules().identities(), this::wants);
	}

}
