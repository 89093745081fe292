package io.rpcnet.internal.http.openapi;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.schema.Nullability;

/**
 * Merges the schemas that one class has in different places: with and without
 * {@code @Valid}, or directly and as a subtype. With a name for each, a new method could
 * take the name of the existing schema.
 */
final class OpenApiVariants {

	private OpenApiVariants() {
	}

	/** Describe a schema without what may differ between its variants. */
	static String shape(JsonNode schema) {
		if (schema.has("anyOf")) {
			return shape(Nullability.firstChoice(schema));
		}
		StringBuilder shape = new StringBuilder(Nullability.typeOf(schema));
		for (String keyword : List.of("$ref", "format", "enum", "oneOf", "discriminator")) {
			shape.append(' ').append(schema.path(keyword));
		}
		for (String keyword : List.of("items", "additionalProperties")) {
			shape.append('(').append(schema.has(keyword) ? shape(schema.get(keyword)) : "").append(')');
		}
		schema.path("properties").forEachEntry((name, property) -> {
			// Only a discriminator has a default
			if (!property.has("default")) {
				shape.append('{').append(name).append(':').append(shape(property)).append('}');
			}
		});
		return shape.toString();
	}

	/** Return a schema that accepts the values of two with the same shape. */
	static JsonNode merge(JsonNode one, JsonNode other) {
		if (one.equals(other) || !(one instanceof ObjectNode first) || !other.isObject()) {
			return one;
		}
		if (one.has("anyOf") || other.has("anyOf")) {
			ObjectNode wider = (ObjectNode) ((one.path("anyOf").size() >= other.path("anyOf").size()) ? one : other)
				.deepCopy();
			wider.withArrayProperty("anyOf")
				.set(0, merge(Nullability.firstChoice(one), Nullability.firstChoice(other)));
			return wider;
		}
		ObjectNode merged = first.objectNode();
		one.forEachEntry((keyword, value) -> {
			JsonNode both = other.has(keyword) ? mergeKeyword(keyword, value, other.get(keyword)) : null;
			if (both != null) {
				merged.set(keyword, both);
			}
		});
		return merged;
	}

	/** Return the value of a keyword that holds for both schemas, or null. */
	private static @Nullable JsonNode mergeKeyword(String keyword, JsonNode one, JsonNode other) {
		return switch (keyword) {
			case "type" -> one.isArray() ? one : other;
			case "items", "additionalProperties" -> merge(one, other);
			case "properties" -> {
				ObjectNode all = (ObjectNode) one.deepCopy();
				other.forEachEntry((name, value) -> all.set(name, one.has(name) ? merge(one.get(name), value) : value));
				yield all;
			}
			case "required" ->
				array(one.valueStream().filter(other.valueStream().collect(Collectors.toSet())::contains));
			case "enum" -> array(Stream.concat(one.valueStream(), other.valueStream()).distinct());
			case "default" -> one;
			default -> one.equals(other) ? one : null;
		};
	}

	private static JsonNode array(Stream<JsonNode> values) {
		return JsonNodeFactory.instance.arrayNode().addAll(values.toList());
	}

}
