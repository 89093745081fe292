package io.rpcnet.internal.balancer;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.balancer.node.KnownMethods;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.balancer.node.NodeMethod;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Finds the node for each call of one method. During a rolling update, nodes of the same
 * contract may lack it.
 * <p>
 * A node that lacks the method rejects the call, which then goes elsewhere.
 */
public final class MethodAwareSelector implements NodeSelector {

	/** How long a rejected call waits for the first connection to another node. */
	private static final Duration MAX_WAIT = Duration.ofSeconds(5);

	private final NodeSelector nodes;

	private final LoadBalancingSelector workers;

	private final NodeMethod method;

	private final long signature;

	private volatile Unfit unfit = new Unfit(-1, Set.of());

	/**
	 * Create the selector of a method.
	 * @param nodes finds a node for calls of the contract
	 * @param route the route, {@code Contract.method}
	 * @param version the version of the contract, or 0 for any
	 * @param signature the signature of the caller, or 0 for none
	 */
	public MethodAwareSelector(NodeSelector nodes, String route, int version, long signature) {
		this.nodes = nodes;
		this.workers = nodes.workers();
		this.method = new NodeMethod(route, version);
		this.signature = signature;

	}

	@Override
	public LoadBalancingSelector workers() {
		return this.workers;
	}

	@Override
	public @Nullable NodeConnection pick(Map<String, String> tags, Set<String> rejecting, Set<String> failing,
			@Nullable String affinity) {
		return this.nodes.pick(tags, withUnfit(rejecting), failing, affinity);
	}

	@Override
	public @Nullable NodeConnection pickResponsive(Map<String, String> tags, Set<String> avoided) {
		return this.nodes.pickResponsive(tags, withUnfit(avoided));
	}

	private Set<String> withUnfit(Set<String> rejecting) {
		return rejecting.isEmpty() ? unfit() : LoadBalancingSelector.union(rejecting, unfit());
	}

	private Set<String> unfit() {
		Unfit known = this.unfit;
		return (known.changes() == this.workers.changes()) ? known.nodes() : findUnfit();
	}

	private Set<String> findUnfit() {
		// Read first: what changes meanwhile is found by the next call
		int changes = this.workers.changes();
		List<NodeConnection> all = this.workers.candidates().all();

		Set<String> found = all.stream()
			.filter(this::isUnfit)
			.map((candidate) -> candidate.node().id())
			.collect(Collectors.toUnmodifiableSet());
		this.unfit = new Unfit(changes, found);
		return found;
	}

	private boolean isUnfit(NodeConnection candidate) {
		if (candidate.directors() != null) {
			return false;
		}
		KnownMethods known = candidate.methods();
		return !this.workers.exports(candidate.node(), this.method.version())
				|| (known != null && known.isMissing(this.method, this.signature));
	}

	private boolean isFit(NodeConnection candidate) {
		return candidate.isUsable() && !isUnfit(candidate);
	}

	/**
	 * Wait until a node is known to be fit, or none is expected to be.
	 * @param found a node that it must be as ready as
	 */
	private Mono<Void> findFit(NodeConnection found) {
		return Flux.fromIterable(this.workers.candidates().all())
			.flatMap((candidate) -> connected(candidate).thenReturn(candidate), Integer.MAX_VALUE)
			.any((candidate) -> isFit(candidate) && !found.readiness().isBetterThan(candidate.readiness()))
			.then();
	}

	// A node that is connected to for the first time may be the only one
	private static Mono<Void> connected(NodeConnection candidate) {
		Mono<Void> first = candidate.firstResponse();
		return (first != null) ? first.take(MAX_WAIT, RpcScheduler.TIMERS.get()) : Mono.empty();
	}

	@Override
	public Mono<Void> methodMissing(NodeConnection called) {
		KnownMethods known = called.methods();
		if (known == null || called.directors() != null) {
			return Mono.empty();
		}
		if (this.workers.isFixed()) {
			// It may be a director, which only lacks the method for now
			known.ask();
		}
		else {
			known.reject(this.method, this.signature);
		}
		return this.workers.candidates().all().stream().anyMatch(this::isFit) ? Mono.empty() : findFit(called);
	}

	@Override
	public Mono<NodeConnection> pickOrWait(Map<String, String> tags, Set<String> rejecting, @Nullable String affinity) {
		return Mono.defer(() -> {
			// If all nodes lack the method, one of them is called, and rejects the call
			NodeConnection any = this.nodes.pick(tags, rejecting, affinity);
			return (any != null) ? Mono.just(any) : this.nodes.pickOrWait(tags, rejecting, affinity);
		});
	}

	@Override
	public String missing(Map<String, String> tags) {
		return this.nodes.missing(tags);
	}

	/**
	 * The nodes that must not get the calls.
	 *
	 * @param changes how often anything had changed when this was found out
	 * @param nodes their ids
	 */
	private record Unfit(int changes, Set<String> nodes) {

	}

}
