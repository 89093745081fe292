package io.rpcnet.internal.codec;

import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Calendar;
import java.util.Date;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MutableCoercionConfig;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.ArrayType;
import tools.jackson.databind.util.StdDateFormat;

/**
 * Rejects the input that Jackson would turn into another value. Typed clients cannot send
 * most of it, and rely on unknown enum constants being read as null.
 */
final class StrictValues extends ValueDeserializerModifier {

	private static final long serialVersionUID = 1L;

	private static final Set<Class<?>> INTEGERS = Set.of(Byte.class, Short.class, Integer.class, Long.class,
			BigInteger.class, AtomicInteger.class, AtomicLong.class, byte[].class, short[].class, int[].class,
			long[].class);

	private static final Instant LAST_INSTANT = Instant.parse("9999-12-31T23:59:59.999999999Z");

	private static final Pattern NUMBER = Pattern.compile("\\s*[0-9.]+\\s*");

	private StrictValues() {
	}

	/** Return a mapper that reads strictly, and is otherwise like the given one. */
	static ObjectMapper mapper(ObjectMapper lenient) {
		return lenient.rebuild()
			.disable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE,
					EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
			// Otherwise, 30 February would become 2 March
			.defaultDateFormat(new StdDateFormat().withLenient(false))
			// Modifiers are not applied to these types
			.withCoercionConfig(OptionalInt.class, StrictValues::rejectFloats)
			.withCoercionConfig(OptionalLong.class, StrictValues::rejectFloats)
			.addModule(new SimpleModule("RpcNet strict values").setDeserializerModifier(new StrictValues()))
			.build();
	}

	private static void rejectFloats(MutableCoercionConfig integer) {
		integer.setCoercion(CoercionInputShape.Float, CoercionAction.Fail);
	}

	@Override
	public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier description,
			ValueDeserializer<?> deserializer) {
		return modify(ClassUtils.resolvePrimitiveIfNecessary(description.getBeanClass()), deserializer);
	}

	@Override
	public ValueDeserializer<?> modifyArrayDeserializer(DeserializationConfig config, ArrayType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		return modify(type.getRawClass(), deserializer);
	}

	private static ValueDeserializer<?> modify(Class<?> type, ValueDeserializer<?> deserializer) {
		if (INTEGERS.contains(type) || type == Float.class || type == Double.class) {
			return new Numbers(deserializer, type);
		}
		return Stream.of(Temporal.class, Date.class, Calendar.class).anyMatch((time) -> time.isAssignableFrom(type))
				? new Dates(deserializer) : deserializer;
	}

	private static boolean isTooLate(@Nullable Object time) {
		if (time instanceof Date date) {
			return date.getTime() > LAST_INSTANT.toEpochMilli();
		}
		if (time instanceof Calendar calendar) {
			return isTooLate(calendar.getTime());
		}
		return (time instanceof Instant instant) ? instant.isAfter(LAST_INSTANT) : time instanceof Temporal other
				&& other.isSupported(ChronoField.YEAR) && other.get(ChronoField.YEAR) > 9999;
	}

	/**
	 * Rejects a fraction for an integer, and a number that Jackson would turn into a
	 * negative byte or an infinity.
	 */
	private static final class Numbers extends DelegatingDeserializer {

		private final Class<?> type;

		private Numbers(ValueDeserializer<?> standard, Class<?> type) {
			super(standard);
			this.type = type;
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
			return new Numbers(standard, this.type);
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
			check(parser);
			return super.deserialize(!this.type.isArray() ? parser : new JsonParserDelegate(parser) {

				@Override
				public JsonToken nextToken() {
					JsonToken token = super.nextToken();
					check(this);
					return token;
				}

			}, context);
		}

		private void check(JsonParser parser) {
			if (parser.currentToken() != null && parser.currentToken().isNumeric() && !fits(parser)) {
				throw InvalidFormatException.from(parser, "Not a number of this type", null, this.type);
			}
		}

		private boolean fits(JsonParser number) {
			if (this.type == Float.class || this.type == Double.class) {
				return Double.isFinite((this.type == Float.class) ? number.getFloatValue() : number.getDoubleValue());
			}
			boolean whole = number.hasToken(JsonToken.VALUE_NUMBER_INT)
					|| number.getDecimalValue().stripTrailingZeros().scale() <= 0;
			return whole && ((this.type != Byte.class && this.type != byte[].class)
					|| number.getIntValue() <= Byte.MAX_VALUE);
		}

	}

	/** Rejects a number in the wrong unit, such as milliseconds for seconds. */
	private static final class Dates extends DelegatingDeserializer {

		private Dates(ValueDeserializer<?> standard) {
			super(standard);
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
			return new Dates(standard);
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
			Object time = super.deserialize(parser, context);
			if (isTooLate(time)
					&& (parser.currentToken().isNumeric() || NUMBER.matcher(parser.getString()).matches())) {
				throw InvalidFormatException.from(parser, "A number for a date after the year 9999", null,
						handledType());
			}
			return time;
		}

	}

}
