package io.rpcnet.internal.server.limit;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.Interaction;

/**
 * Limits how many requests may be in flight, per connection and in total. Streams and
 * built-in services do not count towards the total.
 */
public final class RequestLimits {

	private final int maxPerConnection;

	private final Slots concurrent = new Slots(Slots.UNLIMITED);

	private final InFlightCalls open;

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
				this.open, followsReadiness);
	}

	/**
	 * The limits of one connection.
	 *
	 * @param own the slots of the connection
	 * @param oneWay as many slots again, so that one-way calls take no room from others
	 * @param shared the slots of all connections
	 * @param followsReadiness whether the client has asked for readiness notices
	 */
	public record Connection(Slots own, Slots oneWay, Slots shared, InFlightCalls open, boolean followsReadiness) {

		/** Return these limits as a one-way call sees them. */
		public Connection ofOneWayCall() {
			return new Connection(this.oneWay, this.oneWay, this.shared, this.open, this.followsReadiness);
		}

		/**
		 * Wrap the responder of the connection, so that it gets only requests within the
		 * limits.
		 * @param rejector creates the errors for all others
		 */
		public RSocket limit(RSocket responder, LimitedRSocket.Rejector rejector) {
			return new LimitedRSocket(responder, this, this.open.connect(), rejector);
		}

		/**
		 * Take the slots of a call that is about to free them, for its handler that is
		 * still running.
		 * @return frees the slots, to be run once
		 */
		public Runnable hold(ContractMethod method, @Nullable HandlerLimit limit) {
			return hold(method, limit, new ArrayList<>(List.of(this.own)));
		}

		/**
		 * Take the same slots, except that of the connection. A future may never
		 * complete, and must not use up a limit that the application has not set.
		 * @return frees the slots, to be run once
		 */
		public Runnable holdForFuture(ContractMethod method, @Nullable HandlerLimit limit) {
			return hold(method, limit, new ArrayList<>());
		}

		private Runnable hold(ContractMethod method, @Nullable HandlerLimit limit, List<Slots> held) {
			if (this.shared.isLimited() && method.interaction() != Interaction.REQUEST_CHANNEL
					&& !Contract.isBuiltIn(method.route())) {
				held.add(this.shared);
			}
			for (HandlerLimit each = limit; each != null; each = each.parent()) {
				held.add(each.slots());
			}
			held.forEach(Slots::takeBeyondLimit);
			this.open.addCancelledHandler(method.route());
			return () -> {
				held.forEach(Slots::giveBack);
				this.open.removeCancelledHandler(method.route());
			};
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

		void takeBeyondLimit() {
			this.taken.incrementAndGet();
		}

		void giveBack() {
			this.taken.decrementAndGet();
		}

	}

}
