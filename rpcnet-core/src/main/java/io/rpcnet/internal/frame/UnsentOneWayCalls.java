package io.rpcnet.internal.frame;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPromise;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

/**
 * Follows the fire-and-forget requests of a {@link FrameSender} until the operating
 * system has taken them, and reports those that the connection loses before. What happens
 * to them afterwards is unknown, because the protocol has no acknowledgement. Used on the
 * event loop only.
 */
final class UnsentOneWayCalls {

	private final Channel channel;

	private final Consumer<RpcException> listener;

	/** The streams of requests whose last fragment has not been written. */
	private final Set<Integer> fragmented = new HashSet<>();

	/** The requests that end in the bytes of the next write. */
	private int pending;

	private boolean hasWritten;

	private long lastWritten;

	UnsentOneWayCalls(Channel channel, Consumer<RpcException> listener) {
		this.channel = channel;
		this.listener = listener;
	}

	/** Record a frame that waits in the queue of fragments. */
	void queued(int streamId, ByteBuf frame) {
		if (isOneWay(frame)) {
			this.fragmented.add(streamId);
		}
	}

	/** Record a frame that is not sent because the connection is closed. */
	void discarded(ByteBuf frame) {
		lose(isOneWay(frame) ? 1 : 0);
	}

	/** Return whether a frame that is about to be written ends a request. */
	boolean endsRequest(ByteBuf frame) {
		if (isOneWay(frame)) {
			return !FrameHeaderCodec.hasFollows(frame);
		}
		return !this.fragmented.isEmpty() && !FrameHeaderCodec.hasFollows(frame)
				&& this.fragmented.remove(FrameHeaderCodec.streamId(frame));
	}

	private static boolean isOneWay(ByteBuf frame) {
		return FrameHeaderCodec.nativeFrameType(frame) == FrameType.REQUEST_FNF;
	}

	/** Record that a request ends in the bytes of the next write. */
	void addToNextWrite() {
		this.pending++;
	}

	/** Return the promise for the next write, which reports its requests if it fails. */
	ChannelPromise nextWrite() {
		int requests = this.pending;
		if (requests == 0) {
			return this.channel.voidPromise();
		}
		this.pending = 0;
		return this.channel.newPromise().addListener((written) -> {
			this.hasWritten = true;
			this.lastWritten = System.nanoTime();
			if (!written.isSuccess()) {
				lose(requests);
			}
		});
	}

	/** Return whether the operating system has taken a request within some time. */
	boolean hasWrittenWithin(Duration time) {
		return this.hasWritten && System.nanoTime() - this.lastWritten < time.toNanos();
	}

	/** Report all requests that were not passed to the channel, which has closed. */
	void close() {
		int requests = this.pending + this.fragmented.size();
		this.pending = 0;
		this.fragmented.clear();
		lose(requests);
	}

	private void lose(int requests) {
		for (int i = 0; i < requests; i++) {
			this.listener
				.accept(new RpcException(RpcStatus.UNAVAILABLE, "The connection was closed before the call was sent."));
		}
	}

}
