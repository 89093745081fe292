package io.rpcnet.internal.balancer;

import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.balancer.node.NodeConnection;

/**
 * Chooses a certain node, as a broadcast does with one node after the other. Its calls go
 * nowhere else, whatever its response is.
 *
 * @param workers the nodes of the contract
 * @param id the id of the node
 */
public record SingleNodeSelector(LoadBalancingSelector workers, String id) implements NodeSelector {

	@Override
	public boolean hasChoice() {
		return false;
	}

	@Override
	public @Nullable NodeConnection pick(Map<String, String> tags, Set<String> rejecting, Set<String> failing,
			@Nullable String affinity) {
		return this.workers.pick(this.id);
	}

	@Override
	public @Nullable NodeConnection pickResponsive(Map<String, String> tags, Set<String> avoided) {
		return null;
	}

	@Override
	public Mono<NodeConnection> pickOrWait(Map<String, String> tags, Set<String> rejecting, @Nullable String affinity) {
		return this.workers.pickOrWait(this.id);
	}

}
