package io.rpcnet.internal.http;

import java.time.Duration;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.memory.MemoryBudget;
import io.rpcnet.internal.memory.MemoryBudget.Account;
import io.rpcnet.internal.memory.MemoryBudget.Reservation;

/**
 * Counts the part of a response that its client has not read toward the
 * {@link MemoryBudget}, and disconnects a client that stops reading. Thread-safe.
 */
final class UnreadResponse implements StallWatch.Transfer, RpcPeer.Link {

	private static final Logger logger = LoggerFactory.getLogger(HttpGateway.class);

	/** Applies while other payloads wait for the memory. */
	private static final Duration TIMEOUT_WITHOUT_MEMORY = Duration.ofSeconds(5);

	private final HttpExchange exchange;

	private final Duration timeout;

	private final StallWatch watch;

	private final Reservation memory = MemoryBudget.OF_PROCESS.reserve(Account.UNSENT_RESPONSES, 0);

	private int parts;

	private long position;

	private long lastProgress;

	private boolean watched;

	private boolean released;

	UnreadResponse(HttpExchange exchange, Duration timeout, StallWatch watch) {
		this.exchange = exchange;
		this.timeout = timeout;
		this.watch = watch;
	}

	@Override
	public long unsent() {
		return this.memory.bytes();
	}

	@Override
	public boolean admitsResponse(int size) {
		return cost(size) == 0 || MemoryBudget.OF_PROCESS.hasRoomForResponse(unsent());
	}

	/** Add a part of the response. */
	synchronized void add(int size) {
		if (this.released) {
			return;
		}
		this.memory.add(cost(size));
		if (this.parts++ == 0) {
			this.lastProgress = System.nanoTime();
		}
		if (!this.watched) {
			this.watched = true;
			this.watch.add(this);
		}
	}

	/** Remove a part that has been written. */
	synchronized void remove(int size) {
		if (!this.released) {
			this.parts--;
			this.memory.add(-cost(size));
		}
	}

	private static long cost(int size) {
		return (size > RequestBody.SMALL) ? size : 0;
	}

	@Override
	public void checkProgress() {
		if (isStalled()) {
			this.watch.remove(this);
			logger.debug("Disconnecting {}, which has stopped reading its response; see 'rpcnet.http.write-timeout'",
					this.exchange.head().peer());
			this.exchange.abort();
		}
	}

	private synchronized boolean isStalled() {
		if (this.released || this.parts == 0) {
			return false;
		}
		long now = System.nanoTime();
		long reached = this.exchange.progress();
		if (reached != this.position) {
			this.position = reached;
			this.lastProgress = now;
		}
		long stalled = now - this.lastProgress;
		return stalled > this.timeout.toNanos() || (unsent() > 0 && stalled > TIMEOUT_WITHOUT_MEMORY.toNanos()
				&& !(MemoryBudget.OF_PROCESS.requests().isFree() && MemoryBudget.OF_PROCESS.expectsRoomForResponse(0)));
	}

	/** Free all memory, because the exchange has ended. */
	synchronized void release() {
		this.released = true;
		this.memory.release();
		if (this.watched) {
			this.watch.remove(this);
		}
	}

}
