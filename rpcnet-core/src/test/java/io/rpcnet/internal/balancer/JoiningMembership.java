package io.rpcnet.internal.balancer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.rpcnet.client.FixedMembership;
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
	public String obstacle() {
		return null;
	}

}
