package io.rpcnet.transport;

import java.net.InetSocketAddress;

import org.springframework.context.SmartLifecycle;

import io.rpcnet.Internal;

/**
 * The RPC listener of this application. Starts and stops with the application context.
 *
 * @since 0.1.0
 */
public interface RpcServer {

	/**
	 * The lifecycle phase of the listener. It starts after a web server, and stops before
	 * the web server's graceful shutdown begins.
	 */
	int PHASE = SmartLifecycle.DEFAULT_PHASE - 512;

	/**
	 * Return the address to which the listener is bound.
	 * @return the address with the actual port
	 * @throws IllegalStateException if the listener is not running
	 */
	InetSocketAddress address();

	/**
	 * Return the address to which other nodes connect.
	 * @return {@code host:port}, never a wildcard; an IPv6 host is in brackets
	 * @throws IllegalStateException if the listener is not running
	 */
	@Internal
	String advertisedAddress();

	/**
	 * Return the number of open connections.
	 * @return the number; 0 if the listener is not running
	 */
	int connections();

	/**
	 * Return whether a request has been partially received. A draining node waits for the
	 * rest of the request, because the caller of a fire-and-forget request could not
	 * detect its loss.
	 * @return whether part of a request has been received; false by default
	 */
	@Internal
	default boolean isReceiving() {
		return false;
	}

}
