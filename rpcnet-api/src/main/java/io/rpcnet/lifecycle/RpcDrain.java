package io.rpcnet.lifecycle;

import java.time.Instant;

import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/**
 * Takes this node out of service without losing a call. Other nodes are told to choose
 * another one, running calls may finish, and new calls are refused so that callers can
 * try another node.
 * <p>
 * Draining begins by itself when the application stops. After {@link #drain()}, the node
 * stays idle until it is resumed or stopped. Thread-safe. No method blocks.
 *
 * @since 0.1.0
 */
public interface RpcDrain {

	/**
	 * The lifecycle phase in which a stopping node drains. It is the first to stop,
	 * before cluster membership and the listener.
	 */
	int PHASE = SmartLifecycle.DEFAULT_PHASE;

	/**
	 * Begin to drain. Does nothing if the node already drains.
	 * @return whether draining begins now
	 */
	boolean drain();

	/**
	 * Accept calls again after {@link #drain()}. Does nothing if the application stops.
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
	 * @return the time, or null if the node does not drain, or does not know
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

		/** Finishes running calls, and refuses new ones once others have heard. */
		DRAINING,

		/** Has no running calls, and refuses new ones. */
		DRAINED

	}

}
