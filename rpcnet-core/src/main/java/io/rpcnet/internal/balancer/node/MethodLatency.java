package io.rpcnet.internal.balancer.node;

import java.util.EnumSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcStatus;

/**
 * How long the responses of one method take. Each call is compared with it, so that a
 * node does not count as slow for having received the slow method.
 * <p>
 * Several event loops write the mean, and may lose an update: see {@link NodeLoad}.
 */
public final class MethodLatency {

	/** The statuses that a node which is out of order responds with, often at once. */
	private static final Set<RpcStatus> FAILURES = EnumSet.of(RpcStatus.UNAVAILABLE, RpcStatus.ABORTED,
			RpcStatus.INTERNAL, RpcStatus.RESOURCE_EXHAUSTED, RpcStatus.DEADLINE_EXCEEDED, RpcStatus.UNAUTHENTICATED,
			RpcStatus.PERMISSION_DENIED);

	/** Differences of less than a millisecond depend more on threads than on nodes. */
	private static final double NOISE_NANOS = 1e6;

	/** The mean is over about this many responses. */
	private static final int AVERAGED = 100;

	/** So many times what was expected, a single call counts at most. */
	private static final int MAX_RATIO = 10;

	private static final double MAX_SURPRISE = Math.log(MAX_RATIO);

	/** The natural logarithm of the time that a response takes on a node like others. */
	private double usual;

	/** The mean time of responses, in nanoseconds. */
	private double mean;

	private int responses;

	/**
	 * Record the response to a call, the first item of a stream, or the end of a call
	 * that had neither.
	 * @param node the node that the call was sent to, or null if it was not sent
	 * @param failure how the call failed, or null for success
	 * @param nanos how long the caller has waited for the node
	 * @param now the time in nanoseconds
	 */
	public void ended(@Nullable NodeConnection node, @Nullable RpcStatus failure, long nanos, long now) {
		// A node without the method responds at once, and would make all others look slow
		if (node == null || failure == RpcStatus.UNIMPLEMENTED) {
			return;
		}
		if (failure == null) {
			responded(node.load(), nanos, now);
		}
		else if (!FAILURES.contains(failure)) {
			endedWithoutResponse(node.load(), nanos, now);
		}
		else if (!node.isRetired()) {
			// A node that drains rejects calls, and may come back
			node.load().failed(now);
			node.load().endedEarly(Math.max(0, this.mean - nanos), now);
		}
	}

	private void responded(NodeLoad load, long nanos, long now) {
		this.responses = Math.min(this.responses + 1, AVERAGED);
		double surprise = surprise(load, nanos);
		// What is due to the node does not change what is usual, or nodes that get few
		// calls would be compared with the past
		this.usual += surprise * Math.max(1.0 / this.responses, load.share(now));
		this.mean += (Math.min(nanos, (this.responses > 1) ? MAX_RATIO * (this.mean + NOISE_NANOS) : nanos) - this.mean)
				/ this.responses;
		load.responded((this.responses > 1) ? surprise : 0, now);
	}

	/** An error may come at once, and must never make the node look faster. */
	private void endedWithoutResponse(NodeLoad load, long nanos, long now) {
		if (this.responses > 0 && surprise(load, nanos) > 0) {
			responded(load, nanos, now);
		}
		load.endedEarly(Math.max(0, this.mean - nanos), now);
	}

	private double surprise(NodeLoad load, long nanos) {
		double surprise = Math.log(nanos + NOISE_NANOS) - this.usual - load.slowness();
		return (this.responses > 1) ? Math.max(-MAX_SURPRISE, Math.min(MAX_SURPRISE, surprise)) : surprise;
	}

}
