package io.rpcnet.internal.operations.lifecycle;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.cluster.metadata.OwnNode;
import io.rpcnet.internal.connection.control.DrainNotices;
import io.rpcnet.internal.server.limit.InFlightCalls;
import io.rpcnet.transport.RpcServer;

/**
 * The parts of a node that take part in draining.
 *
 * @param member the cluster membership, or null if the node is no member
 * @param server the listener, or null if there is none
 * @param notices tells connected clients
 * @param calls the running calls
 * @param readiness receives whether the application accepts traffic
 */
public record DrainedNode(@Nullable OwnNode member, @Nullable RpcServer server, DrainNotices notices,
		InFlightCalls calls, Consumer<Boolean> readiness) {

	/**
	 * The time for clients to send the calls for which they have already chosen this
	 * node.
	 */
	private static final Duration PUSH_TIME = Duration.ofMillis(100);

	/**
	 * Announce the drain.
	 * @return tells whether the connected clients have received the announcement
	 */
	BooleanSupplier announce(Supplier<Duration> left) {
		if (this.member != null) {
			this.member.changeState(NodeState.DRAINING);
		}
		BooleanSupplier received = this.notices.begin(left);
		this.readiness.accept(false);
		return received;
	}

	void retract() {
		this.notices.end();
		if (this.member != null) {
			this.member.changeState(NodeState.UP);
		}
		this.readiness.accept(true);
	}

	/**
	 * Return the time until all others have heard that this node drains, and no longer
	 * choose it.
	 */
	Duration hearingTime() {
		if (this.server == null) {
			return Duration.ZERO;
		}
		Duration spread = (this.member != null) ? this.member.spreadTime() : Duration.ZERO;
		Duration push = (this.server.connections() > 0) ? PUSH_TIME : Duration.ZERO;
		return Collections.max(List.of(spread, push));
	}

	boolean isIdle() {
		// Check this first: a request becomes a call before it stops being received
		boolean receiving = this.server != null && this.server.isReceiving();
		return !receiving && this.calls.requests() == 0 && this.calls.streams() == 0;
	}

}
