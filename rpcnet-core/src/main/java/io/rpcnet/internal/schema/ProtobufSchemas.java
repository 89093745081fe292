package io.rpcnet.internal.schema;

import com.google.protobuf.DescriptorProtos.DescriptorProto.ReservedRange;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto.EnumReservedRange;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.codec.jackson.ProtobufForm;
import io.rpcnet.internal.codec.jackson.ProtobufTypes;

/**
 * Describes the JSON form of protobuf messages, and their numbers and types, from their
 * descriptors. Requires {@code protobuf-java}, which is optional.
 *
 * @param definitions receives the messages and enums, under their full names
 * @see "Protocol Buffers, ProtoJSON Format"
 */
record ProtobufSchemas(Definitions definitions) {

	private static final String SIGNED = "^-?[0-9]+$";

	private static final String UNSIGNED = "^[0-9]+$";

	/** Fill in the schema of a generated class that has a descriptor. */
	void describe(Class<?> type, ObjectNode schema) {
		Descriptor message = descriptor(type);
		describe(message, schema.put(Keywords.PROTOBUF_TYPE, message.getFullName()));
	}

	static boolean hasFields(Class<?> type) {
		return !descriptor(type).getFields().isEmpty();
	}

	private static Descriptor descriptor(Class<?> type) {
		return ((Message) ProtobufTypes.defaultInstance(type)).getDescriptorForType();
	}

	private void describe(Descriptor message, ObjectNode schema) {
		String name = message.getFullName();
		switch (ProtobufForm.of(message)) {
			case FIELDS -> this.definitions.refer(name, schema, (definition) -> describeFields(message, definition));
			case ANY -> this.definitions.refer(name, schema, ProtobufSchemas::describeAny);
			case TIMESTAMP -> string(schema, "2026-01-31T09:30:00Z").put("format", "date-time");
			case DURATION -> string(schema, "1.5s").put("pattern", ProtobufForm.DURATION_PATTERN);
			case FIELD_MASK -> schema.put("type", "string");
			case WRAPPER -> describeValue(message.findFieldByNumber(1), schema);
			case STRUCT -> schema.put("type", "object").putObject("additionalProperties");
			case LIST -> schema.put("type", "array").putObject("items");
			case VALUE -> {
				// The empty schema accepts anything
			}
		}
	}

	private static ObjectNode string(ObjectNode schema, String example) {
		schema.put("type", "string").putArray("examples").add(example);
		return schema;
	}

	private static void describeAny(ObjectNode definition) {
		definition.put("type", "object").putObject("additionalProperties");
		string(definition.putObject("properties").putObject("@type"), "type.googleapis.com/google.protobuf.Empty")
			.put(Keywords.OMITTED, "empty");
	}

	private void describeFields(Descriptor message, ObjectNode definition) {
		ObjectNode properties = definition.put("type", "object").putObject("properties");
		for (FieldDescriptor field : message.getFields()) {
			ObjectNode property = properties.putObject(field.getJsonName());
			describeField(field, property);
			property.put(Keywords.PROTOBUF_NUMBER, field.getNumber())
				.put(Keywords.PROTOBUF_TYPE, ProtobufForm.typeOf(field));
			describeFallbacks(field, property);
			OneofDescriptor oneof = field.getContainingOneof();
			// An optional field of proto3 is a oneof that protoc has made up
			if (oneof != null && !field.toProto().getProto3Optional()) {
				property.put(Keywords.PROTOBUF_ONEOF, oneof.getName());
			}
			if (!field.getName().equals(field.getJsonName())) {
				property.putArray(Keywords.ALIASES).add(field.getName());
			}
			if (field.isRequired()) {
				definition.withArrayProperty("required").add(field.getJsonName());
			}
			else {
				property.put(Keywords.OMITTED, "empty");
			}
		}
		for (ReservedRange range : message.toProto().getReservedRangeList()) {
			reserve(range.getStart(), range.getEnd() - 1, definition);
		}
	}

