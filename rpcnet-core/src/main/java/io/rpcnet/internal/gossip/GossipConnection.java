package io.rpcnet.internal.gossip;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import javax.net.ssl.SSLException;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Promise;
import io.netty.util.concurrent.PromiseNotifier;
import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.net.AddressResolver;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.net.HostAndPort;
import io.rpcnet.internal.tls.DistrustedPeer;
import io.rpcnet.internal.tls.TlsContext;

/**
 * An outgoing connection, which only sends. Messages wait until it is open, up to a
 * limit. After it is closed, it cannot be used again.
 */
final class GossipConnection {

	private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

	// A peer that crashed with its machine, or is partitioned, acknowledges nothing. By
	// default the kernel would retry for a quarter of an hour
	private static final Duration UNACKNOWLEDGED_TIMEOUT = Duration.ofSeconds(10);

	private static final int MAX_WAITING = 128;

	private static final int MAX_FLUSHES = 64;

	private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(GossipCodec.MAX_LENGTH,
			2 * GossipCodec.MAX_LENGTH);

	private final HostAndPort target;

	private final EventLoops loops;

	private final ChannelGroup channels;

	private final @Nullable TlsContext tls;

	private final EventLoop loop;

	private final Promise<Channel> ready;

	private final AtomicInteger waiting = new AtomicInteger();

	private volatile long used = System.nanoTime();

	private Consumer<@Nullable Throwable> closeListener = (cause) -> {
	};

	GossipConnection(HostAndPort target, EventLoops loops, ChannelGroup channels, @Nullable TlsContext tls) {
		this.target = target;
		this.channels = channels;
		this.loops = loops;
		this.tls = tls;
		this.loop = loops.group().next();
		this.ready = this.loop.newPromise();
	}

	/**
	 * Resolve the host and connect.
	 * @param listener called once at the end of the connection, with the cause, or null
	 * after a regular close
	 */
	void open(AddressResolver resolver, Consumer<@Nullable Throwable> listener) {
		this.closeListener = listener;
		this.ready.addListener((opening) -> {
			if (!opening.isSuccess()) {
				this.closeListener.accept(opening.cause());
			}
		});
		resolver.resolve(this.target).whenComplete((addresses, failure) -> {
			if (failure != null) {
				this.ready.tryFailure(new IOException(failure));
			}
			else {
				connect(addresses);
			}
		});
	}

	private void connect(List<InetSocketAddress> addresses) {
		Bootstrap bootstrap = this.loops.client()
			.option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) CONNECT_TIMEOUT.toMillis())
			.option(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
			.handler(new Initializer());
		if (Epoll.isAvailable()) {
			bootstrap.option(EpollChannelOption.TCP_USER_TIMEOUT, (int) UNACKNOWLEDGED_TIMEOUT.toMillis());
		}
		bootstrap.connect(addresses.get(0)).addListener((connecting) -> {
			if (!connecting.isSuccess()) {
				this.ready.tryFailure(connecting.cause());
			}
		});
	}

	/**
	 * Send a frame, now or when the connection is open.
	 * @param frame the frame, which is always released
	 * @param done called once: with null when the frame is handed to the operating
	 * system, otherwise with the cause of the failure
	 */
	void send(ByteBuf frame, Consumer<@Nullable Throwable> done) {
		this.used = System.nanoTime();
		if (this.waiting.incrementAndGet() > MAX_WAITING) {
			this.waiting.decrementAndGet();
			reject(frame, done, new IOException("Too many messages are queued for %s".formatted(this.target)));
			return;
		}
		try {
			this.loop.execute(() -> sendOnLoop(frame, done));
		}
		catch (RejectedExecutionException ex) {
			reject(frame, done, ex);
		}
	}

	private void sendOnLoop(ByteBuf frame, Consumer<@Nullable Throwable> done) {
		if (this.loop.isShuttingDown()) {
			// The loop runs no more tasks, so the connection will never open
			this.ready.tryFailure(new ClosedChannelException());
		}
		this.ready.addListener((opening) -> {
			this.waiting.decrementAndGet();
			if (opening.isSuccess()) {
				write(this.ready.getNow(), frame, done);
			}
			else {
				reject(frame, done, opening.cause());
			}
		});
	}

	private void write(Channel channel, ByteBuf frame, Consumer<@Nullable Throwable> done) {
		if (channel.isWritable()) {
			channel.writeAndFlush(frame).addListener((writing) -> done.accept(writing.cause()));
		}
		else {
			reject(frame, done, new IOException("%s is reading messages too slowly".formatted(this.target)));
		}
	}

	private static void reject(ByteBuf frame, Consumer<@Nullable Throwable> done, Throwable cause) {
		frame.release();
		done.accept(cause);
	}

	/**
	 * Return how long nothing has been sent, in nanoseconds.
	 * @param now the current {@link System#nanoTime()}
	 */
	long idle(long now) {
		return now - this.used;
	}

	/**
	 * Close the connection. Messages that wait for it to open fail.
	 */
	void close() {
		if (!this.ready.tryFailure(new ClosedChannelException()) && this.ready.isSuccess()) {
			this.ready.getNow().close();
		}
	}

	private final class Initializer extends ChannelInitializer<SocketChannel> {

		@Override
		protected void initChannel(SocketChannel channel) {
			GossipConnection.this.channels.add(channel);
			if (GossipConnection.this.tls != null) {
				channel.pipeline().addLast(GossipConnection.this.tls.newClientHandler(channel));
			}
			channel.pipeline().addLast(new FlushConsolidationHandler(MAX_FLUSHES, true)).addLast(new Opener());
		}

	}

	private final class Opener extends ChannelInboundHandlerAdapter {

		private @Nullable Throwable cause;

		@Override
		public void channelActive(ChannelHandlerContext context) {
			SslHandler tls = context.pipeline().get(SslHandler.class);
			if (tls == null) {
				GossipConnection.this.ready.trySuccess(context.channel());
				return;
			}
			PromiseNotifier.cascade(false, tls.handshakeFuture(), GossipConnection.this.ready);
		}

		@Override
		public void userEventTriggered(ChannelHandlerContext context, Object event) {
			if (event instanceof DistrustedPeer peer) {
				exceptionCaught(context, new SSLException("its certificate is no longer trusted: " + peer.reason()));
			}
			context.fireUserEventTriggered(event);
		}

		@Override
		public void channelRead(ChannelHandlerContext context, Object content) {
			ReferenceCountUtil.release(content);
			exceptionCaught(context, new MalformedMessageException("a response on a one-way connection"));
		}

		@Override
		public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
			// The first cause explains the close, and the others follow from it
			this.cause = (this.cause != null) ? this.cause : cause;
			context.close();
		}

		@Override
		public void channelInactive(ChannelHandlerContext context) {
			boolean neverOpened = GossipConnection.this.ready
				.tryFailure((this.cause != null) ? this.cause : new ClosedChannelException());
			if (!neverOpened && GossipConnection.this.ready.isSuccess()) {
				GossipConnection.this.closeListener.accept(this.cause);
			}
		}

	}

}
