package io.rpcnet.internal.forward;

import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.balancer.NodeSelector;
import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.wire.NotExecutedException;

/**
 * Finds nodes for calls that come from another region. They never wait, because their
 * director can ask a third region.
 *
 * @param workers finds the workers of this region
 */
record ImmediateSelector(LoadBalancingSelector workers) implements NodeSelector {

	@Override
	public @Nullable NodeConnection pick(Map<String, String> tags, Set<String> rejecting, Set<String> failing,
			@Nullable String affinity) {
		return this.workers.pick(tags, rejecting, failing, affinity);
	}

	@Override
	public @Nullable NodeConnection pickResponsive(Map<String, String> tags, Set<String> avoided) {
		return this.workers.pickResponsive(tags, avoided);
	}

	@Override
	public Mono<NodeConnection> pickOrWait(Map<String, String> tags, Set<String> rejecting, @Nullable String affinity) {
		return Mono.error(() -> NotExecutedException.withoutWorker(this.workers.contract(), null));
	}

}
