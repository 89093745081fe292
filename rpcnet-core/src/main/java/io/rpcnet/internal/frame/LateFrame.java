package io.rpcnet.internal.frame;

/**
 * A frame that is written when its turn comes.
 */
@FunctionalInterface
interface LateFrame {

	/**
	 * Write the frame to its connection, on the connection's event loop. Called exactly
	 * once, even if the connection is lost, so that the frame can release its buffers.
	 */
	void write();

}
