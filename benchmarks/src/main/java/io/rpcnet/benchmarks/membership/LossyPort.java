package io.rpcnet.benchmarks.membership;

import java.net.InetSocketAddress;
import java.util.concurrent.ThreadLocalRandom;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import org.jspecify.annotations.Nullable;

/**
 * A port that passes gossip on to a member, except for some messages. Members gossip in
 * one direction on each connection, and four bytes with the length begin a message.
 */
final class LossyPort extends ChannelInitializer<Channel> {

	private static final EventLoopGroup LOOPS = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

	private static final int MAX_LENGTH = 4 * 1024 * 1024;

	private final InetSocketAddress member;

	private final int loss;

	private LossyPort(InetSocketAddress member, int loss) {
		this.member = member;
		this.loss = loss;
	}

	/**
	 * Open a port.
	 * @param member the port of the member
	 * @param loss the percentage of messages that are lost
	 * @return the port
	 */
	static int open(int member, int loss) {
		Channel listener = new ServerBootstrap().group(LOOPS)
			.channel(NioServerSocketChannel.class)
			.childHandler(new LossyPort(new InetSocketAddress("127.0.0.1", member), loss))
			.bind("127.0.0.1", 0)
			.syncUninterruptibly()
			.channel();
		return ((InetSocketAddress) listener.localAddress()).getPort();
	}

	@Override
	protected void initChannel(Channel channel) {
		channel.config().setAutoRead(false);
		channel.pipeline().addLast(new LengthFieldBasedFrameDecoder(MAX_LENGTH, 0, Integer.BYTES), new Forwarder());
	}

	private static void close(@Nullable Channel channel) {
		if (channel != null) {
			channel.close();
		}
	}

	private final class Forwarder extends SimpleChannelInboundHandler<ByteBuf> {

		private @Nullable Channel onward;

		@Override
		public void channelActive(ChannelHandlerContext context) {
			Channel inward = context.channel();
			this.onward = new Bootstrap().group(inward.eventLoop())
				.channel(NioSocketChannel.class)
				.handler(new ChannelInboundHandlerAdapter() {

					@Override
					public void channelInactive(ChannelHandlerContext ended) {
						inward.close();
					}

				})
				.connect(LossyPort.this.member)
				.addListener((ChannelFutureListener) (connecting) -> {
					if (connecting.isSuccess()) {
						inward.config().setAutoRead(true);
					}
					else {
						inward.close();
					}
				})
				.channel();
		}

		@Override
		protected void channelRead0(ChannelHandlerContext context, ByteBuf message) {
			if (this.onward != null && ThreadLocalRandom.current().nextInt(100) >= LossyPort.this.loss) {
				this.onward.writeAndFlush(message.retain());
			}
		}

		@Override
		public void channelInactive(ChannelHandlerContext context) {
			close(this.onward);
		}

		@Override
		public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
			context.close();
		}

	}

}
