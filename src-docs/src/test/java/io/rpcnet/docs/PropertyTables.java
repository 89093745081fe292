package io.rpcnet.docs;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.rpcnet.internal.settings.PropertySnapshot;

/**
 * Generates the tables of the properties reference from Spring Boot's configuration
 * metadata. A comment above each table names a prefix, and each property of RpcNet goes
 * into the table with the longest matching prefix:
 *
 * <pre>
 * // properties rpcnet.server
 * [cols="4,6,2"]
 * |===
 * |===
 * </pre>
 */
final class PropertyTables {

	private static final Pattern TABLE = Pattern
		.compile("(?ms)^(// properties (\\S+)\n\\[[^\n]*\n\\|===\n).*?^\\|===$");

	private static final String HEADER = "|Property |Description |Default\n\n";

	/**
	 * Descriptions are plain text, in which names and values are in single quotes.
	 */
	private static final Pattern QUOTED = Pattern.compile("(?<!\\w)'([^']+)'(?!\\w)");

	private PropertyTables() {
	}

	/**
	 * Fill the tables of a page.
	 * @param page the page
	 * @param properties the properties of all libraries
	 * @return the page with current tables
	 */
	static String update(String page, List<JsonNode> properties) {
		List<String> prefixes = TABLE.matcher(page).results().map((table) -> table.group(2)).toList();
		Map<String, String> rows = properties.stream()
			.filter((property) -> name(property).contains("rpcnet"))
			.sorted(Comparator.comparing(PropertyTables::name))
			.collect(Collectors.groupingBy((property) -> prefix(name(property), prefixes),
					Collectors.mapping(PropertyTables::row, Collectors.joining())));
		return TABLE.matcher(page)
			.replaceAll((table) -> Matcher
				.quoteReplacement(table.group(1) + HEADER + rows.getOrDefault(table.group(2), "") + "|==="));
	}

	private static String name(JsonNode property) {
		return property.get("name").asString();
	}

	private static String prefix(String name, List<String> prefixes) {
		return prefixes.stream()
			.filter((prefix) -> name.startsWith(prefix + "."))
			.max(Comparator.comparing(String::length))
			.orElseThrow(() -> new IllegalStateException(
					"configuration-properties.adoc has no table for '%s'".formatted(name)));
	}

	private static String row(JsonNode property) {
		String keys = property.get("type").asString().startsWith("java.util.Map") ? ".*" : "";
		String description = QUOTED.matcher(property.required("description").asString())
			.replaceAll((quoted) -> Matcher.quoteReplacement(code(quoted.group(1))))
			.replace("|", "\\|");
		JsonNode value = property.path("defaultValue");
		String defaultValue = value.isMissingNode() ? "" : code(text(value));
		return "|%s |%s |%s\n".formatted(code(name(property) + keys), description + refreshable(name(property)),
				defaultValue);
	}

	private static String refreshable(String name) {
		String parts = Stream
			.of("timeout", "attempt-timeout", "retry.max-attempts", "retry.backoff", "retry.budget-percent",
					"max-concurrent-requests")
			.filter((part) -> PropertySnapshot.isPolicy(name + ".name." + part))
			.map(PropertyTables::code)
			.collect(Collectors.joining(", "));
		return PropertySnapshot.isRefreshable(name) ? " *Refreshable.*"
				: parts.isEmpty() ? "" : " *Refreshable:* " + parts + ".";
	}

	private static String text(JsonNode value) {
		return value.isArray() ? value.valueStream().map(JsonNode::asString).collect(Collectors.joining(","))
				: value.asString();
	}

	static String code(String text) {
		return text.matches("[\\w.-]+") ? "`" + text + "`" : "`+" + text + "+`";
	}

}
