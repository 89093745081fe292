package io.rpcnet.internal.connection;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.RSocket;
import io.rsocket.frame.KeepAliveFrameCodec;
import org.junit.jupiter.api.Test;

import io.rpcnet.internal.frame.RawPeer;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.wire.FrameAllocator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for connections whose server sends KEEPALIVE, but does not answer it.
 */
class SilentServerTests {

	@Test
	void serverThatAsksAndDoesNotRespondCountsAsLost() throws IOException {
		try (EventLoops loops = new EventLoops("test-client", 1);
				ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			CompletableFuture<ClientConnection> connecting = TestConnections
				.factory(() -> loops, () -> null, "application/cbor", Duration.ofMillis(50), Duration.ofSeconds(1),
						1024)
				.connect("127.0.0.1:" + listener.getLocalPort())
				.toFuture();
			try (RawPeer server = new RawPeer(listener.accept())) {
				server.answerKeepalive();
				RSocket client = connecting.join();
				assertThatIOException().isThrownBy(() -> askManyTimes(server))
					.isNotInstanceOf(SocketTimeoutException.class);
				client.onClose().block(Duration.ofMinutes(1));
			}
		}
	}

	private static void askManyTimes(RawPeer server) throws IOException {
		for (int i = 0; i < 200; i++) {
			server.send(question(i));
			ByteBuf frame = server.readFrame();
			while (KeepAliveFrameCodec.respondFlag(frame)) {
				frame = server.readFrame();
			}
			assertThat(KeepAliveFrameCodec.data(frame).readLong()).isEqualTo(i);
			// A KEEPALIVE of the client, which sends one every 50 ms
			server.readFrame();
		}
	}

	private static byte[] question(long number) {
		return RawPeer.framed(KeepAliveFrameCodec.encode(FrameAllocator.INSTANCE, true, 0, Unpooled.copyLong(number)));
	}

}
