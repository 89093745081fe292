package io.rpcnet.internal.connection.control;

import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.KeepAliveFrameCodec;
import io.rsocket.frame.MetadataPushFrameCodec;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.frame.FrameConnection;

/**
 * Sends and receives the frames by which the two sides of a connection manage it.
 */
public final class ControlFrames {

	private ControlFrames() {
	}

	/** Send a notice as METADATA_PUSH. May be called on any thread. */
	public static void push(FrameConnection connection, ByteBuf notice) {
		connection.sendFrame(0, MetadataPushFrameCodec.encode(connection.alloc(), notice));
	}

	/** Receive the metadata of each METADATA_PUSH, on the event loop. */
	public static void onPush(FrameConnection connection, Consumer<ByteBuf> listener) {
		connection.dispatcher().observe((frame) -> {
			if (FrameHeaderCodec.nativeFrameType(frame) == FrameType.METADATA_PUSH) {
				listener.accept(MetadataPushFrameCodec.metadata(frame));
			}
		});
	}

	/**
	 * Send a KEEPALIVE, which every RSocket peer echoes. Frames are handled in order, so
	 * the echo proves that the peer has handled all earlier frames.
	 * @return completes with the echo, or when the connection is closed
	 */
	static Mono<Void> roundTrip(FrameConnection connection) {
		Mono<Void> echoed = Mono.create((sink) -> {
			ByteBuf mark = Unpooled.copyLong(ThreadLocalRandom.current().nextLong());
			sink.onDispose(connection.dispatcher().observe((frame) -> {
				if (isEcho(frame) && KeepAliveFrameCodec.data(frame).equals(mark)) {
					sink.success();
				}
			})::run);
			connection.sendFrame(0, KeepAliveFrameCodec.encode(connection.alloc(), true, 0, mark.copy()));
		});
		return Mono.firstWithSignal(echoed, connection.onClose());
	}

	/** Send a KEEPALIVE without data, which the peer echoes. */
	public static void ping(FrameConnection connection) {
		connection.sendFrame(0, KeepAliveFrameCodec.encode(connection.alloc(), true, 0, Unpooled.EMPTY_BUFFER));
	}

	/** Return whether a frame is the response to a KEEPALIVE. */
	static boolean isEcho(ByteBuf frame) {
		return FrameHeaderCodec.nativeFrameType(frame) == FrameType.KEEPALIVE
				&& !KeepAliveFrameCodec.respondFlag(frame);
	}

}
