package io.rpcnet.internal.schema;

import org.springframework.core.Nullness;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds null to the values that a schema allows, or removes it.
 */
public final class Nullability {

	private Nullability() {
	}

	/**
	 * Allow null. Add the keywords of the use site afterwards.
	 */
	public static void allow(ObjectNode schema) {
		if (schema.path("type").isString() && !schema.has("enum")) {
			String type = schema.get("type").asString();
			schema.putArray("type").add(type).add("null");
		}
		else if (schema.has("$ref") || schema.has("enum")) {
			ObjectNode value = schema.deepCopy();
			schema.removeAll().putArray("anyOf").add(value).addObject().put("type", "null");
		}
	}

	/**
	 * Return whether an instance of a class may be written as null.
	 */
	static boolean wrapsNull(JavaType type, SerializationContext context) {
		try {
			AnnotatedMember value = type.isEnumType() ? null
					: context.introspectBeanDescription(type).findJsonValueAccessor();
			return value != null && !value.getRawType().isPrimitive() && (value.getType().isReferenceType()
					|| UseSite.of(value.getMember()).nullness() != Nullness.NON_NULL);
		}
		catch (RuntimeException ex) {
			// The schema of a class that Jackson cannot introspect already allows null
			return false;
		}
	}

	/**
	 * Undo {@link #allow}, and keep all other keywords.
	 */
	public static void forbid(ObjectNode schema) {
		if (schema.path("type").isArray()) {
			schema.set("type", schema.get("type").get(0));
		}
		else if (schema.remove("anyOf") instanceof ArrayNode choices) {
			schema.setAll((ObjectNode) choices.get(0));
		}
	}

	/**
	 * Return the first choice of a schema that allows null through {@code anyOf}, or else
	 * the schema itself.
	 */
	public static JsonNode firstChoice(JsonNode schema) {
		return schema.has("anyOf") ? schema.get("anyOf").path(0) : schema;
	}

	/**
	 * Return the type of the values other than null, or an empty string if the schema is
	 * a reference or allows anything.
	 */
	public static String typeOf(JsonNode schema) {
		JsonNode type = schema.path("type");
		return (type.isArray() ? type.path(0) : type).asString("");
	}

}
