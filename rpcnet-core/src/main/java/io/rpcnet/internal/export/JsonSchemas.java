package io.rpcnet.internal.export;

import java.lang.reflect.Type;
import java.util.List;

import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.DeclaredError;

/**
 * Describes payloads as JSON Schemas, derived from how the mapper serializes them.
 * <p>
 * A property may be null unless its type or an annotation excludes it, because the mapper
 * writes missing values as null. Only {@code @JsonProperty(required = true)} makes a
 * property required, because missing ones get a default. Additional properties are
 * allowed, because unknown ones are ignored. A type that cannot be described has an empty
 * schema, which accepts anything.
 *
 * @see "JSON Schema: A Media Type for Describing JSON Documents, draft 2020-12"
 */
public record JsonSchemas(ObjectMapper mapper) {

	private static final String DIALECT = "https://json-schema.org/draft/2020-12/schema";

	/**
	 * Return the schema of a payload that is a single value.
	 */
	ObjectNode payload(Type type) {
		SchemaWriter writer = new SchemaWriter(this.mapper);
		return document(writer.complete(value(type, writer)));
	}

	/**
	 * Return the schema of a payload that is a single value. The writer finishes it.
	 */
	ObjectNode value(Type type, SchemaWriter writer) {
		return PayloadCodecs.isRaw(type) ? bytes("application/octet-stream") : PayloadCodecs.isMessage(type)
				? bytes(PayloadCodecs.PROTOBUF) : writer.describe(this.mapper.constructType(type));
	}

	/**
	 * Return the schema of a payload that is an array of values. A shorter or longer
	 * array is valid, too.
	 */
	ObjectNode array(List<Type> types) {
		SchemaWriter writer = new SchemaWriter(this.mapper);
		ObjectNode array = JsonNodeFactory.instance.objectNode().put("type", "array");
		ArrayNode items = array.putArray("prefixItems");
		types.forEach((type) -> items.add(writer.describe(this.mapper.constructType(type))));
		return document(writer.complete(array));
	}

	/**
	 * Return the schema of the details of a business error.
	 */
	ObjectNode details(DeclaredError error) {
		SchemaWriter writer = new SchemaWriter(this.mapper);
		ObjectNode object = JsonNodeFactory.instance.objectNode().put("type", "object");
		ObjectNode properties = object.putObject("properties");
		error.properties()
			.forEach((property) -> properties.set(property.name(),
					writer.describe(this.mapper.constructType(property.type()))));
		return document(writer.complete(object));
	}

	private static ObjectNode document(ObjectNode schema) {
		ObjectNode document = JsonNodeFactory.instance.objectNode().put("$schema", DIALECT);
		document.setAll(schema);
		return document;
	}

	private static ObjectNode bytes(String mediaType) {
		return JsonNodeFactory.instance.objectNode()
			.put("type", "string")
			.put("contentEncoding", "binary")
			.put("contentMediaType", mediaType);
	}

}
