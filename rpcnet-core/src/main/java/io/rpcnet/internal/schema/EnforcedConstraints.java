package io.rpcnet.internal.schema;

import java.util.Collections;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns the declared constraints of the validation groups of a method into keywords.
 *
 * @param groups the names of the groups
 */
record EnforcedConstraints(Set<String> groups) {

	static final EnforcedConstraints NONE = new EnforcedConstraints(Set.of());

	EnforcedConstraints(JsonNode groups) {
		this(names(groups));
	}

	private static Set<String> names(JsonNode groups) {
		return groups.isEmpty() ? Set.of(Constraint.DEFAULT_GROUP)
				: groups.valueStream().map(JsonNode::asString).collect(Collectors.toSet());
	}

	/**
	 * Return the constraints that are enforced below a value with {@code @Valid}.
	 * @param conversions the groups that replace others
	 */
	EnforcedConstraints cascade(JsonNode conversions) {
		return new EnforcedConstraints(this.groups.stream()
			.flatMap((group) -> conversions.has(group) ? names(conversions.get(group)).stream() : Stream.of(group))
			.collect(Collectors.toSet()));
	}

	/**
	 * Add the keywords of constraints to the schema of their value.
	 */
	void apply(JsonNode constraints, ObjectNode schema) {
		for (JsonNode constraint : constraints) {
			if (!Collections.disjoint(this.groups, names(constraint.path(Keywords.GROUPS)))) {
				constraint.forEachEntry((keyword, value) -> add(keyword, value, schema));
			}
		}
	}

	private static void add(String keyword, JsonNode value, ObjectNode schema) {
		JsonNode present = schema.path(keyword);
		if (keyword.equals(Keywords.CONSTRAINTS)) {
			schema.withArrayProperty(keyword).add(value.get(0));
		}
		else if (keyword.equals("pattern") && present.isString()) {
			schema.withArrayProperty(Keywords.CONSTRAINTS).add("Pattern(regexp=%s)".formatted(value.asString()));
		}
		else if (!keyword.equals(Keywords.GROUPS) && (!present.isNumber() || isStricter(keyword, value, present))) {
			schema.set(keyword, value);
		}
	}

	private static boolean isStricter(String keyword, JsonNode limit, JsonNode other) {
		int order = limit.decimalValue().compareTo(other.decimalValue());
		return (keyword.startsWith("min") || keyword.equals("exclusiveMinimum")) ? order > 0 : order < 0;
	}

}
