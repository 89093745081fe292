package io.rpcnet.internal.codec.jackson;

import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prepares JSON for protobuf's parser, so that the rules of records apply to messages. It
 * removes unknown fields, which the parser ignores only together with unknown constants.
 * It rejects what the parser would turn into another value, such as 30 February, and
 * names the field without quoting the payload. An instance checks one payload.
 */
final class ProtobufInput {

	/** A path takes two bytes in JSON, but a string on the heap. */
	private static final int MAX_PATHS = 10_000;

	private static final Pattern DURATION = Pattern.compile(ProtobufForm.DURATION_PATTERN);

	private static final String TYPE_URL = "@type";

	private final Function<String, Descriptor> types;

	private final JsonFormat.@Nullable Parser parser;

	private final BiConsumer<Descriptor, String> unknown;

	private int paths;

	/**
	 * Prepare to check a payload.
	 * @param types returns the type in an {@code Any} for its URL, or rejects it
	 * @param parser if it has failed, parses each field again to find the invalid one
	 * @param unknown receives the names of the removed fields that had a value
	 */
	ProtobufInput(Function<String, Descriptor> types, JsonFormat.@Nullable Parser parser,
			BiConsumer<Descriptor, String> unknown) {
		this.types = types;
		this.parser = parser;
		this.unknown = unknown;
	}

	static RejectedValueException expected(String type) {
		return rejected("expected a value of type " + type);
	}

	private static RejectedValueException rejected(String reason) {
		return new RejectedValueException(reason, Message.class);
	}

	/**
	 * Check a message, and remove its unknown fields.
	 * @throws RejectedValueException if it is invalid
	 */
	void check(JsonNode json, Descriptor type) {
		ProtobufForm form = ProtobufForm.of(type);
		boolean valid = switch (form) {
			case FIELDS, ANY, STRUCT -> json.isObject();
			case TIMESTAMP -> json.isString() && isTime(json.asString());
			case DURATION -> json.isString() && DURATION.matcher(json.asString()).matches();
			case FIELD_MASK, WRAPPER -> json.isValueNode();
			case LIST -> json.isArray();
			case VALUE -> true;
		};
		if (!valid) {
			throw expected(type.getFullName());
		}
		if (form == ProtobufForm.FIELDS) {
			checkFields((ObjectNode) json, type);
		}
		else if (form == ProtobufForm.ANY && !json.isEmpty()) {
			checkAny((ObjectNode) json);
		}
		else if (form == ProtobufForm.FIELD_MASK) {
			this.paths += 1 + StringUtils.countOccurrencesOf(json.asString(""), ",");
			if (this.paths > MAX_PATHS) {
				throw rejected("the field masks of a message may have at most %d paths".formatted(MAX_PATHS));
			}
		}
	}

	private static boolean isTime(String text) {
		try {
			OffsetDateTime.parse(text);
			return true;
		}
		catch (DateTimeParseException ex) {
			return false;
		}
	}

	private void checkAny(ObjectNode json) {
		String url = json.path(TYPE_URL).stringValue("");
		Descriptor type = this.types.apply(url);
		if (ProtobufForm.of(type) == ProtobufForm.FIELDS) {
			json.remove(TYPE_URL);
			checkFields(json, type);
			json.put(TYPE_URL, url);
		}
		else if (json.has("value")) {
			check(json.get("value"), type);
		}
	}

	private void checkFields(ObjectNode json, Descriptor type) {
		Set<Object> given = new HashSet<>();
		for (String name : List.copyOf(json.propertyNames())) {
			FieldDescriptor field = find(type, name);
			if (field == null) {
				if (!json.remove(name).isNull()) {
					this.unknown.accept(type, name);
				}
			}
			else if (!json.get(name).isNull()) {
				try {
					requireFirst(field, given);
					checkField(json.get(name), field);
				}
				catch (RejectedValueException ex) {
					throw ex.prependPath(type, name);
				}
			}
		}
		for (FieldDescriptor field : type.getFields()) {
			if (field.isRequired() && !given.contains(field)) {
				throw rejected("the required field '%s' is missing".formatted(field.getJsonName()));
			}
		}
	}

	private static @Nullable FieldDescriptor find(Descriptor type, String name) {
		for (FieldDescriptor field : type.getFields()) {
			if (field.getJsonName().equals(name) || field.getName().equals(name)) {
				return field;
			}
		}
		return null;
	}

	private static void requireFirst(FieldDescriptor field, Set<Object> given) {
		OneofDescriptor oneof = field.getContainingOneof();
		if (!given.add(field)) {
			throw rejected("the field is given under both of its names");
		}
		if (oneof != null && !given.add(oneof)) {
			throw rejected("another field of the oneof '%s' is already set".formatted(oneof.getName()));
		}
	}

	private void checkField(JsonNode json, FieldDescriptor field) {
		if (field.isRepeated() && !(field.isMapField() ? json.isObject() : json.isArray())) {
			throw expected(ProtobufForm.typeOf(field));
		}
		FieldDescriptor element = field.isMapField() ? ProtobufForm.value(field) : field;
		Descriptor message = (element.getJavaType() == FieldDescriptor.JavaType.MESSAGE) ? element.getMessageType()
				: null;
		for (JsonNode value : field.isRepeated() ? json.values() : List.of(json)) {
			if (message != null) {
				check(value, message);
			}
			else if (!value.isValueNode()) {
				throw expected(ProtobufForm.typeOf(field));
			}
		}
		// Only fields without nested ones, so that each value is parsed once
		ProtobufForm form = (message != null) ? ProtobufForm.of(message) : null;
		if (this.parser != null && form != ProtobufForm.FIELDS && form != ProtobufForm.ANY) {
			try {
				this.parser.merge(JsonNodeFactory.instance.objectNode().set(field.getName(), json).toString(),
						DynamicMessage.newBuilder(field.getContainingType()));
			}
			catch (InvalidProtocolBufferException ex) {
				throw expected(ProtobufForm.typeOf(field));
			}
		}
	}

}
