package io.rpcnet.internal.server;

import java.util.concurrent.atomic.AtomicInteger;

import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many requests may be open, per connection and in total. Streams and built-in
 * services do not count towards the total.
 */
public final class RequestLimits {

	private final int maxPerConnection;

	private final @Nullable Slots concurrent;

	private final OpenCalls open;

	/**
	 * Create the limits of a listener.
	 * @param maxPerConnection how many requests and streams a connection may have open
	 * @param maxConcurrent how many requests may be open in total, or null for no limit
	 */
	public RequestLimits(int maxPerConnection, @Nullable Integer maxConcurrent, OpenCalls open) {
		this.maxPerConnection = maxPerConnection;
		this.concurrent = (maxConcurrent != null) ? new Slots(maxConcurrent) : null;
		this.open = open;
	}

	/**
	 * Wrap the responder of a connection, so that it gets only requests within the
	 * limits.
	 * @param refusal creates the errors for all others
	 */
	RSocket limit(RSocket responder, LimitedRSocket.Refusal refusal) {
		return new LimitedRSocket(responder, new Slots(this.maxPerConnection), this.concurrent, this.open.connect(),
				refusal);
	}

	/**
	 * A number of slots. A request holds one from its subscription to its end.
	 * Thread-safe.
	 */
	static final class Slots {

		private final int size;

		private final AtomicInteger taken = new AtomicInteger();

		Slots(int size) {
			this.size = size;
		}

		int size() {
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
