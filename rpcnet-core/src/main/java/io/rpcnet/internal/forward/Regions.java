package io.rpcnet.internal.forward;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.internal.balancer.ClientConnections;
import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.balancer.NodeConnections;
import io.rpcnet.internal.balancer.WaitingCalls;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.cluster.OtherRegions;
import io.rpcnet.internal.lifecycle.ClientResource;
import io.rpcnet.internal.lifecycle.Suspendable;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.InternalRequest;
import io.rpcnet.internal.wire.WireErrors;

/**
 * The connections to other regions. They are kept open, so that an unreachable region
 * costs no call any time. Thread-safe.
 */
public final class Regions implements OtherRegions, Suspendable, ClientResource {

	private final List<Connected> regions;

	private final Predicate<String> contracts;

	private final WaitingCalls waiting = new WaitingCalls();

	private final DisplacedContracts displaced = new DisplacedContracts();

	/** Whether the workers of this region have had their time to be found. */
	private volatile boolean open;

	/**
	 * Create the connections, which are opened at once.
	 * @param settings the regions, and the contracts whose calls may go there
	 * @param connector connects to a region
	 * @param changed is run when a region was connected or lost
	 * @param found completes when the workers of this region have had their time
	 */
	public Regions(OverflowSettings settings, Function<OverflowSettings.Region, NodeConnections> connector,
			Runnable changed, Mono<?> found) {
		this.regions = settings.regions()
			.stream()
			.map((region) -> Connected.of(region.name(), connector.apply(region)))
			.toList();
		this.contracts = settings.contracts();
		for (Connected region : this.regions) {
			region.connections().onChange(() -> {
				this.waiting.wake();
				changed.run();
			});
			region.connections().add(region.selector());
		}
		found.subscribe(null, null, () -> {
			this.open = true;
			this.waiting.wake();
			changed.run();
		});
	}

	@Override
	public boolean mayTake(String contract) {
		return this.contracts.test(contract);
	}

	// A restarted director is ready when it has found workers, not before it looked
	@Override
	public boolean areConnected() {
		return this.open && OtherRegions.super.areConnected();
	}

	/**
	 * Choose a director of the first region that is connected.
	 * @param rejecting the names of regions and the ids of directors that have rejected
	 * the call
	 * @param failing the ids of directors that have failed it, and that are chosen only
	 * if there is no other
	 * @return its connection, or null when there is none
	 */
	@Nullable NodeConnection pick(Set<String> rejecting, Set<String> failing) {
		if (this.open) {
			for (Connected region : this.regions) {
				NodeConnection picked = rejecting.contains(region.name()) ? null : region.pick(rejecting, failing);
				if (picked != null) {
					return picked;
				}
			}
		}
		return null;
	}

	/**
	 * Wait until {@link #pick} finds a director, without a time limit.
	 */
	Mono<NodeConnection> await(Set<String> rejecting) {
		return this.waiting.add(() -> pick(rejecting, Set.of()));
	}

	@Override
	public Flux<byte[]> query(InternalRequest request) {
		return Flux.fromIterable(this.regions).concatMapDelayError((region) -> region.query(request));
	}

	/**
	 * Return the contracts that had a worker in this region, and whose calls leave it.
	 */
	DisplacedContracts displacedContracts() {
		return this.displaced;
	}

	@Override
	public int displaced() {
		return this.displaced.count();
	}

	@Override
	public List<Region> all() {
		return this.regions.stream().map(Connected::describe).toList();
	}

	/**
	 * Explain why none of the regions takes a call.
	 * @param rejecting the names of those that have rejected it
	 */
	String describe(Set<String> rejecting) {
		StringBuilder text = new StringBuilder();
		for (Region region : all()) {
			if (rejecting.contains(region.name())) {
				text.append(" The region '%s' has no worker for it either.".formatted(region.name()));
			}
			else if (!region.connected()) {
				text.append(" The region '%s' is not connected.".formatted(region.name()));
				text.append((region.obstacle() != null) ? " " + region.obstacle() : "");
			}
		}
		return text.toString();
	}

	@Override
	public void suspend() {
		this.regions.forEach((region) -> region.connections().suspend());
	}

	@Override
	public void resume() {
		this.regions.forEach((region) -> region.connections().resume());
	}

	@Override
	public void close() {
		this.regions.forEach((region) -> region.connections().close());
	}

	/**
	 * Another region.
	 *
	 * @param name its name
	 * @param connections the connections to its directors
	 * @param selector chooses one of them
	 */
	private record Connected(String name, NodeConnections connections, LoadBalancingSelector selector) {

		private static final NodeContract ANY = new NodeContract("*", LoadBalancingSelector.ANY_VERSION);

		private static Connected of(String name, NodeConnections connections) {
			return new Connected(name, connections, new LoadBalancingSelector(ANY, connections, null, List.of()));
		}

		private @Nullable NodeConnection pick(Set<String> rejecting, Set<String> failing) {
			NodeConnection picked = this.selector.pick(Map.of(), rejecting, failing, null);
			return (picked == null || !picked.isDoubtful()) ? picked
					: this.selector.pickResponsive(Map.of(), rejecting);
		}

		private Mono<byte[]> query(InternalRequest request) {
			NodeConnection director = pick(Set.of(), Set.of());
			if (director == null) {
				return Mono.empty();
			}
			return director.send(request)
				.timeout(request.time(),
						Mono.error(() -> new RpcException(RpcStatus.DEADLINE_EXCEEDED,
								"The region '%s' did not respond in time.".formatted(this.name))),
						RpcScheduler.TIMERS.get())
				.onErrorMap((ex) -> !(ex instanceof RpcException),
						(ex) -> WireErrors.decode(ex, request.requestId(), true));
		}

		private Region describe() {
			boolean connected = pick(Set.of(), Set.of()) != null;
			int inFlight = this.connections.all().stream().mapToInt(ClientConnections.Connection::inFlight).sum();
			return new Region(this.name, connected, inFlight, connected ? null : this.selector.obstacle());
		}

	}

}
