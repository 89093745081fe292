package io.rpcnet.internal.codec.jackson;

import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.io.NumberInput;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.type.ArrayType;
import tools.jackson.databind.type.ReferenceType;

import io.rpcnet.internal.codec.jackson.support.Libraries;

/**
 * Rejects the numbers outside the range of their type that Jackson accepts. It would read
 * 128 to 255 as a negative byte, NaN as the integer 0, and a large number as infinity.
 */
final class NumberRanges extends ValueDeserializerModifier {

	private static final long serialVersionUID = 1L;

	private static final Set<Class<?>> NUMBERS = Set.of(Byte.class, Short.class, Integer.class, Long.class, Float.class,
			Double.class, AtomicInteger.class, AtomicLong.class, OptionalInt.class, OptionalLong.class,
			OptionalDouble.class);

	@Override
	public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier description,
			ValueDeserializer<?> deserializer) {
		return checked(deserializer, description.getBeanClass());
	}

	@Override
	public ValueDeserializer<?> modifyReferenceDeserializer(DeserializationConfig config, ReferenceType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		return checked(deserializer, type.getRawClass());
	}

	@Override
	public ValueDeserializer<?> modifyArrayDeserializer(DeserializationConfig config, ArrayType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		// Other languages send binary data as numbers from 0 to 255
		Class<?> element = type.hasRawClass(byte[].class) ? short.class : type.getContentType().getRawClass();
		return element.isPrimitive() ? checked(deserializer, element) : deserializer;
	}

	private static ValueDeserializer<?> checked(ValueDeserializer<?> deserializer, Class<?> type) {
		Class<?> number = ClassUtils.resolvePrimitiveIfNecessary(type);
		return (NUMBERS.contains(number) && Libraries.contain(deserializer.getClass()))
				? new Checked(deserializer, (number == OptionalDouble.class) ? Double.class : number) : deserializer;
	}

	@Override
	public KeyDeserializer modifyKeyDeserializer(DeserializationConfig config, JavaType type, KeyDeserializer keys) {
		Class<?> number = type.getRawClass();
		if (!NUMBERS.contains(number) || !Libraries.contain(keys.getClass())) {
			return keys;
		}
		return new KeyDeserializer() {

			@Override
			public @Nullable Object deserializeKey(String key, DeserializationContext context) {
				return fits(key, number) ? keys.deserializeKey(key, context) : context.handleWeirdKey(number, key, "");
			}

		};
	}

	private static boolean isDecimal(Class<?> type) {
		return type == Float.class || type == Double.class;
	}

	private static boolean fits(String text, Class<?> type) {
		// Jackson has several spellings of infinity
		if ((type != Byte.class && !isDecimal(type)) || text.contains("I")) {
			return true;
		}
		try {
			double number = NumberInput.parseDouble(text, true);
			return (type == Byte.class) ? number <= Byte.MAX_VALUE
					: !Double.isInfinite((type == Float.class) ? (float) number : number);
		}
		catch (NumberFormatException ex) {
			// Jackson rejects the text, or reads it as null
			return true;
		}
	}

	/** Checks a number, or the elements of a primitive array. */
	private static final class Checked extends DelegatingDeserializer {

		private final Class<?> type;

		private Checked(ValueDeserializer<?> standard, Class<?> type) {
			super(standard);
			this.type = type;
		}

		// A format with a radix replaces the deserializer, and changes what digits mean
		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
			return (standard.getClass() == this._delegatee.getClass()) ? new Checked(standard, this.type) : standard;
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
			check(parser);
			return super.deserialize(parser.hasToken(JsonToken.START_ARRAY) ? checking(parser) : parser, context);
		}

		private JsonParser checking(JsonParser parser) {
			return new JsonParserDelegate(parser) {

				@Override
				public JsonToken nextToken() {
					JsonToken token = super.nextToken();
					check(this.delegate);
					return token;
				}

			};
		}

		private void check(JsonParser parser) {
			if (!isInRange(parser)) {
				throw InvalidFormatException.from(parser, "Not in the range of this type", null,
						handledType().isArray() ? handledType().componentType() : handledType());
			}
		}

		private boolean isInRange(JsonParser parser) {
			if (parser.hasToken(JsonToken.VALUE_STRING)) {
				// Avoids a copy of Base64 text
				return handledType() == byte[].class || fits(parser.getString(), this.type);
			}
			boolean fractional = parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT);
			if (!fractional && !parser.hasToken(JsonToken.VALUE_NUMBER_INT)) {
				return true;
			}
			// This includes infinity, but only until the parser has converted the number
			if (fractional && parser.isNaN()) {
				return isDecimal(this.type);
			}
			if (isDecimal(this.type)) {
				return Double.isFinite((this.type == Float.class) ? parser.getFloatValue() : parser.getDoubleValue());
			}
			return this.type != Byte.class || parser.getIntValue() <= Byte.MAX_VALUE;
		}

	}

}
