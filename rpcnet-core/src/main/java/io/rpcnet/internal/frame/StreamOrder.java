package io.rpcnet.internal.frame;

import io.netty.buffer.ByteBuf;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.frame.FrameType;

/**
 * Follows the stream ids of both sides, and rejects frames on a stream that cannot exist.
 * <p>
 * The requests of a correct peer may arrive in any order, and with gaps of any size: its
 * threads take an id before they queue the frame, and a request that is cancelled in the
 * queue is never sent. So a gap is no violation, only a reason to check the open streams
 * for {@link StreamTable#hasCollisions() collisions}.
 *
 * @see "RSocket protocol 1.0, Stream Identifiers, and Handling the Unexpected"
 */
final class StreamOrder {

	/** The number of requests from one check for collisions to the next, at least. */
	static final int CHECK_INTERVAL = 100;

	/** Each side uses every other id, so this step skips one id of the peer. */
	private static final int SMALL_STEP = 4;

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

	/** How many requests the peer has sent. */
	private long requests;

	private long nextCheck = CHECK_INTERVAL;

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

	long requests() {
		return this.requests;
	}

	/**
	 * Record a request of the peer if its stream id is the next one, or nearly so, as in
	 * most cases.
	 * @return whether the request is recorded
	 */
	boolean advanceToNext(int streamId) {
		int step = streamId - this.lastRemote;
		boolean next = step > 0 && step <= SMALL_STEP;
		if (next) {
			received(streamId);
		}
		return next;
	}

	/**
	 * Record a request of the peer.
	 */
	void received(int streamId) {
		this.lastRemote = Math.max(this.lastRemote, streamId);
		this.requests++;
	}

	/**
	 * Return whether to check for collisions now, which is due at intervals while most
	 * ids of the peer are missing. Otherwise each collision has cost the peer thousands
	 * of requests, and may be an accident.
	 */
	boolean pollCollisionCheck() {
		boolean due = this.requests >= this.nextCheck && this.lastRemote > SMALL_STEP * this.requests;
		if (due) {
			this.nextCheck = this.requests + CHECK_INTERVAL;
		}
		return due;
	}

}
