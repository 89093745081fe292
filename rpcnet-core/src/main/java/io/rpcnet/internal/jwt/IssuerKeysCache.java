package io.rpcnet.internal.jwt;

import java.time.Duration;
import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;
import org.springframework.cache.concurrent.ConcurrentMapCache;

import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Keeps the keys of an issuer for Spring Security's decoder. Refreshes them while tokens
 * are still verified with the old ones, uses them further while the issuer cannot be
 * reached, and limits the requests that unknown keys cause. The decoder holds a lock
 * during each call, and has one entry only.
 */
final class IssuerKeysCache extends ConcurrentMapCache {

	/** How soon the issuer is asked again after a failure or for another unknown key. */
	static final Duration PAUSE = Duration.ofSeconds(10);

	private static final long KEPT = Duration.ofMinutes(5).toMillis();

	private static final long LONGEST_OUTAGE = Duration.ofDays(1).toMillis();

	private volatile long fetched;

	/** When to fetch the keys, or 0 to wait for them. */
	private volatile long next;

	private long missed;

	IssuerKeysCache() {
		super("rpcnet-issuer-keys");
	}

	@Override
	public <T> @Nullable T get(Object key, Callable<T> loader) {
		long now = System.currentTimeMillis();
		boolean known = get(key) != null && now - this.fetched < LONGEST_OUTAGE;
		if (now >= this.next) {
			boolean wanted = !known || this.next == 0;
			this.next = now + PAUSE.toMillis();
			if (wanted) {
				known |= fetch(key, loader);
			}
			else {
				RpcScheduler.BACKGROUND.get().schedule(() -> fetch(key, loader));
			}
		}
		if (!known) {
			throw new ValueRetrievalException(key, loader, null);
		}
		return super.get(key, loader);
	}

	private boolean fetch(Object key, Callable<?> loader) {
		try {
			put(key, loader.call());
			this.fetched = System.currentTimeMillis();
			this.next = this.fetched + KEPT;
			return true;
		}
		catch (Exception ex) {
			return false;
		}
	}

	// Called for a token with an unknown key
	@Override
	public boolean invalidate() {
		long now = System.currentTimeMillis();
		if (now - this.missed >= PAUSE.toMillis()) {
			this.missed = now;
			this.next = 0;
		}
		return false;
	}

}
