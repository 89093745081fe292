package io.rpcnet.internal.server.limit;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.frame.FrameLimits;

/**
 * Limits how many requests may be in flight, per connection and in total. Streams and
 * built-in services do not count towards the total.
 */
public final class RequestLimits {

	private static final int MAX_ROUTES = 10_000;

	private final int maxPerConnection;

	private final Slots concurrent = new Slots(Slots.UNLIMITED);

	private final InFlightCalls open;

	private final Map<String, Integer> largeResponses = new ConcurrentHashMap<>();

	/**
	 * Create the limits of a listener.
	 * @param maxPerConnection how many requests and streams a connection may have in
	 * flight
	 * @param maxConcurrent how many requests may be in flight in total, or null for no
	 * limit
	 */
	public RequestLimits(int maxPerConnection, @Nullable Integer maxConcurrent, InFlightCalls open) {
		this.maxPerConnection = maxPerConnection;
		setMaxConcurrent(maxConcurrent);
		this.open = open;
	}

	/** Return the in-flight calls of all connections. */
	public InFlightCalls inFlight() {
		return this.open;
	}

	/**
	 * Change the limit of all connections. Requests that began without a limit do not
	 * count.
	 */
	public void setMaxConcurrent(@Nullable Integer maxConcurrent) {
		this.concurrent.resize((maxConcurrent != null) ? maxConcurrent : Slots.UNLIMITED);
	}

	public @Nullable Integer maxConcurrent() {
		return this.concurrent.isLimited() ? this.concurrent.size() : null;
	}

	/** Return whether the node drains, so that it rejects new requests. */
	public boolean isDraining() {
		return this.open.isDraining();
	}

	/** Create the limits of a new connection whose client gets no readiness notices. */
	public Connection connect() {
		return connect(false);
	}

	/** Create the limits of a new connection. */
	public Connection connect(boolean followsReadiness) {
		return new Connection(new Slots(this.maxPerConnection), new Slots(this.maxPerConnection), this.concurrent,
				this.open.connect(), this.largeResponses, followsReadiness);
	}

	/**
	 * The limits of one connection.
	 *
	 * @param own the slots of the connection
	 * @param oneWay as many slots again, so that one-way calls take no room from others
	 * @param shared the slots of all connections
	 * @param calls must be closed with the connection
	 * @param largeResponses the recent size of responses in fragments, by route
	 * @param followsReadiness whether the client has asked for readiness notices
	 */
	public record Connection(Slots own, Slots oneWay, Slots shared, ConnectionCalls calls,
			Map<String, Integer> largeResponses, boolean followsReadiness) {

		/** Return the in-flight calls of all connections. */
		public InFlightCalls open() {
			return this.calls.all;
		}

		/** Return the size to expect of a route's next response, or 0 if it is small. */
		public int expectedResponse(String route) {
			return this.largeResponses.getOrDefault(route, 0);
		}

		void recordResponse(String route, int size) {
			int before = expectedResponse(route);
			int expected = Math.max(size, before - (before - size) / 4);
			if (expected <= FrameLimits.FRAGMENT_SIZE && before > 0) {
				this.largeResponses.remove(route);
			}
			// Bounded, because a director's workers may respond to any route
			else if (expected > FrameLimits.FRAGMENT_SIZE && (before > 0 || this.largeResponses.size() < MAX_ROUTES)) {
				this.largeResponses.put(route, expected);
			}
		}

	}

	/**
	 * A number of slots. A request holds one from its subscription to its end.
	 * Thread-safe.
	 */
	public static final class Slots {

		private static final int UNLIMITED = Integer.MAX_VALUE;

		private volatile int size;

		private final AtomicInteger taken = new AtomicInteger();

		public Slots(int size) {
			this.size = size;
		}

		/** Change the number of slots. Those that are taken stay taken. */
		public void resize(int size) {
			this.size = size;
		}

		public boolean isLimited() {
			return this.size != UNLIMITED;
		}

		public int size() {
			return this.size;
		}

		boolean take() {
			int before = this.taken.get();
			while (before < this.size) {
				if (this.taken.compareAndSet(before, before + 1)) {
					return true;
				}
				before = this.taken.get();
			}
			return false;
		}

		void giveBack() {
			this.taken.decrementAndGet();
		}

	}

}
