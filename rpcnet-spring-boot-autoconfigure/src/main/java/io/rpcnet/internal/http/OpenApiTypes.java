package io.rpcnet.internal.http;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.schema.Nullability;

/**
 * Translates the catalog's schema of one payload for OpenAPI. Every class, enum and
 * sealed type becomes a named {@link Type}, also if the catalog has inlined it.
 * <p>
 * The schema may come from an untrusted worker. Only known keywords are copied, only
 * references into {@code $defs} are followed, and each part is translated once. What is
 * not understood becomes the empty schema, which accepts anything.
 */
final class OpenApiTypes {

	private static final String DEFINITIONS = "#/$defs/";

	/** The limit for lists and maps that are nested directly in each other. */
	private static final int MAX_DEPTH = 32;

	private final JsonNode definitions;

	private final boolean request;

	private final List<Type> types = new ArrayList<>();

	private final Map<JsonNode, Integer> indexes = new IdentityHashMap<>();

	/** Holds the schema of the payload itself, which has no name. */
	private final Type payload;

	private OpenApiTypes(JsonNode document, boolean request) {
		this.definitions = document.path("$defs");
		this.request = request;
		this.payload = new Type("", "", document, JsonNodeFactory.instance.objectNode(), new ArrayList<>());
	}

	/**
	 * Translate the object with the arguments of a method.
	 * @param method the name of the method in Pascal case
	 */
	static OpenApiTypes ofArguments(JsonNode document, String method) {
		OpenApiTypes types = new OpenApiTypes(document, true);
		types.payload.refer(types.root(), "$ref", types.add(method + "Arguments", method, document));
		return types.describeTypes();
	}

	/**
	 * Translate a result, an item or a problem. None of them is ever null.
	 * @param name the name of its type, unless the schema has one
	 */
	static OpenApiTypes ofResponse(JsonNode document, String name) {
		OpenApiTypes types = new OpenApiTypes(document, false);
		types.describeValue(withoutNull(document), name, 0, types.payload, types.root());
		return types.describeTypes();
	}

	ObjectNode root() {
		return this.payload.schema();
	}

	List<Type> types() {
		return this.types;
	}

	/**
	 * Fill in all references.
	 * @param location returns the location of the type with an index
	 */
	void resolve(IntFunction<String> location) {
		Stream.concat(Stream.of(this.payload), this.types.stream())
			.flatMap((type) -> type.references().stream())
			.forEach((reference) -> reference.holder().put(reference.key(), location.apply(reference.target())));
	}

	// Describing a type may append others
	private OpenApiTypes describeTypes() {
		for (int i = 0; i < this.types.size(); i++) {
			Type type = this.types.get(i);
			if (type.source().has("enum")) {
				OpenApiKeywords.copyEnum(type.source(), type.schema());
			}
			else if (type.source().has("oneOf")) {
				describeSubtypes(type);
			}
			else {
				describeProperties(type);
			}
		}
		return this;
	}

	private void describeProperties(Type type) {
		ObjectNode properties = type.schema().put("type", "object").putObject("properties");
		type.source().path("properties").forEachEntry((name, property) -> {
			if (!this.request || !property.has("readOnly")) {
				properties.set(name, describe(property, type.stem() + OpenApiNames.pascalCase(name), 0, type));
			}
		});
		type.source()
			.path("required")
			.valueStream()
			.map((name) -> name.asString(""))
			.filter(properties::has)
			.distinct()
			.forEach((name) -> type.schema().withArrayProperty("required").add(name));
		JsonNode others = type.source().path("additionalProperties");
		if (!others.isMissingNode()) {
			type.schema().put("additionalProperties", others.asBoolean(true));
		}
	}

	private void describeSubtypes(Type type) {
		ArrayNode choices = type.schema().putArray("oneOf");
		Set<Integer> unmapped = new HashSet<>();
		for (JsonNode choice : type.source().path("oneOf")) {
			String name = definitionName(choice.path("$ref"));
			if (isClass(this.definitions.path(name)) && unmapped.add(indexOf(name))) {
				type.refer(choices.addObject(), "$ref", indexOf(name));
			}
		}
		// Leaving out a subtype would make its values invalid
		if (choices.isEmpty() || choices.size() < type.source().path("oneOf").size()) {
			type.references().clear();
			type.schema().removeAll();
			return;
		}
		if (type.source().at("/discriminator/propertyName").isString()) {
			describeDiscriminator(type.source().get("discriminator"), unmapped, type);
		}
		if (!this.request) {
			// Otherwise, openapi-generator's Java clients fail on null even where it is
			// allowed
			type.schema().put("x-nullable", true);
		}
	}

