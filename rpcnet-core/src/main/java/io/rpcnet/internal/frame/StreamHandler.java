package io.rpcnet.internal.frame;

import java.util.Set;

import io.netty.buffer.ByteBuf;

import io.rpcnet.internal.wire.BorrowedPayload;

/**
 * Handles the frames of some streams of a connection in place of rsocket-java, on the
 * connection's event loop.
 */
interface StreamHandler {

	/**
	 * Handle a frame if its stream belongs to this handler.
	 * @param frame a frame accepted by {@link InboundLimits}; owned by the handler if it
	 * returns true
	 * @return whether the frame was handled
	 */
	boolean tryHandle(ByteBuf frame);

	/**
	 * Return the type and flags of frames that hold a whole payload, as in the two bytes
	 * after the stream id, without the metadata flag. Such frames are passed to
	 * {@link #handle}.
	 */
	int wholeType();

	/**
	 * Return whether {@link #handle} accepts a whole payload on this stream.
	 */
	boolean takes(int streamId);

	/**
	 * Handle a whole payload.
	 * @param payload valid until this method returns, unless it is kept
	 */
	void handle(int streamId, BorrowedPayload payload);

	/**
	 * Return the streams of the peer whose response is still to be sent, without copying
	 * them.
	 */
	Set<Integer> handledStreams();

	/**
	 * Return whether this handler has no open stream.
	 */
	boolean isIdle();

	/**
	 * End all streams, as the connection is lost or closed.
	 */
	void close();

}
