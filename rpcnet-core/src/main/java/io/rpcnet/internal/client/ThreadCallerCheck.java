package io.rpcnet.internal.client;

import org.jspecify.annotations.Nullable;
import reactor.util.context.ContextView;

import io.rpcnet.internal.client.context.CallerScope;
import io.rpcnet.internal.context.CallLocals;
import io.rpcnet.internal.credentials.CallToken;
import io.rpcnet.internal.credentials.ResolvedCaller;
import io.rpcnet.internal.credentials.TokenRelay;

/**
 * Checks the subscriptions of one publisher that take their caller from a thread. A retry
 * looks like another subscriber, so it must not get the caller of an earlier
 * subscription. But it must not become anonymous unnoticed either.
 */
final class ThreadCallerCheck implements CallerTracking {

	/** What an earlier subscription has found on its thread, or null. */
	private volatile @Nullable String found;

	@Override
	public @Nullable CallerScope scope(ClientMethod method, @Nullable Object[] arguments, ContextView reactor) {
		return method.interceptors().isEmpty() ? null : method.scope(arguments, reactor);
	}

	@Override
	public void check(ClientMethod method, ResolvedCaller caller, @Nullable CallToken token, ContextView reactor) {
		if (caller.origin() != ResolvedCaller.Origin.THREAD) {
			return;
		}
		String sent = sent(method, caller, token);
		String known = (sent != null) ? sent : this.found;
		if (known == null) {
			return;
		}
		this.found = known;
		if (method.callers().isExplicit()) {
			throw method.callers().onlyOnThread(method.contractMethod().route(), known);
		}
		if (sent == null) {
			method.warnings().warnOfResubscription(method.contractMethod().route());
		}
	}

	private static @Nullable String sent(ClientMethod method, ResolvedCaller caller, @Nullable CallToken token) {
		if (method.tokens() instanceof TokenRelay && token != CallToken.NOBODY) {
			return "a token";
		}
		// A cycle of beans causes a warning, and must not fail the startup
		CallLocals locals = method.callers().locals();
		return (!caller.values().isEmpty() && locals != null && !locals.isEmpty() && locals.isComplete())
				? "a value of an RpcCallLocal" : null;
	}

}
