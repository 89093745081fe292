package io.rpcnet.internal.cluster;

import java.time.Duration;
import java.util.function.BiFunction;

import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.RouteMetadata;

/**
 * Requests the built-in contract {@code rpcnet.Catalog} of another node.
 *
 * @param sender sends a request with a route and a payload, over the connection and with
 * the identity that the caller chooses
 */
public record CatalogRequests(BiFunction<String, byte[], Mono<byte[]>> sender) {

	/** The route that describes one contract. */
	public static final String CONTRACT = "rpcnet.Catalog.contract";

	/** Return the metadata of requests to one of the routes. */
	public static RouteMetadata metadata(String route) {
		return new RouteMetadata(route, 0, PayloadCodecs.JSON);
	}

	/** Request the methods of all contracts, without their schemas. */
	public Mono<byte[]> methods() {
		return request("rpcnet.Catalog.methods", new byte[0]);
	}

	/**
	 * Request the description of a contract.
	 * @param name the name of the contract, as JSON
	 * @param timeout the time for all requests together
	 */
	public Mono<byte[]> contract(byte[] name, Duration timeout) {
		return request(CONTRACT, name).timeout(timeout, Mono.error(() -> new RpcException(RpcStatus.DEADLINE_EXCEEDED,
				"No response within %d s.".formatted(timeout.toSeconds()))), RpcScheduler.TIMERS.get());
	}

	private Mono<byte[]> request(String route, byte[] argument) {
		return Mono.defer(() -> this.sender.apply(route, argument));
	}

}
