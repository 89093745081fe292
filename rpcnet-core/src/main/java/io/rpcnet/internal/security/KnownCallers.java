package io.rpcnet.internal.security;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.wire.BearerToken;

/**
 * Keeps verified callers by their tokens, up to a number of bytes. Removes the callers
 * first that were verified the longest ago. Thread-safe; reading takes no lock, as event
 * loops do it.
 */
final class KnownCallers {

	private final long limit;

	private final Map<BearerToken, KnownCaller> callers = new ConcurrentHashMap<>();

	/** The tokens, the oldest first. */
	private final Set<BearerToken> order = new LinkedHashSet<>();

	private long bytes;

	/**
	 * Create an empty store.
	 * @param limit the number of bytes of heap that callers may take
	 */
	KnownCallers(long limit) {
		this.limit = limit;
	}

	@Nullable KnownCaller get(BearerToken token) {
		return this.callers.get(token);
	}

	/**
	 * Add a caller. Replaces an earlier one with the same token.
	 */
	synchronized void put(BearerToken token, KnownCaller caller) {
		remove(token);
		this.order.add(token);
		this.callers.put(token, caller);
		this.bytes += caller.bytes();
		for (Iterator<BearerToken> oldest = this.order.iterator(); this.bytes > this.limit && oldest.hasNext();) {
			forget(oldest.next());
			oldest.remove();
		}
	}

	synchronized void remove(BearerToken token) {
		if (this.order.remove(token)) {
			forget(token);
		}
	}

	/**
	 * Remove callers whose tokens have expired.
	 * @param now the time, in milliseconds since 1970
	 * @return whether any callers are left
	 */
	synchronized boolean forgetExpired(long now) {
		this.order.removeIf((token) -> {
			KnownCaller caller = this.callers.get(token);
			boolean expired = caller == null || caller.expiresAt() <= now;
			if (expired) {
				forget(token);
			}
			return expired;
		});
		return !this.order.isEmpty();
	}

	private void forget(BearerToken token) {
		KnownCaller caller = this.callers.remove(token);
		this.bytes -= (caller != null) ? caller.bytes() : 0;
	}

}
