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
import org.springframework.util.ClassUtils;
import reactor.core.Disposable;
import reactor.netty.Connection;

/**
 * What the API of Spring WebFlux cannot do with an exchange. Has no effect on servers
 * other than Reactor Netty.
 */
final class ReactorNettyExchanges {

	private static final boolean PRESENT = ClassUtils.isPresent("reactor.netty.Connection",
			ReactorNettyExchanges.class.getClassLoader());

	private ReactorNettyExchanges() {
	}

	/** Return whether the server or the client has already ended an exchange. */
	static boolean hasEnded(ServerHttpResponse response) {
		return nativeResponse(response) instanceof Disposable connection && connection.isDisposed();
	}

	/** Return whether an exchange is a stream of a connection, as in HTTP/2. */
	static boolean isMultiplexed(ServerHttpResponse response) {
		return PRESENT && Connections.sharedSocket(nativeResponse(response)) != null;
	}

	/** Return about how much of a response waits for the client to read. */
	static long unsentBytes(ServerHttpResponse response) {
		return PRESENT ? Connections.unsentBytes(nativeResponse(response)) : 0;
	}

	/** End an exchange. Completing its response would wait for the unsent data. */
	static void abort(ServerHttpResponse response) {
		if (PRESENT) {
			Connections.close(nativeResponse(response));
		}
	}

	private static @Nullable Object nativeResponse(ServerHttpResponse response) {
		try {
			return ServerHttpResponseDecorator.getNativeResponse(response);
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			// A mock response has no native one
			return null;
		}
	}

	/** Loaded only if Reactor Netty is present. */
	private static final class Connections {

		/** The time for the frame that resets an HTTP/2 stream to be sent. */
		private static final long RESET_MILLIS = 1000;

		static @Nullable Channel sharedSocket(@Nullable Object response) {
			Channel parent = (response instanceof Connection connection) ? connection.channel().parent() : null;
			return (parent instanceof ServerChannel) ? null : parent;
		}

		static long unsentBytes(@Nullable Object response) {
			return (response instanceof Connection connection) ? connection.channel().bytesBeforeWritable() : 0;
		}

		static void close(@Nullable Object response) {
			// A disposed connection no longer refers to its socket
			Channel socket = sharedSocket(response);
			if (response instanceof Connection connection) {
				connection.dispose();
			}
			if (socket != null) {
				closeIfStalled(socket);
			}
		}

		// If the client does not read the socket of an HTTP/2 stream, the server waits to
		// send GOAWAY. The first context bypasses the codec that does so
		private static void closeIfStalled(Channel socket) {
			ChannelHandlerContext first = socket.pipeline().firstContext();
			if (first != null) {
				Future<?> closing = socket.eventLoop()
					.schedule(() -> first.close(), RESET_MILLIS, TimeUnit.MILLISECONDS);
				first.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener((sent) -> closing.cancel(false));
			}
		}

	}

}
