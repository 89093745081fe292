package io.rpcnet.internal.call;

import io.rpcnet.RpcStatus;

/**
 * Observes the calls that this node sends to one other node, as their callers see them.
 * <p>
 * Called on event loops for each call and by many threads, so it must be fast and must
 * not block.
 */
public interface NodeMonitor {

	/** A monitor that does nothing. */
	NodeMonitor NONE = new NodeMonitor() {
	};

	/**
	 * Record how long a caller waited for the node. Called once each time a call is sent
	 * to it. Does nothing by default.
	 * @param nanos the time from choosing the node to its response, to the first item of
	 * a stream, or to the end of a call that got neither
	 */
	default void waited(long nanos) {
	}

	/**
	 * Record a failed attempt to call the node, even if another node responded to the
	 * call later. A rejection without execution does not count. Does nothing by default.
	 * @param status the status that it failed with
	 */
	default void failed(RpcStatus status) {
	}

	/**
	 * Record that no more calls will be sent over the connection that this monitor was
	 * created for. Called once, but not when the application ends. Does nothing by
	 * default.
	 */
	default void gone() {
	}

	/**
	 * Creates monitors. Only one bean of this type is used.
	 */
	@FunctionalInterface
	interface Source {

		/**
		 * Return the monitor for the calls to a node. Called once for each connection,
		 * before it is used.
		 * @param label the label that the node gives itself, or the address, as
		 * host:port, of a server that is not a member
		 * @return the monitor
		 */
		NodeMonitor monitor(String label);

	}

}
