package io.rpcnet.internal.forward;

import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.balancer.NodeSelector;
import io.rpcnet.internal.balancer.node.NodeConnection;

/**
 * Finds a worker of this region for each call of a contract, or a director of another
 * region while no worker is connected.
 */
public final class OverflowSelector implements NodeSelector {

	private final LoadBalancingSelector workers;

	private final Regions regions;

	private volatile boolean displaced;

	/**
	 * Create the selector.
	 * @param workers finds the workers of this region
	 */
	OverflowSelector(LoadBalancingSelector workers, Regions regions) {
		this.workers = workers;
		this.regions = regions;
	}

	/**
	 * Return what finds the nodes for a contract: a selector of this type only if its
	 * calls may leave the region.
	 * @param workers finds the workers of this region
	 * @param regions the other regions, or null if there is none
	 */
	public static NodeSelector of(LoadBalancingSelector workers, @Nullable Regions regions) {
		return (regions != null && !workers.isFixed() && regions.mayTake(workers.contract()))
				? new OverflowSelector(workers, regions) : workers;
	}

	@Override
	public LoadBalancingSelector workers() {
		return this.workers;
	}

	@Override
	public @Nullable NodeConnection pick(Map<String, String> tags, Set<String> rejecting, Set<String> failing,
			@Nullable String affinity) {
		return orElsewhere(this.workers.pick(tags, rejecting, failing, affinity), rejecting, failing);
	}

	@Override
	public @Nullable NodeConnection pickResponsive(Map<String, String> tags, Set<String> avoided) {
		return orElsewhere(this.workers.pickResponsive(tags, avoided), avoided, Set.of());
	}

	private @Nullable NodeConnection orElsewhere(@Nullable NodeConnection worker, Set<String> rejecting,
			Set<String> failing) {
		if (worker != null && !worker.isUnresponsive()) {
			if (this.displaced) {
				this.displaced = false;
				this.regions.displacedContracts().remove(this.workers);
			}
			return worker;
		}
		NodeConnection director = this.regions.pick(rejecting, failing);
		if (director == null) {
			return worker;
		}
		if (!this.displaced && this.workers.wasServed() && !this.workers.isServed()) {
			this.displaced = true;
			this.regions.displacedContracts().add(this.workers, director.node().label());
		}
		return director;
	}

	@Override
	public Mono<NodeConnection> pickOrWait(Map<String, String> tags, Set<String> rejecting, @Nullable String affinity) {
		return Mono.firstWithSignal(this.workers.pickOrWait(tags, rejecting, affinity)
			.onErrorResume((failure) -> Mono.justOrEmpty(this.regions.pick(rejecting, Set.of()))
				.switchIfEmpty(Mono.error(() -> none(failure, rejecting)))), this.regions.await(rejecting));
	}

	private RpcException none(Throwable failure, Set<String> rejecting) {
		return new RpcException(RpcStatus.UNAVAILABLE, failure.getMessage() + this.regions.describe(rejecting));
	}

	@Override
	public String missing(Map<String, String> tags) {
		return this.workers.missing(tags) + this.regions.describe(Set.of());
	}

}
