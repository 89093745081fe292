package io.rpcnet.internal.balancer.node;

/**
 * An attempt that waits for the response of a node.
 */
public interface PendingResponse {

	/** Return whether the attempt is in flight and has no response yet. */
	boolean isWaiting();

	/** React to a node that has become unresponsive. May be called several times. */
	void nodeIsUnresponsive();

}
