package io.rpcnet.internal.security;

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
		while (this.bytes > this.limit && !this.order.isEmpty()) {
			remove(this.order.iterator().next());
		}
	}

	synchronized void remove(BearerToken token) {
		KnownCaller caller = this.callers.remove(token);
		if (caller != null) {
			this.order.remove(token);
			this.bytes -= caller.bytes();
		}
	}

	/**
	 * Remove callers whose tokens have expired.
	 * @param now the time, in milliseconds since 1970
	 * @return whether any callers are left
	 */
	synchronized boolean forgetExpired(long now) {
		this.callers.forEach((token, caller) -> {
			if (caller.expiresAt() <= now) {
				remove(token);
			}
		});
		return !this.order.isEmpty();
	}

}
