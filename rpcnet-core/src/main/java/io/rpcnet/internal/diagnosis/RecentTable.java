package io.rpcnet.internal.diagnosis;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * A map with a size limit, whose entries expire when they have not been used for the
 * length of the window. Thread-safe; finding an entry allocates nothing.
 *
 * @param <K> the type of keys
 * @param <V> the type of entries
 */
final class RecentTable<K, V extends RecentTable.Entry> {

	private final Map<K, V> entries = new ConcurrentHashMap<>();

	private final Semaphore capacity;

	private final Function<K, V> factory;

	private int swept;

	/** The last second in which an entry did not fit. */
	private volatile int overflowed = Integer.MIN_VALUE;

	RecentTable(int limit, Function<K, V> factory) {
		this(new Semaphore(limit), factory);
	}

	/** Create a table that shares its size limit with others. */
	RecentTable(Semaphore capacity, Function<K, V> factory) {
		this.capacity = capacity;
		this.factory = factory;
	}

	/** Return the entry of a key, which may be new, or null if the table is full. */
	@Nullable V use(K key, int now) {
		V entry = this.entries.get(key);
		if (entry == null || entry.hasExpired(now)) {
			return (this.overflowed != now) ? add(key, now) : null;
		}
		if (entry.last < now) {
			entry.last = now;
		}
		return entry;
	}

	private synchronized @Nullable V add(K key, int now) {
		sweep(now);
		V known = this.entries.get(key);
		if (known != null) {
			return known;
		}
		if (!this.capacity.tryAcquire()) {
			this.overflowed = now;
			return null;
		}
		V entry = this.factory.apply(key);
		entry.first = now;
		entry.last = now;
		this.entries.put(key, entry);
		return entry;
	}

	/** Remove the expired entries, at most once a second. */
	synchronized void sweep(int now) {
		if (this.swept < now) {
			this.swept = now;
			int before = this.entries.size();
			this.entries.values().removeIf((entry) -> entry.sweep(now));
			this.capacity.release(before - this.entries.size());
		}
	}

	synchronized Stream<V> values(int now) {
		sweep(now);
		return this.entries.values().stream();
	}

	boolean hasOverflowed(int now) {
		return this.overflowed >= now - WindowCounter.SECONDS;
	}

	/** Has the seconds of its first and its last use. */
	abstract static class Entry {

		int first;

		volatile int last;

		/** Remove expired content, and return whether the entry itself has expired. */
		boolean sweep(int now) {
			return hasExpired(now);
		}

		final boolean hasExpired(int now) {
			return now - this.last > WindowCounter.SECONDS;
		}

	}

}
