package io.rpcnet.internal.client;

import org.jspecify.annotations.Nullable;
import reactor.util.context.ContextView;

import io.rpcnet.internal.client.context.CallerScope;
import io.rpcnet.internal.credentials.CallToken;
import io.rpcnet.internal.credentials.ResolvedCaller;

/**
 * Checks that the subscribers of a publisher have captured the context of the thread that
 * has created it. It is no operator, because automatic context propagation would then
 * treat the checked calls differently from all others.
 *
 * @param tracking the other checks of the publisher
 */
record HiddenThreadCheck(CallerTracking tracking) implements CallerTracking {

	@Override
	public @Nullable CallerScope scope(ClientMethod method, @Nullable Object[] arguments, ContextView reactor) {
		return this.tracking.scope(method, arguments, reactor);
	}

	@Override
	public void check(ClientMethod method, ResolvedCaller caller, @Nullable CallToken token, ContextView reactor) {
		method.warnings().checkHidden(method.contractMethod().route(), reactor);
		this.tracking.check(method, caller, token, reactor);
	}

}
