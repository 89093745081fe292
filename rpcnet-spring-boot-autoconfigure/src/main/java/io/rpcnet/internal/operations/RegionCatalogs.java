package io.rpcnet.internal.operations;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.cluster.CatalogRequests;
import io.rpcnet.internal.cluster.OtherRegions;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.InternalRequest;

/**
 * Requests the description of a contract from other regions.
 *
 * @param regions the regions to which calls fail over
 * @param json reads the responses
 */
public record RegionCatalogs(OtherRegions regions, ObjectMapper json) {

	/** Marks a request from another region, which must not go on to a third region. */
	private static final String FROM_REGION = "text/x.rpcnet.from-region";

	/** Includes the time in which the other director queries its workers. */
	private static final Duration TIMEOUT = Duration.ofSeconds(3);

	/**
	 * Return the response of the first region that has a contract, on behalf of a caller.
	 * @param context the call to this node
	 * @return the response of {@code rpcnet.Catalog}; empty if no region has the
	 * contract, or its calls must not leave this region
	 */
	Mono<byte[]> describe(String contract, Caller caller, RpcContext context) {
		if (context.metadata().containsKey(FROM_REGION)) {
			return Mono.empty();
		}
		String names = caller.certificateNames();
		Map<String, String> entries = (names != null) ? Map.of(FROM_REGION, "", CallMetadata.CALLER_MIME_TYPE, names)
				: Map.of(FROM_REGION, "");
		return query(contract, entries, Objects.requireNonNullElse(caller.token(), BearerToken.NOBODY));
	}

	/**
	 * Return the same response under the identity of this node.
	 */
	public Mono<byte[]> describe(String contract) {
		return query(contract, Map.of(FROM_REGION, ""), null);
	}

	private Mono<byte[]> query(String contract, Map<String, String> entries, @Nullable BearerToken token) {
		if (!this.regions.mayTake(contract)) {
			return Mono.empty();
		}
		InternalRequest request = new InternalRequest(CatalogRequests.metadata(CatalogRequests.CONTRACT),
				this.json.writeValueAsBytes(contract), CallMetadata.newRequestId(), TIMEOUT, entries, token);
		return this.regions.query(request)
			.publishOn(RpcScheduler.REQUESTS.get())
			.filter((response) -> !this.json.readTree(response).path("contracts").isEmpty())
			.next();
	}

}
