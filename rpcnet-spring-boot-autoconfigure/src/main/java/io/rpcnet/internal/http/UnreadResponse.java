package io.rpcnet.internal.http;

import java.time.Duration;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.frame.PayloadMemory;

/**
 * Counts the part of a response that its client has not read toward the
 * {@link PayloadMemory}, and disconnects a client that stops reading. Thread-safe.
 */
final class UnreadResponse implements StallWatch.Transfer {

	private static final Logger logger = LoggerFactory.getLogger(HttpGateway.class);

	/** Applies while other payloads wait for the memory. */
	private static final Duration TIMEOUT_WITHOUT_MEMORY = Duration.ofSeconds(5);

	private final HttpExchange exchange;

	private final Duration timeout;

	private final StallWatch watch;

	private int parts;

	private long reserved;

	private long position;

	private long lastProgress;

	private boolean watched;

	private boolean released;

	UnreadResponse(HttpExchange exchange, Duration timeout, StallWatch watch) {
		this.exchange = exchange;
		this.timeout = timeout;
		this.watch = watch;
	}

	/**
	 * Add a part of the response.
	 * @return false if there is no memory for it
	 */
	synchronized boolean tryAdd(int size) {
		if (this.released) {
			return true;
		}
		long cost = cost(size);
		if (cost > 0 && !PayloadMemory.OF_PROCESS.tryReserve(0, cost)) {
			return false;
		}
		this.reserved += cost;
		if (this.parts++ == 0) {
			this.lastProgress = System.nanoTime();
		}
		if (!this.watched) {
			this.watched = true;
			this.watch.add(this);
		}
		return true;
	}

	/** Remove a part that has been written. */
	synchronized void remove(int size) {
		if (!this.released) {
			this.parts--;
			free(cost(size));
		}
	}

	// A part that exceeds the whole memory exists already, and is sent if it is alone
	private static long cost(int size) {
		return (size > RequestBody.SMALL) ? Math.min(size, PayloadMemory.OF_PROCESS.reservable()) : 0;
	}

	private void free(long cost) {
		if (cost > 0) {
			this.reserved -= cost;
			PayloadMemory.OF_PROCESS.release(cost);
		}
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
		return stalled > this.timeout.toNanos() || (this.reserved > 0 && stalled > TIMEOUT_WITHOUT_MEMORY.toNanos()
				&& !PayloadMemory.OF_PROCESS.isFree());
	}

	/** Free all memory, because the exchange has ended. */
	synchronized void release() {
		this.released = true;
		free(this.reserved);
		if (this.watched) {
			this.watch.remove(this);
		}
	}

	static RpcException noMemory() {
		return new RpcException(RpcStatus.RESOURCE_EXHAUSTED,
				"The node has no memory left for the response, because other clients have not read theirs.",
				RpcStatus.RESOURCE_EXHAUSTED.type(), true, null, null);
	}

}
