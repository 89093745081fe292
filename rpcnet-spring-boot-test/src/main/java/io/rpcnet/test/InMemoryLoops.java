package io.rpcnet.test;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import io.netty.channel.local.LocalServerChannel;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.thread.RpcThreads;

/**
 * Event loops whose channels stay within the JVM. Every address leads to the one listener
 * of the application context.
 */
final class InMemoryLoops extends EventLoops {

	/** Where others would call this node, if there were any. */
	private static final InetSocketAddress SHOWN = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

	private final LocalAddress listener = new LocalAddress(InMemoryLoops.class);

	InMemoryLoops() {
		super("rpcnet-test", 2, RpcThreads.ofStartingApplication(), LocalIoHandler.newFactory());
	}

	@Override
	public boolean areInMemory() {
		return true;
	}

	@Override
	public ServerBootstrap server() {
		return new ServerBootstrap().group(group()).channelFactory(CopyingServerChannel::new);
	}

	@Override
	public Bootstrap client() {
		return new Bootstrap().group(group()).channelFactory(CopyingChannel::new);
	}

	@Override
	public SocketAddress listenAt(InetSocketAddress address) {
		return this.listener;
	}

	@Override
	public InetSocketAddress addressOf(Channel listener) {
		return SHOWN;
	}

	@Override
	public Mono<SocketAddress> resolve(String host, int port) {
		return Mono.just(this.listener);
	}

	/**
	 * Accepts channels that copy as well.
	 */
	private static final class CopyingServerChannel extends LocalServerChannel {

		@Override
		protected LocalChannel newLocalChannel(LocalChannel peer) {
			return new CopyingChannel(this, peer);
		}

	}

	/**
	 * Copies each buffer, as a network does. Otherwise both sides would use the same one,
	 * and the sender reuses it.
	 */
	private static final class CopyingChannel extends LocalChannel {

		CopyingChannel() {
		}

		CopyingChannel(LocalServerChannel parent, LocalChannel peer) {
			super(parent, peer);
		}

		@Override
		protected Object filterOutboundMessage(Object message) throws Exception {
			if (message instanceof ByteBuf sent) {
				try {
					return Unpooled.copiedBuffer(sent);
				}
				finally {
					sent.release();
				}
			}
			return super.filterOutboundMessage(message);
		}

	}

}
