package io.rpcnet.internal.client;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.credentials.CallToken;
import io.rpcnet.internal.credentials.ResolvedCaller;
import io.rpcnet.internal.credentials.TokenRelay;

/**
 * Checks the subscriptions of one publisher that take their caller from a thread. A retry
 * looks like another subscriber, so it must not get the caller of an earlier
 * subscription. But it must not become anonymous unnoticed either.
 */
final class ThreadCallerCheck {

	/** What an earlier subscription has found on its thread, or null. */
	private volatile @Nullable String found;

	/**
	 * Check a subscription.
	 * @param token the token that it would send, or null
	 * @throws IllegalStateException in explicit mode, if this or an earlier subscription
	 * depends on its thread
	 */
	void check(ClientMethod method, ResolvedCaller caller, @Nullable CallToken token) {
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
		return (!caller.values().isEmpty() && method.callers().sendsValues()) ? "a value of an RpcCallLocal" : null;
	}

}
