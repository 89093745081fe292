package io.rpcnet.internal.gossip;

import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.scalecube.cluster.transport.api.Message;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.tls.DistrustedPeer;
import io.rpcnet.internal.tls.TlsContext;
import io.rpcnet.internal.tls.TlsFailures;

/**
 * Sets up incoming connections: TLS, frames, messages. Anything that no member would send
 * closes the connection. Above the limit of connections, the one that has been idle for
 * the longest is closed. Connections without a completed TLS handshake are limited
 * separately, so that strangers cannot displace members. Runs on a single event loop.
 */
final class GossipInbound extends ChannelInitializer<SocketChannel> {

	private static final String CLOSED = "Closed the gossip connection from {}: {}";

	private final @Nullable TlsContext tls;

	private final @Nullable KnownMembers knownMembers;

	private final ChannelGroup channels;

	private final int limit;

	private final Consumer<Message> receiver;

	private final WarningThrottle warnings;

	private final WarningThrottle objections;

	private final AtomicInteger paused = new AtomicInteger();

	private final Set<Channel> handshaking = new LinkedHashSet<>();

	// Longest idle first
	private final Set<Channel> established = new LinkedHashSet<>();

	private volatile boolean connected;

	GossipInbound(@Nullable TlsContext tls, @Nullable KnownMembers knownMembers, ChannelGroup channels, int limit,
			Consumer<Message> receiver, Logger logger) {
		this.tls = tls;
		this.knownMembers = knownMembers;
		this.channels = channels;
		this.limit = limit;
		this.receiver = receiver;
		this.warnings = new WarningThrottle(logger);
		this.objections = new WarningThrottle(logger);
	}

	boolean isConnected() {
		return this.connected;
	}

	@Override
	protected void initChannel(SocketChannel channel) {
		this.channels.add(channel);
		channel.closeFuture().addListener((closed) -> {
			this.handshaking.remove(channel);
			this.established.remove(channel);
			this.connected = !(this.handshaking.isEmpty() && this.established.isEmpty());
		});
		add(this.handshaking, channel);
		if (this.tls != null) {
			channel.pipeline().addLast(this.tls.newServerHandler(channel));
		}
		else {
			admit(channel);
		}
		channel.pipeline()
			.addLast(new LengthFieldBasedFrameDecoder(GossipCodec.LENGTH_SIZE + GossipCodec.MAX_LENGTH, 0,
					GossipCodec.LENGTH_SIZE, 0, GossipCodec.LENGTH_SIZE))
			.addLast(new Receiver());
	}

	private void admit(Channel channel) {
		this.handshaking.remove(channel);
		add(this.established, channel);
	}

	private void add(Set<Channel> open, Channel channel) {
		open.add(channel);
		this.connected = true;
		if (open.size() > this.limit) {
			Iterator<Channel> first = open.iterator();
			Channel idlest = first.next();
			first.remove();
			this.warnings.warn(CLOSED, idlest.remoteAddress(),
					"more than %d connections are open, and this connection was idle the longest"
						.formatted(this.limit));
			idlest.close();
		}
	}

	private final class Receiver extends SimpleChannelInboundHandler<ByteBuf> {

		private final GossipRateLimiter limiter = new GossipRateLimiter(GossipInbound.this.paused, System::nanoTime);

		private boolean broken;

		private boolean paused;

		@Override
		protected void channelRead0(ChannelHandlerContext context, ByteBuf content) throws MalformedMessageException {
			// The frame decoder still passes on buffered frames while the channel closes
			if (this.broken) {
				return;
			}
			if (GossipInbound.this.established.remove(context.channel())) {
				GossipInbound.this.established.add(context.channel());
			}
			int length = content.readableBytes();
			ValueReader reader = new ValueReader(content, GossipInbound.this.knownMembers);
			Message message = GossipCodec.decode(content, reader);
			if (!this.limiter.consume(length,
					GossipRateLimiter.responseSize(message, GossipInbound.this.knownMembers))) {
				context.channel().config().setAutoRead(false);
			}
			String objection = reader.objection();
			if (objection != null) {
				GossipInbound.this.objections.warn("Ignoring part of a gossip message from {}: {}",
						context.channel().remoteAddress(), objection);
			}
			if (reader.isUsable(message)) {
				GossipInbound.this.receiver.accept(ReportExchange.isReport(message)
						? ReportExchange.from(RpcPeer.certificate(context.channel()), message) : message);
			}
		}

		@Override
		public void channelReadComplete(ChannelHandlerContext context) {
			if (!this.paused) {
				listen(context);
			}
			context.fireChannelReadComplete();
		}

		private void listen(ChannelHandlerContext context) {
			if (!context.channel().isActive()) {
				return;
			}
			Long delay = this.limiter.pause();
			this.paused = delay != null;
			context.channel().config().setAutoRead(delay == null);
			if (delay != null) {
				context.executor().schedule(() -> listen(context), delay, TimeUnit.MILLISECONDS);
			}
		}

		@Override
		public void userEventTriggered(ChannelHandlerContext context, Object event) {
			if (event instanceof SslHandshakeCompletionEvent handshake) {
				if (handshake.isSuccess()) {
					admit(context.channel());
				}
				else if (handshake.cause() instanceof SslHandshakeTimeoutException) {
					GossipInbound.this.warnings.warn(CLOSED, context.channel().remoteAddress(),
							"the TLS handshake timed out");
				}
			}
			else if (event instanceof DistrustedPeer peer) {
				this.broken = true;
				GossipInbound.this.warnings.warn(CLOSED, context.channel().remoteAddress(),
						"its certificate is no longer trusted: " + Printable.text(peer.reason()));
				context.close();
			}
			context.fireUserEventTriggered(event);
		}

		@Override
		public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
			if (!this.broken) {
				this.broken = true;
				String certificate = TlsFailures.clause(cause);
				if (certificate != null && GossipInbound.this.knownMembers != null
						&& context.channel().remoteAddress() instanceof InetSocketAddress peer) {
					GossipInbound.this.knownMembers
						.recordJoinFailure(peer.getHostString(), TlsFailures.isRejectedByPeer(cause)
								? "it rejects the certificates of this cluster. Check its certificate authority (CA), its clock and its peer identities"
								: certificate);
				}
				GossipTransport.log(GossipInbound.this.warnings, CLOSED, context.channel().remoteAddress(), cause);
				context.close();
			}
		}

		@Override
		public void channelInactive(ChannelHandlerContext context) {
			this.limiter.resume();
			this.broken = true;
			context.fireChannelInactive();
		}

	}

}
