package io.rpcnet.internal.balancer;

/**
 * An attempt that waits for the answer of a node.
 */
public interface PendingResponse {

	/** Return whether the attempt is in flight and has no answer yet. */
	boolean isWaiting();

	/** React to a node that has fallen silent. May be called several times. */
	void nodeIsUnresponsive();

}
