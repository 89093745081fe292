package io.rpcnet.internal.jwt;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Keeps failed verifications for a while, so that a client that retries does not reach
 * the issuer. Times are in milliseconds since 1970. Thread-safe.
 *
 * @param <F> the description of a failure
 */
public final class RecentFailures<F> {

	private static final int MAX_SIZE = 10_000;

	private static final long SHORTEST_MILLIS = 1000;

	private static final long LONGEST_MILLIS = 10_000;

	/** By the hash of what has failed, the oldest first. */
	private final Map<ByteBuffer, Entry<F>> entries = new LinkedHashMap<>();

	private volatile long lastAdded = Long.MIN_VALUE;

	/** Keep a failure that a retry will hardly change, for ten seconds. */
	public synchronized void addRejection(ByteBuffer hash, F failure, long now) {
		add(hash, new Entry<>(failure, now, LONGEST_MILLIS));
	}

	/** Keep a failure for a second, and twice as long after each retry that fails. */
	public synchronized void addOutage(ByteBuffer hash, F failure, long now) {
		Entry<F> last = this.entries.get(hash);
		if (last == null || now >= last.until() + LONGEST_MILLIS) {
			add(hash, new Entry<>(failure, now, SHORTEST_MILLIS));
		}
		else if (now >= last.until()) {
			add(hash, new Entry<>(failure, now, Math.min(2 * last.millis(), LONGEST_MILLIS)));
		}
	}

	private void add(ByteBuffer hash, Entry<F> entry) {
		this.lastAdded = entry.added();
		this.entries.remove(hash);
		this.entries.put(hash, entry);
		if (this.entries.size() > MAX_SIZE) {
			this.entries.remove(this.entries.keySet().iterator().next());
		}
	}

	/** Return whether any failure may still be kept. */
	boolean hasAny(long now) {
		return now < this.lastAdded + LONGEST_MILLIS;
	}

	/** Return the recent failure for a hash, or null if there is none. */
	public synchronized @Nullable F find(ByteBuffer hash, long now) {
		Entry<F> found = this.entries.get(hash);
		return (found != null && now < found.until()) ? found.failure() : null;
	}

	private record Entry<F>(F failure, long added, long millis) {

		long until() {
			return this.added + this.millis;
		}

	}

}