	/** Describe what a reader gets for an absent field and for an unknown constant. */
	private static void describeFallbacks(FieldDescriptor field, ObjectNode property) {
		// Unlike isClosed(), this includes an enum of proto3 in a message of proto2
		FieldDescriptor element = field.isMapField() ? ProtobufForm.value(field) : field;
		if (element.getJavaType() == JavaType.ENUM && element.legacyEnumFieldTreatedAsClosed()) {
			property.put(Keywords.PROTOBUF_CLOSED, true);
		}
		if (field.isRepeated() || field.getJavaType() == JavaType.MESSAGE) {
			return;
		}
		property.put(Keywords.PROTOBUF_PRESENCE, field.hasPresence());
		// The first constant is the default of an enum that declares none
		String value = (field.getDefaultValue() instanceof EnumValueDescriptor constant)
				? Integer.toString(constant.getNumber()) : field.toProto().getDefaultValue();
		boolean text = field.getJavaType() == JavaType.STRING || field.getJavaType() == JavaType.BYTE_STRING;
		if (!value.isEmpty() && (text || !(value.equals("0") || value.equals("false")))) {
			property.put(Keywords.PROTOBUF_DEFAULT, value);
		}
	}

	private static void reserve(int first, int last, ObjectNode definition) {
		definition.withArrayProperty(Keywords.PROTOBUF_RESERVED).addArray().add(first).add(last);
	}

	private void describeField(FieldDescriptor field, ObjectNode schema) {
		if (field.isMapField()) {
			describeValue(ProtobufForm.value(field), schema.put("type", "object").putObject("additionalProperties"));
			describeKeys(ProtobufForm.key(field), schema);
		}
		else {
			describeValue(field, field.isRepeated() ? schema.put("type", "array").putObject("items") : schema);
		}
	}

	private static void describeKeys(FieldDescriptor key, ObjectNode map) {
		switch (key.getJavaType()) {
			case BOOLEAN ->
				map.putObject("propertyNames").put("type", "string").putArray("enum").add("true").add("false");
			case INT, LONG -> describeQuoted(key, map.putObject("propertyNames"));
			default -> {
				// Any string
			}
		}
	}

	private void describeValue(FieldDescriptor field, ObjectNode schema) {
		switch (field.getJavaType()) {
			case INT -> schema.put("type", "integer").put("format", format(field));
			case LONG -> describeQuoted(field, schema).putObject(Keywords.ACCEPTS)
				.put("type", "integer")
				.put("format", format(field));
			case FLOAT -> schema.put("type", "number").put("format", "float");
			case DOUBLE -> schema.put("type", "number").put("format", "double");
			case BOOLEAN -> schema.put("type", "boolean");
			case STRING -> schema.put("type", "string");
			case BYTE_STRING -> schema.put("type", "string").put("contentEncoding", "base64");
			case ENUM -> describe(field.getEnumType(), schema);
			case MESSAGE -> describe(field.getMessageType(), schema);
		}
	}

	private static ObjectNode describeQuoted(FieldDescriptor integer, ObjectNode schema) {
		String format = format(integer);
		return schema.put("type", "string")
			.put("format", format)
			.put("pattern", format.startsWith("u") ? UNSIGNED : SIGNED);
	}

	private static String format(FieldDescriptor integer) {
		return switch (integer.getType()) {
			case UINT32, FIXED32 -> "uint32";
			case UINT64, FIXED64 -> "uint64";
			case INT64, SINT64, SFIXED64 -> "int64";
			default -> "int32";
		};
	}

	private void describe(EnumDescriptor type, ObjectNode schema) {
		if (type.getFullName().equals("google.protobuf.NullValue")) {
			// Written as null, and also read by its name
			schema.putArray("examples").add("NULL_VALUE");
			return;
		}
		this.definitions.refer(type.getFullName(), schema, (definition) -> {
			definition.put("type", "string");
			for (EnumValueDescriptor constant : type.getValues()) {
				definition.withArrayProperty("enum").add(constant.getName());
				definition.withObjectProperty(Keywords.PROTOBUF_CONSTANTS)
					.put(constant.getName(), constant.getNumber());
			}
			for (EnumReservedRange range : type.toProto().getReservedRangeList()) {
				reserve(range.getStart(), range.getEnd(), definition);
			}
		});
	}

}
