package io.rpcnet.internal.http;

import java.security.Principal;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.internal.server.pool.LentThread;

/**
 * An HTTP request and its response, on either web stack. No method blocks.
 */
public interface HttpExchange {

	RequestHead head();

	/** Return whether the exchange can end without affecting its connection (HTTP/2). */
	boolean isMultiplexed();

	/**
	 * Return the principal of the request, or none. Fails with an {@link RpcException} if
	 * the application requires more of an authenticated user, such as a second factor.
	 */
	Mono<Principal> principal();

	/** Return the request body, which can be subscribed to once. */
	Flux<byte[]> body();

	/** Return a thread of the web server that may run a blocking handler, or null. */
	default @Nullable LentThread lentThread() {
		return null;
	}

	/**
	 * Announce that the response will be an event stream, unless the call fails first.
	 */
	default void expectEvents() {
	}

	/** Return whether the body is read only after {@link #respond} has completed. */
	default boolean defersBody() {
		return false;
	}

	/**
	 * Return a number that changes whenever the client has taken part of the response.
	 */
	long progress();

	/**
	 * Send the response. May be called once, on any thread.
	 * @return terminates when the response is written or the client has disconnected
	 */
	Mono<Void> respond(HttpReply reply);

	/** End the exchange, even if the client does not read the rest of the response. */
	void abort();

}
