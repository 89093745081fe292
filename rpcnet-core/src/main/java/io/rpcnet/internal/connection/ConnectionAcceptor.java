package io.rpcnet.internal.connection;

import io.rsocket.ConnectionSetupPayload;
import io.rsocket.RSocket;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.internal.call.RpcPeer;

/**
 * Accepts or rejects a connection when its SETUP frame has been received.
 */
@FunctionalInterface
public interface ConnectionAcceptor {

	/**
	 * Accept or reject a connection. Called on its event loop.
	 * @param setup the SETUP payload; released by the caller
	 * @param peer the peer
	 * @return the handler of the peer's requests. An error rejects the connection, and
	 * its message is sent to the peer
	 */
	Mono<RSocket> accept(ConnectionSetupPayload setup, RpcPeer peer);

	/**
	 * Called on the event loop when a connection drops a fire-and-forget request before
	 * its responder sees it. Does nothing by default.
	 * @param peer the other side of the connection
	 * @param reason the limit that the request exceeds
	 */
	default void oneWayDropped(RpcPeer peer, RpcException reason) {
	}

}
