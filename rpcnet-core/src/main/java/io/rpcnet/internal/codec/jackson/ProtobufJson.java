package io.rpcnet.internal.codec.jackson;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.DynamicMessage;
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

	/** The limit of protobuf's parsers, which they do not apply across an {@code Any}. */
	private static final int MAX_DEPTH = 100;

	/** No other text of a payload may reach a message. */
	private static final Pattern TYPE_NAME = Pattern.compile("[\\w.]{1,200}");

	private static final List<Descriptor> STANDARD_TYPES = standardTypes();

	private final Message type;

	/** What an {@code Any} may contain in any contract. */
	private final TypeRegistry registry;

	private final UnknownFields unknown = new UnknownFields();

	ProtobufJson(Class<?> type) {
		this.type = (Message) ProtobufTypes.defaultInstance(type);
		this.registry = registryWith(Set.of());
	}

	private TypeRegistry registryWith(Set<Descriptor> others) {
		return TypeRegistry.newBuilder().add(this.type.getDescriptorForType()).add(STANDARD_TYPES).add(others).build();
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
			return Utf8.wellFormed(printWithContents((Message) message, context));
		}
		catch (InvalidProtocolBufferException | RejectedValueException ex) {
			if (isOfError(context) && hasObjectForm()) {
				// Such as google.rpc.Status, whose file cannot import the types of
				// details
				return '"' + Base64.getEncoder().encodeToString(((Message) message).toByteArray()) + '"';
			}
			return context.reportBadDefinition(message.getClass(), (ex instanceof RejectedValueException rejected)
					? rejected.getOriginalMessage() : "it contains an Any that is malformed, or is nested too deeply");
		}
		catch (IllegalArgumentException ex) {
			return context.reportBadDefinition(message.getClass(),
					"it contains a Timestamp or a Duration that is out of range, or a Value that is not finite");
		}
	}

	// Most messages need no other types, and so no search for them
	private String printWithContents(Message message, SerializationContext context)
			throws InvalidProtocolBufferException {
		JsonFormat.Printer printer = JsonFormat.printer().omittingInsignificantWhitespace();
		try {
			return printer.usingTypeRegistry(this.registry).print(message);
		}
		catch (InvalidProtocolBufferException ex) {
			Contents contents = new Contents(context);
			contents.findAll(message, 0);
			return printer.usingTypeRegistry(contents.registry()).print(message);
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
		Contents contents = new Contents(context);
		BiConsumer<Descriptor, String> unknown = (owner, name) -> this.unknown.ofMessage(context, owner.getFullName(),
				name);
		new ProtobufInput(contents::find, null, unknown).check(json, descriptor);
		JsonFormat.Parser strict = JsonFormat.parser().usingTypeRegistry(contents.registry());
		JsonFormat.Parser parser = isOfError(context) ? strict.ignoringUnknownFields() : strict;
		try {
			Message.Builder builder = this.type.newBuilderForType();
			// As a string, one wide character would double the size of all others
			byte[] text = JsonMapper.shared().writeValueAsBytes(json);
			parser.merge(new InputStreamReader(new ByteArrayInputStream(text), StandardCharsets.UTF_8), builder);
			return builder.build();
		}
		catch (IOException ex) {
			// It quotes the value, and does not name the field
			new ProtobufInput(contents::find, parser, unknown).check(json, descriptor);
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

	/**
	 * The types that the application lets an {@code Any} contain. A registry cannot list
	 * its types, so several cannot be merged. Thread-safe.
	 */
	public static final class PackedTypes {

		/** The attribute with a {@link Supplier} of the instance. */
		public static final String ATTRIBUTE = "packed types";

		private final List<Function<String, @Nullable Descriptor>> beans = new ArrayList<>();

		private final Map<String, Map<Class<?>, TypeRegistry>> contracts = new ConcurrentHashMap<>();

		public PackedTypes(Iterable<TypeRegistry> registries, Iterable<JsonFormat.TypeRegistry> jsonRegistries) {
			registries.forEach((registry) -> this.beans.add(registry::find));
			jsonRegistries.forEach((registry) -> this.beans.add(registry::find));
		}

		/** Add a message of a contract, which must have a JSON form. */
		public void add(String contract, Class<?> message) {
			this.contracts.computeIfAbsent(contract, (name) -> new ConcurrentHashMap<>())
				.computeIfAbsent(message, (type) -> TypeRegistry.newBuilder().add(descriptor(type)).build());
		}

		private @Nullable Descriptor find(String contract, String name) {
			List<Function<String, @Nullable Descriptor>> registries = new ArrayList<>();
			this.contracts.getOrDefault(contract, Map.of()).values().forEach((own) -> registries.add(own::find));
			registries.addAll(this.beans);
			for (Function<String, @Nullable Descriptor> registry : registries) {
				Descriptor type = registry.apply(name);
				if (type != null) {
					return type;
				}
			}
			return null;
		}

	}

	/** Finds the types in the {@code Any} values of one message. */
	private final class Contents {

		private final DatabindContext context;

		private final Set<Descriptor> others = new HashSet<>();

		private Contents(DatabindContext context) {
			this.context = context;
		}

		private void findAll(Message message, int depth) throws InvalidProtocolBufferException {
			if (depth > MAX_DEPTH) {
				throw new InvalidProtocolBufferException("Nested too deeply");
			}
			Descriptor type = message.getDescriptorForType();
			if (ProtobufForm.of(type) == ProtobufForm.ANY && message.getSerializedSize() > 0) {
				Descriptor content = find((String) message.getField(type.findFieldByNumber(1)));
				findAll(DynamicMessage.parseFrom(content, (ByteString) message.getField(type.findFieldByNumber(2))),
						depth + 1);
			}
			for (Object field : message.getAllFields().values()) {
				for (Object value : (field instanceof List<?> values) ? values : List.of(field)) {
					if (value instanceof Message nested) {
						findAll(nested, depth + 1);
					}
				}
			}
		}

		/**
		 * Return the type of a URL. An error has no contract, because its receiver may
		 * lack the other types.
		 * @throws RejectedValueException if the type is unknown
		 */
		private Descriptor find(String url) {
			String name = url.substring(url.lastIndexOf('/') + 1);
			Descriptor type = ProtobufJson.this.registry.find(name);
			if (type != null) {
				return type;
			}
			if (this.context.getAttribute(UnknownFields.CONTRACT) instanceof String contract
					&& this.context.getAttribute(PackedTypes.ATTRIBUTE) instanceof Supplier<?> packed) {
				type = ((PackedTypes) packed.get()).find(contract, name);
			}
			if (type == null) {
				throw new RejectedValueException((url.contains("/") && TYPE_NAME.matcher(name).matches())
						? "an Any has the unknown type '%s'. Add it to a com.google.protobuf.TypeRegistry bean of the service"
							.formatted(name)
						: "the '@type' of an Any is missing, or is not the URL of a type", Message.class);
			}
			this.others.add(type);
			return type;
		}

		private TypeRegistry registry() {
			return this.others.isEmpty() ? ProtobufJson.this.registry : registryWith(this.others);
		}

	}

}
