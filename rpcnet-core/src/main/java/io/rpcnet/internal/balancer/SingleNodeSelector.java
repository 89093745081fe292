package io.rpcnet.internal.balancer;

import java.util.Map;
import java.util.Set;

import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Chooses a certain node, as a broadcast does with one node after the other. Its calls go
 * nowhere else, whatever the node answers.
 *
 * @param selector the nodes of the contract
 * @param id the id of the node
 */
public record SingleNodeSelector(LoadBalancingSelector selector, String id) implements NodeSelector {

	@Override
	public boolean hasChoice() {
		return false;
	}

	@Override
	public @Nullable NodeConnection pick(Map<String, String> tags, Set<String> refusing, @Nullable String affinity) {
		return this.selector.pick(this.id);
	}

	@Override
	public @Nullable NodeConnection pick(Map<String, String> tags, Set<String> refusing, Set<String> failing,
			@Nullable String affinity) {
		return this.selector.pick(this.id);
	}

	@Override
	public @Nullable NodeConnection pickResponsive(Map<String, String> tags, Set<String> avoided) {
		return null;
	}

	@Override
	public Mono<NodeConnection> pickOrWait(Map<String, String> tags, Set<String> refusing, @Nullable String affinity) {
		return this.selector.pickOrWait(this.id);
	}

	@Override
	public boolean permits(NodeConnection node, RSocket socket) {
		return this.selector.permits(node, socket);
	}

	@Override
	public String missing(Map<String, String> tags) {
		return this.selector.missing(tags);
	}

}
