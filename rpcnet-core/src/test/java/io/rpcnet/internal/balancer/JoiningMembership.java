package io.rpcnet.internal.balancer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.client.FixedMembership;
import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.internal.cluster.Joining;

/**
 * A membership that is joining until a future completes.
 */
public final class JoiningMembership extends FixedMembership implements Joining {

	private final CompletableFuture<Void> decided;

	public JoiningMembership(CompletableFuture<Void> decided) {
		this.decided = decided;
	}

	@Override
	public void joinEarly() {
	}

	@Override
	public CompletionStage<Void> decided() {
		return this.decided;
	}

	@Override
	public CompletionStage<Void> settled() {
		return this.decided;
	}

	@Override
	public Mono<Void> allKnown() {
		return Mono.fromFuture(this.decided, true);
	}

	@Override
	public Flux<ClusterEvent> lookUpAfterLeaving() {
		return Flux.empty();
	}

	@Override
	public String obstacle() {
		return null;
	}

}
