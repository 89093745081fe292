package io.rpcnet.internal.connection;

import java.net.SocketAddress;
import java.time.Duration;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.rsocket.DuplexConnection;
import io.rsocket.transport.ClientTransport;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.frame.FrameLimits;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.net.LoopAllocator;
import io.rpcnet.internal.tls.TlsContext;
import io.rpcnet.internal.wire.NettyThreadLocals;

/**
 * Opens connections to one server. Resolves the host name for every connection, outside
 * the event loop.
 *
 * @param loops the event loops of the connections
 * @param host the name or IP address of the server
 * @param port the port of the server
 * @param tls the TLS context, or null for plain text
 * @param verifiedHost the host that the server's certificate must be for, or null for any
 * @param limits the limits of what the server may send, or those of a listener if it is
 * to become the client of the connection
 */
record NettyClientTransport(EventLoops loops, String host, int port, @Nullable TlsContext tls,
		@Nullable String verifiedHost, FrameLimits limits) implements ClientTransport {

	private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

	@Override
	public Mono<DuplexConnection> connect() {
		return open().cast(DuplexConnection.class);
	}

	Mono<FrameConnection> open() {
		return this.loops.resolve(this.host, this.port)
			.flatMap((address) -> Mono.create((sink) -> open(address, sink)));
	}

	private void open(SocketAddress address, MonoSink<FrameConnection> sink) {
		ConnectionInitializer initializer = new ConnectionInitializer();
		Bootstrap bootstrap = this.loops.client()
			.option(ChannelOption.CONNECT_TIMEOUT_MILLIS, Math.toIntExact(CONNECT_TIMEOUT.toMillis()))
			.option(ChannelOption.ALLOCATOR, LoopAllocator.INSTANCE)
			.option(ChannelOption.WRITE_BUFFER_WATER_MARK, FrameLimits.WATER_MARK)
			.handler(initializer);
		ChannelFuture connecting = NettyThreadLocals.removeAfter(() -> bootstrap.connect(address));
		connecting.addListener((ChannelFuture connected) -> {
			if (connected.isSuccess()) {
				initializer.awaitHandshake(connected.channel(), sink);
			}
			else {
				sink.error(connected.cause());
			}
		});
		sink.onCancel(() -> connecting.channel().close());
	}

	private final class ConnectionInitializer extends ChannelInitializer<Channel> {

		private @Nullable FrameConnection connection;

		private @Nullable SslHandler handler;

		@Override
		protected void initChannel(Channel channel) {
			this.connection = new FrameConnection(channel, NettyClientTransport.this.limits);
			TlsContext context = NettyClientTransport.this.tls;
			if (context != null) {
				this.handler = handler(context, channel);
				channel.pipeline().addLast(this.handler);
			}
			channel.pipeline().addLast(new ConnectionEnd(this.connection, false), this.connection);
		}

		private SslHandler handler(TlsContext context, Channel channel) {
			String host = NettyClientTransport.this.verifiedHost;
			return (host != null) ? context.newClientHandler(channel, host, NettyClientTransport.this.port)
					: context.newClientHandler(channel);
		}

		private void awaitHandshake(Channel channel, MonoSink<FrameConnection> sink) {
			// Not read from the pipeline: a failed handshake removes the handler from it
			Future<Channel> handshake = (this.handler != null) ? this.handler.handshakeFuture()
					: channel.eventLoop().newSucceededFuture(channel);
			handshake.addListener((done) -> {
				if (done.isSuccess()) {
					sink.success(this.connection);
				}
				else {
					sink.error(done.cause());
				}
			});
		}

	}

}
