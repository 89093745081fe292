package io.rpcnet.internal.connection;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import io.rsocket.frame.FrameHeaderCodec;

import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.frame.FrameLimits;
import io.rpcnet.internal.frame.RawPeer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A connection that runs on the thread of a test, so that the same input always causes
 * the same output.
 */
final class EmbeddedWire {

	private final EmbeddedChannel channel = new EmbeddedChannel() {

		@Override
		public EventLoop eventLoop() {
			EventLoop loop = super.eventLoop();
			return EmbeddedWire.this.offLoop ? foreign(loop) : loop;
		}

		// The inherited methods run pending tasks, even in the middle of a frame
		@Override
		public ChannelFuture write(Object message, ChannelPromise promise) {
			ByteBuf part = (ByteBuf) message;
			EmbeddedWire.this.written.writeBytes(part);
			part.release();
			return promise.setSuccess();
		}

		@Override
		public Channel flush() {
			EmbeddedWire.this.sent.writeBytes(EmbeddedWire.this.written);
			return this;
		}

		@Override
		public ChannelFuture writeAndFlush(Object message, ChannelPromise promise) {
			ChannelFuture result = write(message, promise);
			flush();
			return result;
		}

	};

	private final FrameConnection connection;

	private final ByteBuf written = Unpooled.buffer();

	private final ByteBuf sent = Unpooled.buffer();

	private boolean offLoop;

	EmbeddedWire(FrameLimits limits) {
		// Otherwise the clock would decide how many fragments are sent in one turn
		this.channel.freezeTime();
		this.connection = new FrameConnection(this.channel, limits);
		this.channel.pipeline().addLast(new ConnectionEnd(this.connection, false), this.connection);
	}

	FrameConnection connection() {
		return this.connection;
	}

	/** Run an action as if on another thread than the event loop. */
	void offLoop(Runnable action) {
		this.offLoop = true;
		action.run();
		this.offLoop = false;
	}

	private static EventLoop foreign(EventLoop loop) {
		return (EventLoop) Proxy.newProxyInstance(EventLoop.class.getClassLoader(), new Class<?>[] { EventLoop.class },
				(proxy, method, arguments) -> method.getName().equals("inEventLoop") ? false
						: method.invoke(loop, arguments));
	}

	void receive(ByteBuf frame) {
		receive(RawPeer.framed(frame));
	}

	/** Receive bytes in one read, and then overwrite them, as the next read would. */
	void receive(byte[] bytes) {
		this.channel.runPendingTasks();
		if (this.channel.isOpen()) {
			byte[] reused = bytes.clone();
			ByteBuf input = Unpooled.wrappedBuffer(reused);
			this.channel.writeInbound(input);
			assertThat(input.refCnt()).isZero();
			Arrays.fill(reused, (byte) 0);
		}
	}

	/**
	 * Close the connection.
	 * @return the sent frames of streams, each as its stream id, its type, and its bytes
	 * after the header
	 */
	List<String> close() {
		this.channel.runPendingTasks();
		this.channel.finishAndReleaseAll();
		List<String> frames = new ArrayList<>();
		ByteBuf rest = this.sent.duplicate();
		while (rest.isReadable()) {
			ByteBuf frame = rest.readSlice(rest.readUnsignedMedium());
			if (FrameHeaderCodec.streamId(frame) != 0) {
				frames.add(FrameHeaderCodec.streamId(frame) + ":" + FrameHeaderCodec.frameType(frame) + ":"
						+ ByteBufUtil.hexDump(frame.skipBytes(FrameHeaderCodec.size())));
			}
		}
		return frames;
	}

	/** Return all bytes that were sent before {@link #close()}. */
	byte[] sentBytes() {
		return ByteBufUtil.getBytes(this.sent);
	}

}
