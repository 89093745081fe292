package io.rpcnet.lifecycle;

import java.time.Instant;

import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/**
 * Takes this node out of service without losing a call. Other nodes are notified to stop
 * routing calls to this node, in-flight calls can complete, and new calls are rejected so
 * that callers can retry on another node.
 * <p>
 * Draining starts automatically when the application shuts down. After {@link #drain()},
 * the node stays idle until it is resumed or stopped. Thread-safe. No method blocks.
 * <p>
 * The node gossips its state, notifies its clients, and changes its readiness to
 * {@code REFUSING_TRAFFIC}. In a cluster of n nodes, it then accepts calls for another
 * {@code (2 * (floor(log2(n)) + 1) + 1) * 100 + 200} ms. Outside a cluster, the delay is
 * 100 ms, or zero without connections. The node also waits until each notified client has
 * confirmed the notice or has sent nothing for two seconds, except that it keeps waiting
 * for a client that has made one-way calls, and an attached worker for its directors.
 * Partly received requests count as in flight. Typed clients close their connection after
 * its last call, and try to reconnect at most once a second. Other connections are closed
 * at the end of the drain.
 * <p>
 * Waiting for the confirmations lets the last requests of a client on a slow link arrive.
 * This wait counts toward the drain timeouts. Until the drain ends, the node still
 * executes one-way calls, because their methods have already returned.
 * <p>
 * A handler of a cancelled call is awaited for up to
 * {@code spring.lifecycle.timeout-per-shutdown-phase}, also without a shutdown. It is not
 * interrupted then, but a shutdown closes the beans that it uses. Stopping a drained node
 * waits only for such handlers.
 * <p>
 * A shutdown continues with {@link io.rpcnet.cluster.ClusterMembership#PHASE}, in which
 * connections stay open for work that is still running, and
 * {@link io.rpcnet.transport.RpcServer#PHASE}. The web server stops later, so a separate
 * management server responds to probes until the end.
 * <p>
 * Define a bean of this type to replace the whole procedure.
 *
 * @since 0.1.0
 */
public interface RpcDrain {

	/**
	 * The lifecycle phase in which a stopping node drains. This phase stops first, before
	 * cluster membership and the RPC listener.
	 */
	int PHASE = SmartLifecycle.DEFAULT_PHASE;

	/**
	 * Start draining. Does nothing if the node is already draining.
	 * @return whether this invocation started draining
	 */
	boolean drain();

	/**
	 * Accept calls again after {@link #drain()}. Does nothing if the application is
	 * shutting down.
	 * @return whether the node accepts calls again
	 */
	boolean resume();

	/**
	 * Return the current state of draining.
	 * @return the current state
	 */
	State state();

	/**
	 * Return when draining began.
	 * @return the time, or null if the node is not draining or the time is unknown
	 */
	default @Nullable Instant since() {
		return null;
	}

	/**
	 * The states of draining.
	 */
	enum State {

		/** Accepts calls. */
		ACTIVE,

		/**
		 * Completes in-flight calls, and rejects new calls once other nodes have been
		 * notified.
		 */
		DRAINING,

		/** Has no in-flight calls and rejects new calls. */
		DRAINED

	}

}
