package io.rpcnet.internal.connection;

import java.net.InetSocketAddress;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.rsocket.transport.ServerTransport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.frame.FrameLimits;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.net.LoopAllocator;
import io.rpcnet.internal.tls.TlsContext;
import io.rpcnet.internal.wire.NettyThreadLocals;

/**
 * Binds a server socket and builds the pipeline of each connection that it accepts.
 */
final class NettyServerTransport implements ServerTransport<NettyListener> {

	private static final Logger logger = LoggerFactory.getLogger(NettyServerTransport.class);

	private final EventLoops loops;

	private final InetSocketAddress address;

	private final ListenerSettings settings;

	private final WarningThrottle rejections = new WarningThrottle(logger);

	private final ConnectionAdmission admission;

	NettyServerTransport(EventLoops loops, InetSocketAddress address, ListenerSettings settings) {
		this.loops = loops;
		this.address = address;
		this.settings = settings;
		this.admission = new ConnectionAdmission(settings.limits().maxConnections(), logger, this.rejections);
	}

	@Override
	public int maxFrameLength() {
		return this.settings.limits().frames().maxFrame();
	}

	@Override
	public Mono<NettyListener> start(ConnectionAcceptor acceptor) {
		return Mono.create((sink) -> {
			ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
			ServerBootstrap bootstrap = this.loops.server()
				.childOption(ChannelOption.ALLOCATOR, LoopAllocator.INSTANCE)
				.childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, FrameLimits.WATER_MARK)
				.childHandler(initializer(acceptor, connections));
			ChannelFuture binding = NettyThreadLocals
				.removeAfter(() -> bootstrap.bind(this.loops.listenAt(this.address)));
			binding.addListener((ChannelFuture bound) -> {
				if (bound.isSuccess()) {
					sink.success(
							new NettyListener(bound.channel(), this.loops.addressOf(bound.channel()), connections));
				}
				else {
					sink.error(bound.cause());
				}
			});
		});
	}

	private ChannelInitializer<Channel> initializer(ConnectionAcceptor acceptor, ChannelGroup connections) {
		return new ChannelInitializer<>() {

			@Override
			protected void initChannel(Channel channel) {
				if (NettyServerTransport.this.admission.admit(channel)) {
					connections.add(channel);
					addHandlers(channel, acceptor);
				}
				else {
					channel.close();
				}
			}

		};
	}

	private void addHandlers(Channel channel, ConnectionAcceptor acceptor) {
		TlsContext tls = this.settings.tls();
		ListenerLimits limits = this.settings.limits();
		FrameConnection connection = new FrameConnection(channel, limits.frames(), this.rejections);
		if (tls != null) {
			SslHandler handler = tls.newServerHandler(channel);
			handler.setHandshakeTimeoutMillis(Math.max(1, limits.handshakeTimeout().toMillis()));
			channel.pipeline().addLast(handler);
			this.admission.awaitHandshake(channel, handler);
		}
		if (this.settings.attachments() != null) {
			channel.pipeline()
				.addLast(new AttachmentOpening(this.settings.attachments(), tls != null, limits.setupTimeout()));
		}
		channel.pipeline()
			.addLast(new ConnectionOpening(acceptor, connection, tls != null, limits, this.rejections),
					new ConnectionEnd(connection, true), connection);
	}

}
