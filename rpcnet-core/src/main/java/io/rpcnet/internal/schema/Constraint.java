package io.rpcnet.internal.schema;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * One validation constraint.
 *
 * @param name the simple name of the annotation
 * @param standard whether Jakarta Validation or Hibernate Validator defines it
 * @param attributes the attributes that differ from their default values
 * @param groups the simple names of its groups
 */
record Constraint(String name, boolean standard, SortedMap<String, String> attributes, SortedSet<String> groups) {

	static final String DEFAULT_GROUP = "Default";

	private static final Map<String, String> SIZES = Map.of("string", "Length", "array", "Items", "object",
			"Properties");

	private static final Set<String> NON_NULL = Set.of("NotNull", "NotEmpty", "NotBlank");

	/**
	 * Translate the constraint to JSON Schema keywords, as far as there are any.
	 * @param schema the schema of the constrained value
	 */
	ObjectNode keywords(JsonNode schema) {
		ObjectNode keywords = JsonNodeFactory.instance.objectNode();
		// The size of bytes is not the length of their Base64 string
		String type = schema.has("contentEncoding") ? "" : Nullability.typeOf(schema);
		if (this.standard && NON_NULL.contains(this.name)) {
			keywords.put(Keywords.NON_NULL, true);
		}
		if (!this.standard || !translate(type, keywords)) {
			keywords.putArray(Keywords.CONSTRAINTS).add(toString());
		}
		if (!this.groups.equals(Set.of(DEFAULT_GROUP))) {
			this.groups.forEach(keywords.putArray(Keywords.GROUPS)::add);
		}
		return keywords;
	}

	/**
	 * Return this constraint as one of the enclosing value, for a property that the
	 * schema does not have.
	 */
	Constraint on(String property) {
		return new Constraint(this + " on " + property, false, new TreeMap<>(), this.groups);
	}

	/** Return whether the keywords express the whole constraint. */
	private boolean translate(String type, ObjectNode keywords) {
		return switch (this.name) {
			case "NotNull" -> true;
			case "NotEmpty" -> size(type, "1", null, keywords);
			case "NotBlank" -> {
				size(type, "1", null, keywords);
				yield false;
			}
			case "Size", "Length" -> size(type, this.attributes.get("min"), this.attributes.get("max"), keywords);
			case "Pattern" -> pattern(keywords);
			default -> (type.equals("integer") || type.equals("number")) && range(keywords);
		};
	}

	private static boolean size(String type, @Nullable String min, @Nullable String max, ObjectNode keywords) {
		String unit = SIZES.get(type);
		if (unit != null && min != null) {
			keywords.put("min" + unit, Integer.parseInt(min));
		}
		if (unit != null && max != null) {
			keywords.put("max" + unit, Integer.parseInt(max));
		}
		return unit != null;
	}

	// Java matches the whole string, and JSON Schema any part of it
	private boolean pattern(ObjectNode keywords) {
		boolean plain = !this.attributes.containsKey("flags");
		if (plain) {
			keywords.put("pattern", "^(?:" + this.attributes.get("regexp") + ")$");
		}
		return plain;
	}

	private boolean range(ObjectNode keywords) {
		boolean inclusive = !this.attributes.containsKey("inclusive");
		String keyword = switch (this.name) {
			case "Min", "DecimalMin", "PositiveOrZero" -> inclusive ? "minimum" : "exclusiveMinimum";
			case "Max", "DecimalMax", "NegativeOrZero" -> inclusive ? "maximum" : "exclusiveMaximum";
			case "Positive" -> "exclusiveMinimum";
			case "Negative" -> "exclusiveMaximum";
			default -> null;
		};
		if (keyword != null) {
			keywords.put(keyword, new BigDecimal(this.attributes.getOrDefault("value", "0")));
		}
		return keyword != null;
	}

	@Override
	public String toString() {
		return this.attributes.isEmpty() ? this.name
				: this.attributes.entrySet()
					.stream()
					.map(String::valueOf)
					.collect(Collectors.joining(", ", this.name + "(", ")"));
	}

}
