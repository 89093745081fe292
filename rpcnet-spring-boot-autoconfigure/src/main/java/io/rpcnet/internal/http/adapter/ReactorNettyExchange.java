package io.rpcnet.internal.http.adapter;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ServerChannel;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import reactor.netty.Connection;

/**
 * What the API of Spring WebFlux cannot do with an exchange. Needs Reactor Netty on the
 * classpath.
 *
 * @param connection the response of Reactor Netty
 */
record ReactorNettyExchange(Connection connection) {

	/** The time for the frame that resets an HTTP/2 stream to be sent. */
	private static final long RESET_MILLIS = 1000;

	/** Return the exchange of a response, or null if it belongs to another server. */
	static @Nullable ReactorNettyExchange of(ServerHttpResponse response) {
		try {
			Object found = ServerHttpResponseDecorator.getNativeResponse(response);
			return (found instanceof Connection connection) ? new ReactorNettyExchange(connection) : null;
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			// A mock response has no native one
			return null;
		}
	}

	/** Return whether the server or the client has already ended the exchange. */
	boolean hasEnded() {
		return this.connection.isDisposed();
	}

	/** Return the socket that an HTTP/2 stream shares with others, or else null. */
	@Nullable Channel sharedSocket() {
		Channel parent = this.connection.channel().parent();
		return (parent instanceof ServerChannel) ? null : parent;
	}

	/** Return about how much of the response waits for the client to read. */
	long unsentBytes() {
		return this.connection.channel().bytesBeforeWritable();
	}

	/** End the exchange. Completing its response would wait for the unsent data. */
	void abort() {
		// A disposed connection no longer refers to its socket
		Channel socket = sharedSocket();
		this.connection.dispose();
		if (socket != null) {
			closeIfStalled(socket);
		}
	}

	// If the client does not read the socket of an HTTP/2 stream, the server waits to
	// send GOAWAY. The first context bypasses the codec that does so
	private static void closeIfStalled(Channel socket) {
		ChannelHandlerContext first = socket.pipeline().firstContext();
		if (first != null) {
			Future<?> closing = socket.eventLoop().schedule(() -> first.close(), RESET_MILLIS, TimeUnit.MILLISECONDS);
			first.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener((sent) -> closing.cancel(false));
		}
	}

}
