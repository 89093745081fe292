package io.rpcnet.internal.frame;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.rpcnet.internal.connection.TestListener;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link FrameSender}.
 */
class FrameSenderTests {

	private static final int SOCKET_BUFFER = 64 * 1024;

	private static final int UPLOAD = 64 * SOCKET_BUFFER;

	private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

	@AfterEach
	void stopLoop() {
		this.loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
	}

	@Test
	void unsentBytesAndProgressFollowWhatThePeerReads() throws Exception {
		try (ServerSocket server = new ServerSocket()) {
			server.setReceiveBufferSize(SOCKET_BUFFER);
			server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
			FrameSender sender = uploadTo(server);
			try (Socket peer = server.accept()) {
				assertThat(onLoop(sender::unsent)).isGreaterThan(UPLOAD / 2);
				assertThat(onLoop(sender::pollUploadProgress)).isFalse();
				peer.getInputStream().skipNBytes(UPLOAD / 2);
				assertThat(onLoop(sender::pollUploadProgress)).isTrue();
				await().atMost(SOON).until(() -> !onLoop(sender::pollUploadProgress));
				peer.getInputStream().skipNBytes(UPLOAD / 2);
				assertThat(onLoop(sender::unsent)).isZero();
			}
		}
	}

	private FrameSender uploadTo(ServerSocket server) {
		Channel channel = new Bootstrap().group(this.loop)
			.channel(NioSocketChannel.class)
			.option(ChannelOption.SO_SNDBUF, SOCKET_BUFFER)
			.handler(new ChannelInboundHandlerAdapter())
			.connect(server.getLocalSocketAddress())
			.syncUninterruptibly()
			.channel();
		channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[UPLOAD]));
		return new FrameConnection(channel, TestListener.frames()).sender();
	}

	private <T> T onLoop(Callable<T> query) throws Exception {
		return this.loop.submit(query).get();
	}

}
