package io.rpcnet.internal.security;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

/**
 * Keeps verified callers by the hashes of their tokens, up to a number of bytes. Removes
 * the callers first that were verified the longest ago. Thread-safe; reading takes no
 * lock, as event loops do it.
 */
final class KnownCallers {

	private final long limit;

	private final Map<ByteBuffer, KnownCaller> callers = new ConcurrentHashMap<>();

	/** The hashes, the oldest first. */
	private final Set<ByteBuffer> order = new LinkedHashSet<>();

	private long bytes;

	/**
	 * Create an empty store.
	 * @param limit the number of bytes of heap that callers may take
	 */
	KnownCallers(long limit) {
		this.limit = limit;
	}

	@Nullable KnownCaller get(ByteBuffer hash) {
		return this.callers.get(hash);
	}

	/**
	 * Add a caller. Replaces an earlier one with the same token.
	 */
	synchronized void put(ByteBuffer hash, KnownCaller caller) {
		remove(hash);
		this.order.add(hash);
		this.callers.put(hash, caller);
		this.bytes += caller.bytes();
		for (Iterator<ByteBuffer> oldest = this.order.iterator(); this.bytes > this.limit && oldest.hasNext();) {
			forget(oldest.next());
			oldest.remove();
		}
	}

	synchronized void remove(ByteBuffer hash) {
		if (this.order.remove(hash)) {
			forget(hash);
		}
	}

	/**
	 * Remove callers whose tokens have expired.
	 * @param now the time, in milliseconds since 1970
	 * @return whether any callers are left
	 */
	synchronized boolean forgetExpired(long now) {
		this.order.removeIf((hash) -> {
			KnownCaller caller = this.callers.get(hash);
			boolean expired = caller == null || caller.expiresAt() <= now;
			if (expired) {
				forget(hash);
			}
			return expired;
		});
		return !this.order.isEmpty();
	}

	private void forget(ByteBuffer hash) {
		KnownCaller caller = this.callers.remove(hash);
		this.bytes -= (caller != null) ? caller.bytes() : 0;
	}

}
