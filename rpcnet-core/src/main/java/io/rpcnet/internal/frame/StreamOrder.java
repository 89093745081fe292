package io.rpcnet.internal.frame;

import io.netty.buffer.ByteBuf;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.frame.FrameType;

/**
 * Rejects frames whose stream id is out of order or on the wrong side.
 *
 * @see "RSocket protocol 1.0, Stream Identifiers, and Handling the Unexpected"
 */
final class StreamOrder {

	/** A request that is cancelled before it is sent leaves out one id. */
	private static final int USUAL_STEP = 2;

	private static final int MAX_LEFT_OUT = 1000;

	private static final int FIRST_ERROR_OF_CONNECTIONS = 0x101;

	/**
	 * Seven eighths of all ids. The rest is for calls until another connection is open.
	 */
	private static final int NEARLY_LAST = Integer.MAX_VALUE / 8 * 7;

	private final boolean ofClient;

	/** The newest stream that this side has opened. */
	private int lastLocal;

	/** The newest stream that the peer has opened. */
	private int lastRemote;

	/** How many ids the peer has left out, beyond the usual. */
	private int leftOut;

	StreamOrder(boolean ofClient) {
		this.ofClient = ofClient;
	}

	/**
	 * Return whether this side opened a stream.
	 */
	boolean isLocal(int streamId) {
		// Streams opened by the client have odd ids, those opened by the server even ones
		return (streamId & 1) == (this.ofClient ? 1 : 0);
	}

	/**
	 * Record the stream of a frame that is being sent.
	 */
	void sent(int streamId) {
		if (streamId > this.lastLocal && isLocal(streamId)) {
			this.lastLocal = streamId;
		}
	}

	/**
	 * Return whether new calls should soon use another connection. After the last id, ids
	 * start again from the first, and each must be checked against the open streams.
	 */
	boolean isNearlyUsedUp() {
		return this.lastLocal > NEARLY_LAST;
	}

	/**
	 * Return whether a frame must be ignored because it makes no sense on its stream,
	 * whichever streams are open.
	 * @param frame a frame that came after SETUP
	 */
	boolean isOutOfPlace(ByteBuf frame, FrameType type, int streamId) {
		return switch (type) {
			// This side never requests leases or resumption
			case SETUP, RESUME, LEASE, RESUME_OK -> true;
			// Stream 0 is for the frames of the connection itself
			case KEEPALIVE, METADATA_PUSH -> streamId != 0;
			case REQUEST_RESPONSE, REQUEST_FNF, REQUEST_STREAM, REQUEST_CHANNEL -> streamId == 0 || isLocal(streamId);
			case ERROR -> (streamId == 0) ? isOfSetup(frame) : isYetToOpen(streamId);
			default -> streamId == 0 || isYetToOpen(streamId);
		};
	}

	/**
	 * Return whether a stream is of this side, and its request has not been sent.
	 */
	boolean isYetToOpen(int streamId) {
		return streamId > this.lastLocal && isLocal(streamId);
	}

	private boolean isOfSetup(ByteBuf error) {
		return !this.ofClient && ErrorFrameCodec.errorCode(error) < FIRST_ERROR_OF_CONNECTIONS;
	}

	int newestRemote() {
		return this.lastRemote;
	}

	/**
	 * Record a request of the peer if its stream id is the next one, or nearly so, as in
	 * most cases.
	 * @return false if {@link #advanceTo} has to decide
	 */
	boolean advanceToNext(int streamId) {
		int step = streamId - this.lastRemote;
		return step > 0 && step <= 2 * USUAL_STEP && advanceTo(streamId);
	}

	/**
	 * Record the newest stream of the peer. The ids must be nearly consecutive:
	 * rsocket-java keeps streams in a hash table, and a peer that could choose any ids
	 * could make all of them collide.
	 * @return false if the peer has left out too many ids
	 */
	boolean advanceTo(int streamId) {
		int step = (streamId - this.lastRemote) / 2;
		this.lastRemote = streamId;
		this.leftOut = Math.max(0, this.leftOut + step - USUAL_STEP);
		return this.leftOut <= MAX_LEFT_OUT;
	}

}
