package io.rpcnet.test;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Writes JSON for people who compare two versions of it: sorted, and with one line for
 * each method and each field of a type.
 */
final class ContractText {

	/** The members of these objects have a line each. */
	private static final Set<String> LISTS = Set.of("contracts", "methods", "$defs", "properties", "errors");

	private final StringBuilder text = new StringBuilder();

	private ContractText() {
	}

	static String of(JsonNode root) {
		ContractText written = new ContractText();
		written.write(root, false, "\n");
		return written.text.append('\n').toString();
	}

	private void write(JsonNode node, boolean list, String lineBreak) {
		if (node.isObject()) {
			boolean open = list ? !node.isEmpty() : LISTS.stream().anyMatch(node::has);
			writeMembers(node, list, open ? lineBreak : "");
		}
		else if (node.isArray()) {
			String separator = "";
			this.text.append('[');
			for (JsonNode item : node) {
				this.text.append(separator);
				write(item, false, lineBreak);
				separator = ", ";
			}
			this.text.append(']');
		}
		else {
			this.text.append(node);
		}
	}

	private void writeMembers(JsonNode node, boolean list, String lineBreak) {
		Map<String, JsonNode> sorted = new TreeMap<>();
		node.properties().forEach((member) -> sorted.put(member.getKey(), member.getValue()));
		String inner = lineBreak.isEmpty() ? "" : lineBreak + "  ";
		String separator = "";
		this.text.append('{');
		for (Map.Entry<String, JsonNode> member : sorted.entrySet()) {
			this.text.append(separator).append(inner).append(StringNode.valueOf(member.getKey())).append(": ");
			// A field of a type may have the name of a list
			write(member.getValue(), !list && LISTS.contains(member.getKey()), inner);
			separator = lineBreak.isEmpty() ? ", " : ",";
		}
		this.text.append(lineBreak).append('}');
	}

}
