package io.rpcnet.internal.balancer.node;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.util.Assert;
import reactor.core.publisher.Mono;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.internal.cluster.CatalogRequests;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.InternalRequest;

/**
 * Asks a node for its methods, which the built-in contract {@code rpcnet.Catalog} lists.
 * Reads no more than the limits allow: the other side may be hostile.
 */
final class NodeCatalog {

	/** Each method has two entries, and each contract one. */
	private static final int MAX_ENTRIES = 20_000;

	/** Longer names cannot be called. */
	private static final int MAX_ROUTE_LENGTH = 255;

	/** Bounds the memory for parsing. A catalog of the largest size has far fewer. */
	private static final int MAX_TOKENS = 500_000;

	private static final Duration TIME = Duration.ofSeconds(30);

	private static final JsonMapper json = JsonMapper
		.builder(JsonFactory.builder()
			.streamReadConstraints(StreamReadConstraints.builder().maxTokenCount(MAX_TOKENS).build())
			.build())
		.changeDefaultNullHandling((nulls) -> JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.FAIL))
		.build();

	private NodeCatalog() {
	}

	/**
	 * Ask for the methods.
	 * @return the methods, each with its version and with 0, and an entry for each
	 * contract; an error if the node has no catalog, or does not show it
	 */
	static Mono<Set<NodeMethod>> request(RSocket node) {
		return new CatalogRequests(
				(route, none) -> InternalRequest.of(CatalogRequests.metadata(route), TIME).send(node))
			.methods()
			.publishOn(RpcScheduler.CALLS.get())
			.map(NodeCatalog::read);
	}

	static Set<NodeMethod> read(byte[] response) {
		Catalog catalog = json.readValue(response, Catalog.class);
		Assert.state(catalog != null, "The catalog is null");
		List<NodeMethod> entries = catalog.contracts()
			.stream()
			.filter((contract) -> isCallable(contract.name()))
			.flatMap(ContractEntry::entries)
			.limit(MAX_ENTRIES + 1)
			.toList();
		Assert.state(entries.size() <= MAX_ENTRIES,
				() -> "The catalog has more than %d entries".formatted(MAX_ENTRIES));
		return Set.copyOf(entries);
	}

	private static boolean isCallable(String route) {
		return route.length() <= MAX_ROUTE_LENGTH;
	}

	record Catalog(List<ContractEntry> contracts) {

	}

	record ContractEntry(String name, int version, List<MethodEntry> methods) {

		private Stream<NodeMethod> entries() {
			return Stream.concat(Stream.of(NodeMethod.any(this.name)),
					this.methods.stream()
						.map((method) -> this.name + "." + method.name())
						.filter(NodeCatalog::isCallable)
						.flatMap((route) -> Stream.of(new NodeMethod(route, this.version), new NodeMethod(route, 0))));
		}

	}

	record MethodEntry(String name) {

	}

	/** Lets a native image read the catalog. */
	static final class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			new BindingReflectionHintsRegistrar().registerReflectionHints(hints.reflection(), Catalog.class);
		}

	}

}
