package io.rpcnet.internal.connection;

import java.time.Duration;
import java.util.List;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.wire.ServerIdentity;

/**
 * The calling side of a connection, which {@link RpcConnectionFactory} has opened or a
 * {@link WorkerLink} has leased. Thread-safe.
 */
public interface ClientConnection extends RSocket {

	/** How long a server has sent nothing when it counts as unresponsive. */
	Duration UNRESPONSIVE_AFTER = UnresponsivePeerDetector.UNRESPONSIVE_AFTER;

	/**
	 * Return the alternative names in the certificate of the server.
	 * @return the names with their kinds, such as {@code DNS:localhost}; empty without
	 * TLS
	 */
	List<String> serverNames();

	/**
	 * Return the process that this connection has reached.
	 * @return null for a server of another project
	 */
	@Nullable ServerIdentity serverIdentity();

	boolean isIpv6();

	/**
	 * Return whether the token was withheld in SETUP, so that each request must carry it.
	 */
	boolean lacksToken();

	NoticeReader notices();

	/**
	 * Send the request of a one-way call. Many may be sent at once, so other requests
	 * overtake them on a congested connection.
	 */
	default Mono<Payload> requestOneWay(Payload request) {
		return requestResponse(request);
	}

	/** Ask for a replacement, by completing {@link NoticeReader#expiring()}. */
	void expire();

	/**
	 * Watch whether the server is unresponsive, as a frozen process is.
	 * @param listener called four times a second on the event loop, until it returns
	 * false or the connection is closed
	 */
	void watchResponsiveness(ResponsivenessListener listener);

	/**
	 * Is notified whether the peer of a connection is unresponsive.
	 */
	@FunctionalInterface
	interface ResponsivenessListener {

		/**
		 * Handle the present state.
		 * @param doubtful whether the peer was asked with KEEPALIVE, and has not
		 * responded yet
		 * @param unresponsive whether it has not responded for a second
		 * @return whether to continue watching
		 */
		boolean check(boolean doubtful, boolean unresponsive);

	}

}
