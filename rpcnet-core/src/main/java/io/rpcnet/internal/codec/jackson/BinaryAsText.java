package io.rpcnet.internal.codec.jackson;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule.SetupContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.jackson.JsonNodeDeserializer;
import tools.jackson.databind.deser.jdk.StringDeserializer;
import tools.jackson.databind.deser.jdk.UntypedObjectDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.module.SimpleDeserializers;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.log.Printable;

/**
 * Warns when bytes that may be a UUID are read as a string or as an untyped value, once
 * for each contract and each of the two cases. CBOR does not tell a UUID from other
 * bytes, so Jackson reads both as Base64 or as a {@code byte[]}.
 */
public final class BinaryAsText extends StringDeserializer {

	private static final Logger logger = LoggerFactory.getLogger(BinaryAsText.class);

	private static final int UUID_BYTES = 16;

	private final Set<String> warnedOfStrings = ConcurrentHashMap.newKeySet();

	// Untyped bytes can be intended, and must not use up the warning about strings
	private final Set<String> warnedOfUntyped = ConcurrentHashMap.newKeySet();

	void addTo(SetupContext context) {
		Map<Class<?>, ValueDeserializer<?>> readers = new HashMap<>();
		readers.put(String.class, this);
		// Jackson applies no modifiers to the deserializers of trees
		for (Class<?> tree : List.<Class<?>>of(JsonNode.class, ObjectNode.class, ArrayNode.class)) {
			readers.put(tree, new Untyped(JsonNodeDeserializer.getDeserializer(tree)));
		}
		context.addDeserializers(new SimpleDeserializers(readers));
		context.addDeserializerModifier(new ValueDeserializerModifier() {

			@Override
			public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config,
					BeanDescription.Supplier description, ValueDeserializer<?> standard) {
				return (standard instanceof UntypedObjectDeserializer) ? new Untyped(standard) : standard;
			}

		});
	}

	@Override
	public @Nullable String deserialize(JsonParser parser, DeserializationContext context) {
		check(parser, context, this.warnedOfStrings, "a String, so the value is read as Base64");
		return super.deserialize(parser, context);
	}

	private void checkUntyped(JsonParser parser, DeserializationContext context) {
		check(parser, context, this.warnedOfUntyped,
				"an untyped value, such as Object or JsonNode, so the value is read as Base64 or as a byte[]");
	}

	private static void check(JsonParser parser, DeserializationContext context, Set<String> warned, String declared) {
		if (parser.hasToken(JsonToken.VALUE_EMBEDDED_OBJECT) && parser.getEmbeddedObject() instanceof byte[] bytes
				&& bytes.length == UUID_BYTES && context.getAttribute(UnknownFields.CONTRACT) instanceof String contract
				&& warned.add(contract)) {
			logger.warn(
					"Payloads of '{}' have 16 bytes at '{}', where this side declares {}. "
							+ "If the sender declares a UUID, declare it on this side too",
					contract, Printable.text(parser.streamReadContext().pathAsPointer()), declared);
		}
	}

	/** Checks an untyped value, and its content at any depth. */
	private final class Untyped extends DelegatingDeserializer {

		private Untyped(ValueDeserializer<?> standard) {
			super(standard);
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
			return new Untyped(standard);
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
			return super.deserialize(watching(parser, context), context);
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context, Object target) {
			return super.deserialize(watching(parser, context), context, target);
		}

		private JsonParser watching(JsonParser parser, DeserializationContext context) {
			JsonToken token = parser.currentToken();
			if (parser instanceof Content || (token != null && token.isScalarValue())) {
				checkUntyped(parser, context);
				return parser;
			}
			return new Content(parser, context);
		}

	}

	/** Jackson reads untyped content without looking up further deserializers. */
	private final class Content extends JsonParserDelegate {

		private final DeserializationContext context;

		private Content(JsonParser parser, DeserializationContext context) {
			super(parser);
			this.context = context;
		}

		@Override
		public @Nullable Object getEmbeddedObject() {
			checkUntyped(delegate(), this.context);
			return super.getEmbeddedObject();
		}

	}

}