	// A subtype's first name is the one in its schema. The others are aliases
	private void describeDiscriminator(JsonNode discriminator, Set<Integer> unmapped, Type type) {
		ObjectNode mapping = type.schema()
			.putObject("discriminator")
			.set("propertyName", discriminator.get("propertyName"))
			.putObject("mapping");
		discriminator.path("mapping").forEachEntry((value, reference) -> {
			Integer subtype = this.indexes.get(this.definitions.path(definitionName(reference)));
			if (subtype != null && unmapped.remove(subtype)) {
				type.refer(mapping, value, subtype);
			}
		});
		if (this.request && !mapping.isEmpty()) {
			// The example that Swagger UI would create lacks the discriminator
			type.schema()
				.putArray("examples")
				.addObject()
				.put(discriminator.get("propertyName").asString(), mapping.propertyNames().iterator().next());
		}
	}

	/**
	 * Translate the schema of a value that may be null.
	 * @param name the name of its type, unless the schema has one
	 * @param owner the type that has the value
	 */
	private ObjectNode describe(JsonNode source, String name, int depth, Type owner) {
		ObjectNode value = JsonNodeFactory.instance.objectNode();
		describeValue(withoutNull(source), name, depth, owner, value);
		if (value.isEmpty() || !(source.has("anyOf") || source.path("type").isArray())) {
			return value;
		}
		if (value.has("$ref") || value.has("enum")) {
			ObjectNode nullable = value.objectNode();
			nullable.putArray("anyOf").add(value).addObject().put("type", "null");
			return nullable;
		}
		Nullability.allow(value);
		return value;
	}

	private void describeValue(JsonNode source, String name, int depth, Type owner, ObjectNode value) {
		if (source.has("$ref")) {
			describeReference(definitionName(source.path("$ref")), owner, value);
		}
		else if (isNamed(source)) {
			owner.refer(value, "$ref", indexOf(source, name));
		}
		else if (depth < MAX_DEPTH) {
			OpenApiKeywords.copy(source, value);
			String content = OpenApiKeywords.contentKeyword(source);
			if (content != null) {
				value.set(content, describe(source.path(content), name, depth + 1, owner));
			}
		}
	}

	private void describeReference(String name, Type owner, ObjectNode value) {
		if (isNamed(this.definitions.path(name))) {
			owner.refer(value, "$ref", indexOf(name));
		}
		else {
			// For example, an enum with a custom deserializer, which accepts any string
			OpenApiKeywords.copyScalarType(this.definitions.path(name), value);
		}
	}

	private int indexOf(String definition) {
		return indexOf(this.definitions.path(definition), definition);
	}

	// A class has other required properties and constraints in requests than in
	// responses. Its name there must not depend on whether responses also have it
	private int indexOf(JsonNode source, String fallbackName) {
		return this.indexes.computeIfAbsent(source, (absent) -> {
			String stem = OpenApiNames.pascalCase(source.path("title").asString(fallbackName));
			return add((this.request && !source.has("enum")) ? stem + "Input" : stem, stem, source);
		});
	}

	private int add(String name, String stem, JsonNode source) {
		this.types.add(new Type(name, stem, source, JsonNodeFactory.instance.objectNode(), new ArrayList<>()));
		return this.types.size() - 1;
	}

	private static JsonNode withoutNull(JsonNode schema) {
		return schema.has("anyOf") ? schema.path("anyOf").path(0) : schema;
	}

	private static String definitionName(JsonNode reference) {
		String location = reference.asString("");
		return location.startsWith(DEFINITIONS) ? location.substring(DEFINITIONS.length()) : "";
	}

	private static boolean isNamed(JsonNode schema) {
		return schema.has("enum") || schema.has("oneOf") || schema.has("properties");
	}

	private static boolean isClass(JsonNode schema) {
		return schema.has("properties") && !schema.has("enum") && !schema.has("oneOf");
	}

	/**
	 * A type that needs a name.
	 *
	 * @param name the preferred name
	 * @param stem the beginning of the names of its values' types, if they have none
	 * @param source its schema in the catalog
	 * @param schema its schema for OpenAPI, with empty references until they are resolved
	 * @param references the references in that schema
	 */
	record Type(String name, String stem, JsonNode source, ObjectNode schema, List<Reference> references) {

		private void refer(ObjectNode holder, String key, int target) {
			this.references.add(new Reference(holder.put(key, ""), key, target));
		}

	}

	/**
	 * The place of a reference.
	 *
	 * @param holder the object that has it
	 * @param key its key in that object
	 * @param target the index of the type that it refers to
	 */
	record Reference(ObjectNode holder, String key, int target) {
	}

}
