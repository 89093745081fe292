package io.rpcnet.internal.balancer.node;

import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;

import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;

import io.rpcnet.RpcStatus;
import io.rpcnet.internal.wire.BearerToken;

/**
 * One attempt to send a call: its token, the chosen node, and the connection that counts
 * it as in flight. The client's sender extends it, so that an attempt is one allocation.
 */
public class Attempt {

	private static final AtomicReferenceFieldUpdater<Attempt, @Nullable NodeConnection> HELD = AtomicReferenceFieldUpdater
		.newUpdater(Attempt.class, NodeConnection.class, "held");

	private @Nullable BearerToken token;

	private @Nullable String voucher;

	/** In nanoseconds of {@code System.nanoTime()}. */
	private long chosenAt;

	/** Written after the time, and read before it. */
	private volatile @Nullable NodeConnection chosen;

	/** The connection that counts this attempt as in flight. */
	private volatile @Nullable NodeConnection held;

	/** What is notified if the node becomes unresponsive. */
	private volatile @Nullable PendingResponse pending;

	private volatile @Nullable Disposable timer;

	/**
	 * Whether the call has begun on the connection, so that its outcome counts for the
	 * node.
	 */
	private boolean begun;

	private boolean responded;

	public @Nullable BearerToken token() {
		return this.token;
	}

	public void authenticate(@Nullable BearerToken token) {
		this.token = token;
	}

	/** Return the voucher that is sent instead of the token, or null. */
	public @Nullable String voucher() {
		return this.voucher;
	}

	/** Replace the token by its voucher. */
	public void vouch(String voucher) {
		this.token = BearerToken.NOBODY;
		this.voucher = voucher;
	}

	/** Return the connection to the chosen node, or null before one is chosen. */
	public @Nullable NodeConnection chosen() {
		return this.chosen;
	}

	/**
	 * Record the node that the call is sent to.
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 */
	public void choose(NodeConnection chosen, long now) {
		this.chosenAt = now;
		this.chosen = chosen;
	}

	/** Keep a connection, on which the attempt has begun, until {@link #release()}. */
	public void hold(NodeConnection used) {
		this.begun = true;
		this.held = used;
	}

	/** Cancel a timer when the attempt releases its connection. */
	public void limitWith(Disposable timer) {
		this.timer = timer;
		// release() writes and reads in the opposite order
		if (this.held == null) {
			timer.dispose();
		}
	}

	/** End the attempt on the connection that it holds, if any. */
	public void release() {
		NodeConnection used = (this.held != null) ? HELD.getAndSet(this, null) : null;
		if (used != null) {
			used.end();
			Disposable running = this.timer;
			if (running != null) {
				running.dispose();
			}
			forget(used);
		}
	}

	// The arguments of the call may take much memory
	private void forget(NodeConnection used) {
		PendingResponse ended = this.pending;
		PendingResponses all = (ended != null) ? used.pendingResponses() : null;
		if (ended != null && all != null) {
			all.remove(ended);
		}
	}

	/** Find out from now on whether the node becomes unresponsive before it responds. */
	public void await(PendingResponse response) {
		NodeConnection used = this.held;
		PendingResponses all = (used != null) ? used.pendingResponses() : null;
		if (used != null && all != null) {
			this.pending = response;
			all.add(response);
			if (this.held == null) {
				// It has ended meanwhile
				forget(used);
			}
		}
	}

	/** Return the connection on which the attempt is in flight, or null. */
	public @Nullable NodeConnection held() {
		return this.held;
	}

	/**
	 * Record the response or the first item, or that the attempt was given up. Only the
	 * first call counts.
	 * @param latency the mean latency of the method
	 * @param outcome what the node did wrong, or null for nothing
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 */
	public void responded(MethodLatency latency, @Nullable RpcStatus outcome, long now) {
		NodeConnection called = this.chosen;
		if (called != null && !this.responded) {
			this.responded = true;
			long waited = Math.max(0, now - this.chosenAt);
			called.monitor().waited(waited);
			if (this.begun) {
				latency.ended(called, outcome, waited, now);
			}
		}
	}

	/**
	 * Record that the node has rejected the caller for its quota. The load balancer does
	 * not learn of it: many quick errors would make the node seem busy, and drive other
	 * callers away.
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 */
	public void exceededQuota(long now) {
		NodeConnection called = this.chosen;
		if (called != null && !this.responded) {
			this.responded = true;
			called.monitor().waited(Math.max(0, now - this.chosenAt));
		}
	}

	/**
	 * Record the end.
	 * @param latency the mean latency of the method
	 * @param failure how the node failed, or null if it did not
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 */
	public void ended(MethodLatency latency, @Nullable RpcStatus failure, long now) {
		NodeConnection called = this.chosen;
		if (called != null) {
			responded(latency, failure, now);
			if (failure != null) {
				called.monitor().failed(failure);
			}
		}
	}

}
