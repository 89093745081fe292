package io.rpcnet.internal.connection;

import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.connection.control.Attachment;
import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.frame.FrameLimits;

/**
 * Decides which workers may be called over the connections that they open.
 */
public interface Attachments {

	/**
	 * Return the limits of what workers may send.
	 * @return the limits of a client
	 */
	FrameLimits limits();

	/**
	 * Take over a connection, or reject and close it. Called on its event loop.
	 * @param connection the connection, on which this side is the client now
	 * @param worker the worker
	 * @param request what it has sent
	 */
	void attach(FrameConnection connection, RpcPeer worker, Attachment request);

}
