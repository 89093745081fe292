package io.rpcnet.test;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.rpcnet.internal.schema.Keywords;

/**
 * One type that a value can have, without null.
 *
 * @param type the type in JSON Schema
 * @param value the schema, which may also allow null
 * @param reference the reference to its definition, or null if it has none
 * @param acceptedTags the discriminator values that select this subtype
 */
record PayloadType(String type, PayloadValue value, @Nullable String reference, List<String> acceptedTags) {

	private static final Map<String, String> NAMES = Map.of("array", "list", "object", "map");

	JsonNode schema() {
		return this.value.schema();
	}

	/**
	 * Return the value of a keyword, or an empty string.
	 */
	String get(String keyword) {
		return schema().path(keyword).asString("");
	}

	String name() {
		if (schema().has(Keywords.LAYOUT)) {
			return get(Keywords.LAYOUT);
		}
		if (schema().has("title")) {
			String pattern = get(Keywords.TIME_PATTERN);
			String zone = get(Keywords.TIME_ZONE);
			return get("title") + (pattern.isEmpty() ? "" : " as '%s'".formatted(pattern))
					+ (zone.isEmpty() ? "" : " in " + zone);
		}
		if (this.reference != null) {
			return this.reference.substring(this.reference.lastIndexOf('/') + 1);
		}
		return isEnum() ? "enum" : schema().path("format")
			.asString(schema().has("contentEncoding") ? "bytes" : NAMES.getOrDefault(this.type, this.type));
	}

	/**
	 * Return a string that no other type in the same document has.
	 */
	String identity() {
		return (this.reference != null) ? this.reference : schema().toString();
	}

	boolean isEnum() {
		return schema().has("enum");
	}

	boolean isClass() {
		return schema().has("properties");
	}

	/**
	 * Return whether a reader of another type can read all values of this one, apart from
	 * their content.
	 */
	boolean isReadAs(PayloadType reader) {
		if (!hasLayoutOf(reader)) {
			return false;
		}
		if (isClass()) {
			return reader.isClass() ? hasTagOf(reader)
					: reader.type.equals("object") && !reader.value.has("propertyNames");
		}
		return (this.type.equals("object") || this.type.equals("array"))
				? this.type.equals(reader.type) && !reader.isClass() : ScalarConversions.isLossless(this, reader);
	}

	// Properties may be appended to an array
	private boolean hasLayoutOf(PayloadType reader) {
		String written = get(Keywords.LAYOUT) + ", ";
		String read = reader.get(Keywords.LAYOUT) + ", ";
		return written.startsWith(read) || read.startsWith(written);
	}

	private boolean hasTagOf(PayloadType reader) {
		String property = reader.discriminator();
		if (property == null) {
			return true;
		}
		return property.equals(discriminator())
				? Objects.equals(tag(), reader.tag()) || reader.acceptedTags.contains(tag())
				: !reader.requires(property);
	}

	/**
	 * Return the name of the property that identifies this subtype, or null.
	 */
	@Nullable String discriminator() {
		JsonNode properties = schema().path("properties");
		return PayloadValue.namesWhere(properties, (property) -> property.has("const")).findFirst().orElse(null);
	}

	/**
	 * Return the value of the discriminator, or null.
	 */
	@Nullable String tag() {
		String property = discriminator();
		return (property != null) ? schema().path("properties").path(property).path("const").asString("") : null;
	}

	/**
	 * Return the properties other than the discriminator.
	 */
	Map<String, PayloadValue> properties() {
		Map<String, PayloadValue> properties = new LinkedHashMap<>();
		PayloadValue all = this.value.at("properties");
		all.schema().propertyNames().forEach((name) -> properties.put(name, all.at(name)));
		properties.remove(discriminator());
		return properties;
	}

	boolean requires(String property) {
		return PayloadValue.strings(schema().path("required")).contains(property);
	}

}
