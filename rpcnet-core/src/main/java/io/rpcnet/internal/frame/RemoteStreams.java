package io.rpcnet.internal.frame;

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

	private final IntObjectMap<Open> streams = new IntObjectHashMap<>();

	/**
	 * Record an accepted frame.
	 */
	void received(int streamId, FrameType type, int flags) {
		boolean follows = (flags & FrameHeaderCodec.FLAGS_F) != 0;
		boolean completes = (flags & FrameHeaderCodec.FLAGS_C) != 0;
		switch (type) {
			case REQUEST_RESPONSE -> {
				if (follows) {
					this.streams.put(streamId, Open.FOR_RESPONSES);
				}
			}
			case REQUEST_STREAM -> this.streams.put(streamId, Open.FOR_RESPONSES);
			case REQUEST_CHANNEL ->
				this.streams.put(streamId, (completes && !follows) ? Open.FOR_RESPONSES : Open.FOR_BOTH);
			case PAYLOAD -> {
				if (completes) {
					endItems(streamId);
				}
			}
			case CANCEL, ERROR -> end(streamId);
			default -> {
			}
		}
	}

	boolean isEmpty() {
		return this.streams.isEmpty();
	}

	boolean isOpen(int streamId) {
		return this.streams.containsKey(streamId);
	}

	/**
	 * Return whether a stream is a channel on which the peer may still send items.
	 */
	boolean takesItems(int streamId) {
		Open stream = this.streams.get(streamId);
		return stream == Open.FOR_BOTH || stream == Open.FOR_ITEMS;
	}

	/**
	 * Record that the peer sends no more items.
	 */
	void endItems(int streamId) {
		end(streamId, Open.FOR_ITEMS, Open.FOR_RESPONSES);
	}

	/**
	 * Record that this side sends no more items.
	 */
	void endResponses(int streamId) {
		end(streamId, Open.FOR_RESPONSES, Open.FOR_ITEMS);
	}

	private void end(int streamId, Open ending, Open other) {
		Open stream = this.streams.get(streamId);
		if (stream == Open.FOR_BOTH) {
			this.streams.put(streamId, other);
		}
		else if (stream == ending) {
			end(streamId);
		}
	}

	/**
	 * Record the end of a stream.
	 */
	void end(int streamId) {
		this.streams.remove(streamId);
	}

	private enum Open {

		FOR_ITEMS, FOR_RESPONSES, FOR_BOTH

	}

}
