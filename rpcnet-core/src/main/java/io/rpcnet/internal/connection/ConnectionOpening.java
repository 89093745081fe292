package io.rpcnet.internal.connection;

import java.util.concurrent.TimeoutException;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.rsocket.transport.ServerTransport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Passes an accepted connection to RSocket: a TLS connection after its handshake, any
 * other at once. Then removes itself from the pipeline.
 */
final class ConnectionOpening extends ChannelInboundHandlerAdapter {

	private static final Logger logger = LoggerFactory.getLogger(NettyServerTransport.class);

	private final ServerTransport.ConnectionAcceptor acceptor;

	private final FrameConnection connection;

	private final boolean encrypted;

	private final ListenerLimits limits;

	private final WarningThrottle rejections;

	ConnectionOpening(ServerTransport.ConnectionAcceptor acceptor, FrameConnection connection, boolean encrypted,
			ListenerLimits limits, WarningThrottle rejections) {
		this.acceptor = acceptor;
		this.connection = connection;
		this.encrypted = encrypted;
		this.limits = limits;
		this.rejections = rejections;
	}

	@Override
	public void channelActive(ChannelHandlerContext context) {
		if (!this.encrypted) {
			open(context);
		}
		context.fireChannelActive();
	}

	@Override
	public void userEventTriggered(ChannelHandlerContext context, Object event) {
		if (event instanceof SslHandshakeCompletionEvent handshake) {
			if (handshake.isSuccess()) {
				open(context);
			}
			else if (handshake.cause() instanceof SslHandshakeTimeoutException) {
				warn("no TLS handshake within 'rpcnet.server.handshake-timeout'");
			}
			else {
				logger.debug("No TLS handshake with {}: {}", context.channel().remoteAddress(),
						Printable.text(handshake.cause()));
			}
		}
		context.fireUserEventTriggered(event);
	}

	private void open(ChannelHandlerContext context) {
		IdleTimeout.start(context.channel(), this.connection, this.limits.idleTimeout());
		RpcPeer peer = peer(context.channel());
		this.acceptor.apply(this.connection)
			// rsocket-java's own timeout runs on a scheduler that
			// the application can fill
			.timeout(this.limits.setupTimeout(), RpcScheduler.TIMERS.get())
			.contextWrite((reactor) -> reactor.put(RpcPeer.class, peer).put(FrameConnection.class, this.connection))
			.subscribe(null, this::rejected);
		context.pipeline().remove(this);
	}

	/**
	 * Return the other side of a connection whose handshake has ended.
	 */
	static RpcPeer peer(Channel channel) {
		return new RpcPeer(channel.remoteAddress(), RpcPeer.certificate(channel), channel.eventLoop());
	}

	private void rejected(Throwable failure) {
		logger.debug("Closing the connection with {}", this.connection.remoteAddress(), UserCodeErrors.logged(failure));
		// The timer outlives a connection that was closed for another reason
		if (failure instanceof TimeoutException && !this.connection.isDisposed()) {
			warn("no SETUP within 'rpcnet.server.setup-timeout'");
		}
		this.connection.dispose();
	}

	private void warn(String reason) {
		this.rejections.warn("Closing the connection with {}: {}", this.connection.remoteAddress(), reason);
	}

}
