package io.rpcnet.internal.frame;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.function.LongConsumer;

import io.netty.buffer.ByteBuf;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import io.rsocket.frame.FrameHeaderCodec;
import org.jspecify.annotations.Nullable;

/**
 * The fragments of large payloads that wait to be sent. rsocket-java passes all fragments
 * of a payload at once; sent at once, they would delay every frame after them. Frames of
 * other streams overtake them, and frames of one stream stay in order.
 * <p>
 * Two payloads take turns, one fragment each: the one that waits longest, and the one
 * with the least left. So none waits for ever, a small one hardly waits for larger ones,
 * and the receiver has few unfinished ones in memory, however many are sent. Used on the
 * event loop only.
 */
final class FragmentQueue {

	private final IntObjectMap<Waiting> streams = new IntObjectHashMap<>(4);

	/** The same streams, the one that waits longest first. */
	private final Deque<Waiting> order = new ArrayDeque<>(4);

	private final LongConsumer listener;

	private boolean turnOfSmallest;

	private long bytes;

	/**
	 * Create a queue.
	 * @param listener receives each change of the bytes that are queued
	 */
	FragmentQueue(LongConsumer listener) {
		this.listener = listener;
	}

	boolean isEmpty() {
		return this.order.isEmpty();
	}

	/**
	 * Return the bytes of all queued frames.
	 */
	long bytes() {
		return this.bytes;
	}

	/**
	 * Add a frame if it has to wait: if more fragments follow it, or if its stream has
	 * frames queued.
	 * @return whether the queue has taken the frame, and owns it
	 */
	boolean offer(int streamId, ByteBuf frame) {
		Waiting waiting = isEmpty() ? null : this.streams.get(streamId);
		if (waiting == null) {
			// On the connection's own frames the flag has another meaning
			if (streamId == 0 || !FrameHeaderCodec.hasFollows(frame)) {
				return false;
			}
			waiting = new Waiting(streamId);
			this.streams.put(streamId, waiting);
			this.order.add(waiting);
		}
		waiting.frames.add(frame);
		waiting.bytes += frame.readableBytes();
		count(frame.readableBytes());
		return true;
	}

	/**
	 * Remove and return the next frame, or null if none is queued. The caller must
	 * release it.
	 */
	@Nullable ByteBuf poll() {
		if (isEmpty()) {
			return null;
		}
		Waiting next = this.turnOfSmallest ? smallest() : this.order.element();
		this.turnOfSmallest = !this.turnOfSmallest;
		ByteBuf frame = next.frames.remove();
		next.bytes -= frame.readableBytes();
		count(-frame.readableBytes());
		if (next.frames.isEmpty()) {
			this.streams.remove(next.streamId);
			this.order.remove(next);
		}
		else if (!FrameHeaderCodec.hasFollows(frame)) {
			// The next item of a stream waits like a new payload
			this.order.remove(next);
			this.order.add(next);
		}
		return frame;
	}

	private Waiting smallest() {
		Waiting smallest = this.order.element();
		for (Waiting waiting : this.order) {
			if (waiting.bytes < smallest.bytes) {
				smallest = waiting;
			}
		}
		return smallest;
	}

	/**
	 * Drop the queued frames of a stream that has ended.
	 */
	void drop(int streamId) {
		Waiting waiting = isEmpty() ? null : this.streams.remove(streamId);
		if (waiting != null) {
			this.order.remove(waiting);
			waiting.frames.forEach(this::release);
		}
	}

	void clear() {
		this.order.forEach((waiting) -> waiting.frames.forEach(this::release));
		this.streams.clear();
		this.order.clear();
	}

	private void release(ByteBuf frame) {
		count(-frame.readableBytes());
		frame.release();
	}

	private void count(int change) {
		this.bytes += change;
		this.listener.accept(change);
	}

	/**
	 * The queued frames of one stream, at least one.
	 */
	private static final class Waiting {

		private final int streamId;

		private final Queue<ByteBuf> frames = new ArrayDeque<>();

		private long bytes;

		private Waiting(int streamId) {
			this.streamId = streamId;
		}

	}

}
