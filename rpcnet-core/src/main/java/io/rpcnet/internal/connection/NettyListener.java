package io.rpcnet.internal.connection;

import java.net.InetSocketAddress;
import java.time.Duration;

import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.rsocket.Closeable;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * A bound server socket and the connections accepted by it.
 *
 * @param channel the server socket
 * @param address the address to which it is bound
 * @param connections the open connections
 */
record NettyListener(Channel channel, InetSocketAddress address,
		ChannelGroup connections) implements Closeable, AbstractRpcServer.Endpoint {

	/**
	 * Stop accepting connections. Open connections stay open.
	 */
	@Override
	public void dispose() {
		this.channel.close();
	}

	@Override
	public int size() {
		return this.connections.size();
	}

	@Override
	public boolean isReceiving() {
		return this.connections.stream()
			.map((channel) -> channel.pipeline().get(FrameConnection.class))
			.anyMatch((connection) -> connection != null && connection.isReceiving());
	}

	/**
	 * Close all connections, each after its queued frames are sent.
	 * @param gracePeriod how long to wait first for the peers to close them
	 * @return completes when all connections are closed
	 */
	Mono<Void> closeConnections(Duration gracePeriod) {
		return allClosed().timeout(gracePeriod, Mono.empty(), RpcScheduler.TIMERS.get())
			.then(Mono.fromRunnable(() -> this.connections.forEach(NettyListener::closeWhenSent)))
			.then(allClosed())
			.then(Mono.create((sink) -> this.connections.close().addListener((future) -> sink.success())));
	}

	private Mono<Void> allClosed() {
		return Mono.create((sink) -> this.connections.newCloseFuture().addListener((future) -> sink.success()));
	}

	private static void closeWhenSent(Channel channel) {
		FrameConnection connection = channel.pipeline().get(FrameConnection.class);
		if (connection == null || channel.pipeline().get(ConnectionOpening.class) != null) {
			// Nothing is sent before the handshake has ended
			channel.close();
		}
		else {
			connection.dispose();
		}
	}

	@Override
	public boolean isDisposed() {
		return !this.channel.isOpen();
	}

	@Override
	public Mono<Void> onClose() {
		return Mono.create((sink) -> this.channel.closeFuture().addListener((future) -> sink.success()));
	}

}
