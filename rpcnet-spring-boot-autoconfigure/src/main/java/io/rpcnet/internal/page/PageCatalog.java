package io.rpcnet.internal.page;

import java.nio.charset.StandardCharsets;
import java.time.Duration;

import reactor.core.publisher.Mono;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;
import io.rpcnet.internal.cli.page.ClusterCatalog;
import io.rpcnet.internal.cluster.CatalogRequests;
import io.rpcnet.internal.operations.NodeManagement;
import io.rpcnet.internal.operations.view.Member;

/**
 * Describes the contracts of the cluster. Every description is requested over RPC with
 * the certificate of this node, even its own, so that the access rules of
 * {@code rpcnet.Catalog} apply. Blocks.
 */
final class PageCatalog {

	/** A node creates its schemas on the first request. */
	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	private final NodeManagement nodes;

	private final ClusterCatalog cache = new ClusterCatalog(this::request);

	PageCatalog(NodeManagement nodes) {
		this.nodes = nodes;
	}

	/**
	 * Return the contracts, as in {@link ClusterCatalog#describe}.
	 */
	Json describe() {
		String members = NodeManagement.JSON.get().writeValueAsString(this.nodes.report().members());
		return this.cache.describe(JsonReader.read(members).items());
	}

	/**
	 * Return the description of a method, which is empty if it is unknown.
	 */
	Json method(MethodCall call) {
		return describe().at("contracts")
			.items()
			.stream()
			.filter((contract) -> contract.at("name").text().equals(call.contract())
					&& contract.at("version").number() == call.version())
			.flatMap((contract) -> contract.at("methods").items().stream())
			.filter((method) -> call.route().equals(call.contract() + "." + method.at("name").text()))
			.findFirst()
			.orElse(Json.EMPTY);
	}

	private Json request(Json node, String contract) {
		byte[] name = Json.of(contract).toString().getBytes(StandardCharsets.UTF_8);
		return new CatalogRequests((route, data) -> this.nodes.others()
			.call(member(node), CatalogRequests.metadata(route), data, false, (names) -> {
			})
			.next()).contract(name, TIMEOUT)
			.map((response) -> JsonReader.read(new String(response, StandardCharsets.UTF_8)))
			.onErrorResume((ex) -> Mono.just(ErrorFields.of(ex)))
			.blockOptional()
			.orElse(Json.EMPTY);
	}

	private Member member(Json node) {
		return NodeManagement.JSON.get().readValue(node.toString(), Member.class);
	}

}
