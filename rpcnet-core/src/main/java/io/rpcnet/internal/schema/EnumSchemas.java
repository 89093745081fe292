package io.rpcnet.internal.schema;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonFormat;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.deser.jdk.EnumDeserializer;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.codec.jackson.support.JacksonInternals;

/**
 * Describes enums by serializing their constants.
 */
final class EnumSchemas {

	private EnumSchemas() {
	}

	/**
	 * Make a schema refer to the definition of an enum.
	 */
	static void refer(SchemaWriter writer, JavaType type, UseSite site, ObjectNode schema) {
		boolean anyCase = site.has(JsonFormat.Feature.ACCEPT_CASE_INSENSITIVE_PROPERTIES)
				|| site.has(JsonFormat.Feature.ACCEPT_CASE_INSENSITIVE_VALUES);
		writer.refer(schema, type, anyCase, Set.of(), (definition) -> {
			describe(writer.mapper(), type, definition);
			if (anyCase) {
				definition.put(Keywords.CASE_INSENSITIVE, true);
			}
		});
	}

	/**
	 * Do the same for the keys of a map, which are always strings.
	 */
	static void referAsKey(SchemaWriter writer, JavaType type, ObjectNode schema) {
		if (values(writer.mapper(), type).stream().allMatch(JsonNode::isString)) {
			refer(writer, type, UseSite.UNSPECIFIED, schema);
		}
	}

	private static void describe(ObjectMapper mapper, JavaType type, ObjectNode definition) {
		List<JsonNode> values = values(mapper, type);
		if (values.stream().allMatch(JsonNode::isString)) {
			definition.put("type", "string");
		}
		else if (values.stream().allMatch(JsonNode::isInt)) {
			definition.put("type", "integer").put("format", "int32");
		}
		values.stream().distinct().forEach(definition.putArray("enum")::add);
		List<String> names = Arrays.stream(constants(type)).map(Enum::name).toList();
		if (definition.get("enum").size() == names.size()
				&& !names.equals(values.stream().map((value) -> value.asString("")).toList())) {
			names.forEach(definition.putArray(Keywords.ENUM_NAMES)::add);
		}
		describeDeserializer(JacksonInternals.deserializationContext(mapper), type, values, definition);
	}

	private static List<JsonNode> values(ObjectMapper mapper, JavaType type) {
		return Arrays.stream(constants(type))
			.map((constant) -> mapper.readTree(mapper.writeValueAsString(constant)))
			.toList();
	}

	private static Enum<?>[] constants(JavaType type) {
		return (Enum<?>[]) type.getRawClass().getEnumConstants();
	}

	private static void describeDeserializer(DeserializationContext context, JavaType type, List<JsonNode> values,
			ObjectNode definition) {
		AnnotationIntrospector annotations = context.getAnnotationIntrospector();
		AnnotatedClass annotated = context.introspectClassAnnotations(type);
		String[][] aliases = new String[values.size()][];
		annotations.findEnumAliases(context.getConfig(), annotated, constants(type), aliases);
		for (int i = 0; i < aliases.length; i++) {
			for (String alias : Objects.requireNonNullElse(aliases[i], new String[0])) {
				definition.withObjectProperty(Keywords.ENUM_ALIASES).set(alias, values.get(i));
			}
		}
		// A @JsonCreator or a custom deserializer may accept other spellings
		if (definition.has("type")
				&& !(context.findContextualValueDeserializer(type, null) instanceof EnumDeserializer)) {
			definition.putObject(Keywords.ACCEPTS)
				.set("type", definition.get("type"))
				.set("examples", definition.get("enum"));
		}
		Enum<?> fallback = annotations.findDefaultEnumValue(context.getConfig(), annotated, constants(type));
		if (fallback != null) {
			definition.set(Keywords.ENUM_DEFAULT, values.get(fallback.ordinal()));
		}
	}

}
