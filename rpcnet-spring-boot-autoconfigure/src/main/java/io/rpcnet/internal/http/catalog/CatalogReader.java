package io.rpcnet.internal.http.catalog;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.springframework.util.Assert;
import reactor.core.publisher.Mono;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.internal.balancer.node.NodeConnection;
import io.rpcnet.internal.cluster.CatalogRequests;
import io.rpcnet.internal.export.Catalog;
import io.rpcnet.internal.operations.RegionCatalogs;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.InternalRequest;
import io.rpcnet.internal.wire.NotExecutedException;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Requests the description of a contract from another node, under the identity of this
 * director. Responses are parsed off the event loop.
 *
 * @param regions asks the directors of other regions
 */
record CatalogReader(RegionCatalogs regions) {

	/** A node creates its schemas on the first request. */
	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	/** Attached workers are not trusted, and a parsed schema is much larger. */
	private static final int MAX_BYTES = 4 * 1024 * 1024;

	ObjectMapper json() {
		return this.regions.json();
	}

	/**
	 * Ask a worker over the connection that its calls use, so that the same peer
	 * identities apply.
	 * @return the versions of the contract that the worker exports
	 */
	Mono<List<Catalog.ContractEntry>> read(NodeConnection worker, String contract) {
		String requestId = CallMetadata.newRequestId();
		Mono<byte[]> response = new CatalogRequests((route, data) -> worker
			.send(new InternalRequest(CatalogRequests.metadata(route), data, requestId, TIMEOUT, Map.of(), null)))
			.contract(json().writeValueAsBytes(contract), TIMEOUT)
			.switchIfEmpty(Mono.error(() -> new NotExecutedException("The connection is closed.", null)))
			.onErrorMap((ex) -> WireErrors.decode(ex, requestId, true));
		return parse(response, contract).map((versions) -> versions.stream()
			.filter((entry) -> worker.node().exports(contract, entry.version()))
			.toList());
	}

	/**
	 * Ask the regions to which calls of a contract fail over.
	 * @return the versions in the first region that has the contract, or none
	 */
	Mono<List<Catalog.ContractEntry>> readFromRegions(String contract) {
		return parse(this.regions.describe(contract), contract).defaultIfEmpty(List.of());
	}

	private Mono<List<Catalog.ContractEntry>> parse(Mono<byte[]> response, String contract) {
		return response.publishOn(RpcScheduler.REQUESTS.get()).map((content) -> {
			Assert.state(content.length <= MAX_BYTES,
					() -> "The description has more than %d bytes.".formatted(MAX_BYTES));
			List<Catalog.ContractEntry> versions = json().readValue(content, Catalog.Services.class)
				.contracts()
				.stream()
				.filter((entry) -> contract.equals(entry.name()))
				.toList();
			versions.forEach(this::validate);
			return versions;
		});
	}

	// Fails here for this node alone, instead of later for all workers of the contract
	private void validate(Catalog.ContractEntry contract) {
		for (Catalog.MethodEntry method : contract.methods()) {
			Assert.state(CallPath.parse(List.of(contract.name(), "v" + contract.version(), method.name())) != null,
					"The description has a method with an invalid name.");
		}
		OfferedContract.of(contract, json());
	}

}
