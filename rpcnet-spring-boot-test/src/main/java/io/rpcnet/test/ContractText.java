package io.rpcnet.test;

import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Writes JSON for people who compare two versions of it: sorted, and with one line for
 * each method and each field of a type.
 */
final class ContractText {

	/** The members of these objects have a line each. */
	private static final Set<String> LISTS = Set.of("contracts", "methods", "$defs", "properties", "errors");

	private ContractText() {
	}

	static String of(JsonNode root) {
		return write(root, false, "\n") + "\n";
	}

	private static String write(JsonNode node, boolean list, String lineBreak) {
		if (node.isObject()) {
			boolean open = list ? !node.isEmpty() : LISTS.stream().anyMatch(node::has);
			return writeMembers(node, list, open ? lineBreak : "");
		}
		return !node.isArray() ? node.toString()
				: node.valueStream()
					.map((item) -> write(item, false, lineBreak))
					.collect(Collectors.joining(", ", "[", "]"));
	}

	private static String writeMembers(JsonNode node, boolean list, String lineBreak) {
		String inner = lineBreak.isEmpty() ? "" : lineBreak + "  ";
		StringJoiner text = new StringJoiner(lineBreak.isEmpty() ? ", " : ",", "{", lineBreak + "}");
		for (String name : new TreeSet<>(node.propertyNames())) {
			// A field of a type may have the name of a list
			text.add(inner + StringNode.valueOf(name) + ": "
					+ write(node.get(name), !list && LISTS.contains(name), inner));
		}
		return text.toString();
	}

}
