package io.rpcnet.internal.jwt;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.cache.concurrent.ConcurrentMapCache;

import io.rpcnet.internal.jwt.IssuerRequests.Request;
import io.rpcnet.internal.log.Causes;
import io.rpcnet.internal.wire.MissingKeysException;

/**
 * Keeps the keys of an issuer for Spring Security's decoder. Refreshes them while tokens
 * are still verified with the old ones, uses them further while the issuer cannot be
 * reached, and limits the requests that unknown keys cause.
 * <p>
 * The decoder has one entry only, and holds a lock during each call. A token that needs a
 * request therefore waits in {@link #withKeys}, where it does not block other tokens.
 */
final class IssuerKeysCache extends ConcurrentMapCache {

	private static final Duration KEPT = Duration.ofMinutes(5);

	private static final long LONGEST_OUTAGE = Duration.ofDays(1).toMillis();

	private final LongSupplier clock;

	private final IssuerRequests<Object> requests;

	private volatile long fetched;

	/** Whether the next call is for a token with an unknown key. */
	private boolean missed;

	/** The last request that a token with an unknown key has needed. */
	private @Nullable Request<Object> lastMissed;

	/**
	 * Create an empty cache.
	 * @param clock returns the time in milliseconds
	 */
	IssuerKeysCache(LongSupplier clock) {
		super("rpcnet-issuer-keys");
		this.clock = clock;
		this.requests = new IssuerRequests<>(clock);
	}

	/**
	 * Use a decoder that has this cache, and again if it first needs a request.
	 * @throws MissingKeysException if that request fails
	 */
	<T> T withKeys(Supplier<T> action) {
		try {
			return action.get();
		}
		catch (RuntimeException ex) {
			RequestNeeded needed = Causes.find(ex, RequestNeeded.class);
			if (needed == null) {
				throw ex;
			}
			needed.request.await();
			return withKeys(action);
		}
	}

	@Override
	public <T> @Nullable T get(Object key, Callable<T> loader) {
		long now = this.clock.getAsLong();
		boolean missed = this.missed;
		this.missed = false;
		boolean urgent = missed
				&& (this.lastMissed == null || now - this.lastMissed.started() >= IssuerRequests.PAUSE.toMillis());
		Request<Object> request = this.requests.get(key.toString(), () -> fetch(key, loader),
				urgent ? Duration.ZERO : KEPT);
		if (urgent) {
			this.lastMissed = request;
		}
		// Only the issuer's response shows that an unknown key is not a new one
		if (!request.hasSucceeded() && (missed || get(key) == null || now - this.fetched >= LONGEST_OUTAGE)) {
			throw new ValueRetrievalException(key, loader, new RequestNeeded(request));
		}
		return super.get(key, loader);
	}

	private Object fetch(Object key, Callable<?> loader) throws Exception {
		Object keys = loader.call();
		this.fetched = this.clock.getAsLong();
		put(key, keys);
		return keys;
	}

	// Called for a token with an unknown key
	@Override
	public boolean invalidate() {
		this.missed = true;
		return false;
	}

	private static final class RequestNeeded extends RuntimeException {

		private final transient Request<?> request;

		private RequestNeeded(Request<?> request) {
			super("The keys have not been fetched", null, false, false);
			this.request = request;
		}

	}

}
