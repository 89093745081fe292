package io.rpcnet.internal.frame;

import java.util.Set;

import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;

/**
 * The streams that the peer has opened and that have not ended, according to the frames
 * of both directions. Without fire-and-forget, and without streams that a
 * {@link StreamHandler} handles.
 *
 * @see "RSocket protocol 1.0, Stream Sequences and Lifetimes"
 */
final class RemoteStreams {

	/** The direction in which the peer sends. */
	static final int ITEMS = 1;

	/** The direction in which this side sends. */
	static final int RESPONSES = 2;

	static final int BOTH = ITEMS | RESPONSES;

	/** The open directions of each stream. */
	private final IntObjectMap<Integer> streams = new IntObjectHashMap<>();

	/**
	 * Record an accepted frame.
	 */
	void received(int streamId, FrameType type, int flags) {
		boolean follows = (flags & FrameHeaderCodec.FLAGS_F) != 0;
		boolean completes = (flags & FrameHeaderCodec.FLAGS_C) != 0;
		if (type == FrameType.REQUEST_STREAM || (type == FrameType.REQUEST_RESPONSE && follows)) {
			open(streamId, RESPONSES);
		}
		else if (type == FrameType.REQUEST_CHANNEL) {
			open(streamId, (completes && !follows) ? RESPONSES : BOTH);
		}
		else if (type == FrameType.PAYLOAD && completes) {
			end(streamId, ITEMS);
		}
		else if (type == FrameType.CANCEL || type == FrameType.ERROR) {
			end(streamId, BOTH);
		}
	}

	boolean isEmpty() {
		return this.streams.isEmpty();
	}

	Set<Integer> ids() {
		return this.streams.keySet();
	}

	boolean isOpen(int streamId) {
		return this.streams.containsKey(streamId);
	}

	/**
	 * Return whether a stream is a channel on which the peer may still send items.
	 */
	boolean takesItems(int streamId) {
		Integer open = this.streams.get(streamId);
		return open != null && (open & ITEMS) != 0;
	}

	/**
	 * Record the end of one or both directions of a stream.
	 */
	void end(int streamId, int directions) {
		Integer open = this.streams.remove(streamId);
		if (open != null && (open & ~directions) != 0) {
			open(streamId, open & ~directions);
		}
	}

	private void open(int streamId, Integer directions) {
		this.streams.put(streamId, directions);
	}

}
