package io.rpcnet.internal.server;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

import io.rpcnet.internal.contract.Contract;

/**
 * Counts received calls by the name in the certificate of the caller. Members of the
 * cluster are left out, because they count the calls that they make. So are built-in
 * services: operators and probes would see themselves. Thread-safe.
 */
public final class Callers {

	/** Counts all callers for which there is no room. */
	static final String OTHERS = "others";

	static final int MOST = 100;

	private static final int LONGEST_NAME = 100;

	private final Map<String, Counts> named = new HashMap<>();

	/**
	 * Return the callers since the start. Who has no connection may be forgotten when
	 * others come.
	 * @return the callers, sorted by name
	 */
	public synchronized List<Caller> all() {
		return this.named.entrySet()
			.stream()
			.sorted(Map.Entry.comparingByKey())
			.map((entry) -> new Caller(entry.getKey(), entry.getValue().connections, entry.getValue().requests.sum()))
			.toList();
	}

	/**
	 * Add a connection.
	 * @param name the name in the certificate of the caller, empty without one
	 */
	synchronized Connection connect(String name) {
		String shortened = name.substring(0, Math.min(name.length(), LONGEST_NAME));
		if (!this.named.containsKey(shortened) && this.named.size() >= MOST) {
			this.named.values().removeIf((counts) -> counts.connections == 0);
		}
		boolean fits = this.named.containsKey(shortened) || this.named.size() < MOST;
		Counts counts = this.named.computeIfAbsent(fits ? shortened : OTHERS, (key) -> new Counts());
		counts.connections++;
		return new Connection(counts);
	}

	private synchronized void disconnect(Counts counts) {
		counts.connections--;
	}

	/**
	 * A caller.
	 *
	 * @param name the name in its certificate, empty without one
	 * @param connections the open connections
	 * @param requests the calls that it has made
	 */
	public record Caller(String name, int connections, long requests) {

	}

	private static final class Counts {

		private final LongAdder requests = new LongAdder();

		/** Guarded by {@link Callers}. */
		private int connections;

	}

	/**
	 * A connection of a caller, used by its event loop.
	 */
	final class Connection {

		private final Counts counts;

		private boolean closed;

		private Connection(Counts counts) {
			this.counts = counts;
		}

		void count(String route) {
			if (!route.startsWith(Contract.BUILT_IN)) {
				this.counts.requests.increment();
			}
		}

		void close() {
			if (!this.closed) {
				this.closed = true;
				disconnect(this.counts);
			}
		}

	}

}
