package io.rpcnet.internal.call;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.CallMetadata;

/**
 * Finds other nodes for calls to contracts that this node does not export. Thread-safe.
 */
public interface RouteForwarder {

	/**
	 * Return the part that forwards the calls of a new connection.
	 * @param peer the peer that has connected
	 * @param dataMimeType the format of payloads whose request names none
	 * @param token the token in SETUP, or null without one
	 * @param own tells whether this node handles calls to a route, and to all others of
	 * its contract. Always gives the same result
	 * @param trusted tells whether the peer is a director that may tell who makes the
	 * calls that it forwards
	 * @return the part, used on the event loop of the connection
	 */
	Connection open(RpcPeer peer, String dataMimeType, @Nullable BearerToken token, Predicate<String> own,
			BooleanSupplier trusted);

	/**
	 * Return the contracts to which calls are forwarded now.
	 * @return the names, sorted
	 */
	List<String> contracts();

	/**
	 * Return whether calls to a contract are forwarded if a node or a region has it.
	 * @param contract the name of the contract
	 * @return whether it matches the configured patterns
	 */
	boolean isForwarded(String contract);

	/**
	 * Return whether calls to a contract wait for a worker of this region, because one
	 * has exported it. Follows the contract again if it was forgotten.
	 * @param contract the name of the contract
	 * @return whether the contract is followed
	 */
	boolean recall(String contract);

	/**
	 * Forwards the calls of one connection.
	 */
	@FunctionalInterface
	interface Connection {

		/**
		 * Return the receiver of a request.
		 * @param request the metadata of the request
		 * @return the receiver, to be called once with the payloads of the request; null
		 * if this node handles the call, or rejects it
		 * @throws io.rpcnet.RpcException if the call must fail
		 */
		@Nullable RSocket receiver(CallMetadata request);

	}

}
