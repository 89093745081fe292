package io.rpcnet.internal.codec.jackson;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Empty;
import com.google.protobuf.FieldMask;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.NullValue;
import com.google.protobuf.StringValue;
import com.google.protobuf.Timestamp;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DatabindContext;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.internal.cbor.Utf8;

/**
 * Converts one type of message to and from JSON, with {@code protobuf-java-util}. That
 * library is optional. Thread-safe.
 *
 * @see "Protocol Buffers, ProtoJSON Format"
 */
public final class ProtobufJson {

	/** Its file has the standard details of {@code google.rpc.Status}. */
	public static final String ERROR_DETAILS = "com.google.rpc.BadRequest";

	private static final ObjectReader TREES = JsonMapper.shared()
		.reader()
		.with(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

	private static final List<Descriptor> STANDARD_TYPES = standardTypes();

	private final Message type;

	/** What an {@code Any} may contain. */
	private final TypeRegistry registry;

	private final JsonFormat.Printer printer;

	private final JsonFormat.Parser parser;

	private final UnknownFields unknown = new UnknownFields();

	ProtobufJson(Class<?> type) {
		this.type = (Message) ProtobufTypes.defaultInstance(type);
		this.registry = TypeRegistry.newBuilder().add(this.type.getDescriptorForType()).add(STANDARD_TYPES).build();
		this.printer = JsonFormat.printer().usingTypeRegistry(this.registry).omittingInsignificantWhitespace();
		this.parser = JsonFormat.parser().usingTypeRegistry(this.registry);
	}

	// A registry adds all types in the file of a type, and in the files that it imports
	private static List<Descriptor> standardTypes() {
		List<Descriptor> types = new ArrayList<>(
				List.of(Duration.getDescriptor(), Empty.getDescriptor(), FieldMask.getDescriptor(),
						StringValue.getDescriptor(), Timestamp.getDescriptor(), Value.getDescriptor()));
		ClassLoader loader = ProtobufJson.class.getClassLoader();
		if (ClassUtils.isPresent(ERROR_DETAILS, loader)) {
			Class<?> details = ClassUtils.resolveClassName(ERROR_DETAILS, loader);
			if (ProtobufTypes.hasDescriptor(details)) {
				types.add(descriptor(details));
			}
		}
		return List.copyOf(types);
	}

	private static Descriptor descriptor(Class<?> type) {
		return ((Message) ProtobufTypes.defaultInstance(type)).getDescriptorForType();
	}

	/** Return the highest number of fields among a message and those inside it. */
	public static int mostFields(Class<?> type) {
		return mostFields(descriptor(type), new HashSet<>());
	}

	private static int mostFields(Descriptor type, Set<Descriptor> seen) {
		int most = type.getFields().size();
		for (FieldDescriptor field : type.getFields()) {
			if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && seen.add(field.getMessageType())) {
				most = Math.max(most, mostFields(field.getMessageType(), seen));
			}
		}
		return most;
	}

	// The library's exceptions quote the value
	String print(Object message, SerializationContext context) {
		try {
			return Utf8.wellFormed(this.printer.print((Message) message));
		}
		catch (InvalidProtocolBufferException ex) {
			if (isOfError(context) && hasObjectForm()) {
				// Such as google.rpc.Status, whose file cannot import the types of
				// details
				return '"' + Base64.getEncoder().encodeToString(((Message) message).toByteArray()) + '"';
			}
			return context.reportBadDefinition(message.getClass(),
					"it contains an Any that is malformed, or has an unknown type. Use a message whose file imports that type");
		}
		catch (IllegalArgumentException ex) {
			return context.reportBadDefinition(message.getClass(),
					"it contains a Timestamp or a Duration that is out of range, or a Value that is not finite");
		}
	}

	/**
	 * Read a message. Unknown fields are ignored, and in errors also unknown constants.
	 * @throws RejectedValueException if it is invalid
	 */
	Object parse(JsonParser input, DeserializationContext context) {
		if (isOfError(context) && hasObjectForm() && input.hasToken(JsonToken.VALUE_STRING)) {
			return parse(input.getBinaryValue());
		}
		JsonNode json = TREES.readTree(input);
		Descriptor descriptor = this.type.getDescriptorForType();
		JsonFormat.Parser parser = isOfError(context) ? this.parser.ignoringUnknownFields() : this.parser;
		BiConsumer<Descriptor, String> unknown = (owner, name) -> this.unknown.ofMessage(context, owner.getFullName(),
				name);
		new ProtobufInput(this.registry, null, unknown).check(json, descriptor);
		try {
			Message.Builder builder = this.type.newBuilderForType();
			// As a string, one wide character would double the size of all others
			byte[] text = JsonMapper.shared().writeValueAsBytes(json);
			parser.merge(new InputStreamReader(new ByteArrayInputStream(text), StandardCharsets.UTF_8), builder);
			return builder.build();
		}
		catch (IOException ex) {
			// It quotes the value, and does not name the field
			new ProtobufInput(this.registry, parser, unknown).check(json, descriptor);
			throw ProtobufInput.expected(descriptor.getFullName());
		}
	}

	private Message parse(byte[] binary) {
		try {
			return this.type.getParserForType().parseFrom(binary);
		}
		catch (InvalidProtocolBufferException ex) {
			throw ProtobufInput.expected(this.type.getDescriptorForType().getFullName());
		}
	}

	private boolean hasObjectForm() {
		ProtobufForm form = ProtobufForm.of(this.type.getDescriptorForType());
		return form == ProtobufForm.FIELDS || form == ProtobufForm.ANY;
	}

	private static boolean isOfError(DatabindContext context) {
		return context.getAttribute(UnknownFields.CONTRACT) == null;
	}

	/**
	 * Return what null stands for. As in the binary format, a handler never gets null.
	 */
	@Nullable Object ofNull(DeserializationContext context) {
		if (isOfError(context)) {
			return null;
		}
		if (!this.type.isInitialized()) {
			throw ProtobufInput.expected(this.type.getDescriptorForType().getFullName());
		}
		return (this.type instanceof Value) ? Value.newBuilder().setNullValue(NullValue.NULL_VALUE).build() : this.type;
	}

}
