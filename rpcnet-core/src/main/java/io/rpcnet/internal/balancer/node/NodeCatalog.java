package io.rpcnet.internal.balancer.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.rsocket.RSocket;
import reactor.core.publisher.Mono;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.internal.cluster.CatalogRequests;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.InternalRequest;

/**
 * Asks a node for its methods, which the built-in contract {@code rpcnet.Catalog} lists.
 * Skips the schemas, and reads no more than a limit allows: the other side may be
 * hostile.
 */
final class NodeCatalog {

	/** Each method has two entries, and each contract one. */
	private static final int MAX_ENTRIES = 20_000;

	/** Longer names cannot be called. */
	private static final int MAX_ROUTE_LENGTH = 255;

	private static final Duration TIME = Duration.ofSeconds(30);

	private static final JsonMapper json = JsonMapper.builder().build();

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

	static Set<NodeMethod> read(byte[] services) {
		Set<NodeMethod> methods = new HashSet<>();
		try (JsonParser parser = json.createParser(services)) {
			parser.nextToken();
			while (skipTo("contracts", parser)) {
				readContracts(parser, methods);
			}
		}
		return Set.copyOf(methods);
	}

	private static void readContracts(JsonParser parser, Set<NodeMethod> methods) {
		while (parser.nextToken() == JsonToken.START_OBJECT) {
			String contract = "";
			int version = 0;
			List<String> names = List.of();
			while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
				String field = parser.currentName();
				parser.nextToken();
				switch (field) {
					case "name" -> contract = parser.getString();
					case "version" -> version = parser.getIntValue();
					case "methods" -> names = readNames(parser);
					default -> parser.skipChildren();
				}
			}
			add(NodeMethod.any(contract), methods);
			for (String name : names) {
				add(new NodeMethod(contract + "." + name, version), methods);
				add(new NodeMethod(contract + "." + name, 0), methods);
			}
		}
	}

	private static List<String> readNames(JsonParser parser) {
		List<String> names = new ArrayList<>();
		while (parser.nextToken() == JsonToken.START_OBJECT) {
			while (skipTo("name", parser)) {
				limit(names.size());
				names.add(parser.getString());
			}
		}
		return names;
	}

	/** Move to the value of a field. Return false at the end of the current object. */
	private static boolean skipTo(String field, JsonParser parser) {
		while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
			boolean wanted = parser.currentName().equals(field);
			parser.nextToken();
			if (wanted) {
				return true;
			}
			parser.skipChildren();
		}
		return false;
	}

	private static void add(NodeMethod method, Set<NodeMethod> methods) {
		limit(methods.size());
		if (method.route().length() <= MAX_ROUTE_LENGTH) {
			methods.add(method);
		}
	}

	private static void limit(int known) {
		if (known >= MAX_ENTRIES) {
			throw new IllegalStateException("The catalog has more than %d entries".formatted(MAX_ENTRIES));
		}
	}

}
