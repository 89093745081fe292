package io.rpcnet.internal.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Calendar;
import java.util.Date;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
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
import tools.jackson.databind.util.ClassUtil;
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

	private static final Set<Class<?>> OTHER_SCALARS = Set.of(Float.class, Double.class, BigDecimal.class,
			Boolean.class, float[].class, double[].class, boolean[].class);

	private static final Instant LAST_INSTANT = Instant.parse("9999-12-31T23:59:59.999999999Z");

	private static final Pattern NUMBER = Pattern.compile("[0-9.]+");

	/** From a year, such as 2026, to a day, such as 20260131. */
	private static final Pattern BASIC_DATE = Pattern.compile("\\d{4,8}");

	private static final Pattern INVALID_TIME = Pattern
		.compile("(?!([01]?\\d|2[0-3])(:[0-5]?\\d){2}$)[-+]?\\d+(:[-+]?\\d+){2}");

	private StrictValues() {
	}

	/** Return a mapper that reads strictly, and is otherwise like the given one. */
	static ObjectMapper mapper(ObjectMapper lenient) {
		return lenient.rebuild()
			.disable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE,
					EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
			.enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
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

	@Override
	public KeyDeserializer modifyKeyDeserializer(DeserializationConfig config, JavaType type, KeyDeserializer keys) {
		return !isChecked(type.getRawClass()) ? keys : new KeyDeserializer() {

			@Override
			public @Nullable Object deserializeKey(String key, DeserializationContext context) {
				Object value = keys.deserializeKey(key, context);
				return isMisread(key.trim(), value) ? context.handleWeirdKey(type.getRawClass(), key, "") : value;
			}

		};
	}

	private static ValueDeserializer<?> modify(Class<?> type, ValueDeserializer<?> deserializer) {
		return isChecked(type) ? new Checked(deserializer, type) : deserializer;
	}

	private static boolean isChecked(Class<?> type) {
		return INTEGERS.contains(type) || OTHER_SCALARS.contains(type)
				|| Stream.of(Temporal.class, Date.class, Calendar.class, TimeZone.class)
					.anyMatch((time) -> time.isAssignableFrom(type));
	}

	/** Return whether Jackson has read a string as a value that it does not denote. */
	private static boolean isMisread(String text, @Nullable Object value) {
		if (value instanceof TimeZone zone) {
			return zone.getID().equals("GMT") && !Set.of("GMT", "Z", "+00:00").contains(text);
		}
		if (value instanceof Byte number) {
			return number < 0 && !text.startsWith("-");
		}
		if (value instanceof Float || value instanceof Double) {
			return Double.isInfinite(((Number) value).doubleValue()) && !text.contains("I");
		}
		// java.sql.Time carries 25:00:00 over to the next day
		return (value instanceof Date && INVALID_TIME.matcher(text).matches())
				|| (isTooLate(value) && NUMBER.matcher(text).matches())
				|| (BASIC_DATE.matcher(text).matches() && isSinceEpoch(Long.parseLong(text), value));
	}

	// False if a pattern of @JsonFormat has read the digits as a date
	private static boolean isSinceEpoch(long count, @Nullable Object time) {
		if (time instanceof Temporal instant && instant.isSupported(ChronoField.INSTANT_SECONDS)) {
			return instant.getLong(ChronoField.INSTANT_SECONDS) == count;
		}
		return (time instanceof Calendar calendar) ? calendar.getTimeInMillis() == count
				: time instanceof Date date && date.getTime() == count;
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

	/** Checks a number, a boolean or a time, or the elements of a primitive array. */
	private static final class Checked extends DelegatingDeserializer {

		private final Class<?> type;

		private Checked(ValueDeserializer<?> standard, Class<?> type) {
			super(standard);
			this.type = type;
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
			return new Checked(standard, this.type);
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
			if (this.type.isArray()) {
				// "null" is valid Base64
				require(this.type == byte[].class || fits(parser), parser);
				return super.deserialize(new JsonParserDelegate(parser) {

					@Override
					public JsonToken nextToken() {
						JsonToken token = super.nextToken();
						require(fits(this), this);
						return token;
					}

				}, context);
			}
			require(fits(parser), parser);
			Object value = super.deserialize(parser, context);
			// A number that is too late has the wrong unit, such as milliseconds
			require(parser.hasToken(JsonToken.VALUE_STRING) ? !isMisread(parser.getString().trim(), value)
					: !(isTooLate(value) && parser.currentToken().isNumeric()), parser);
			return value;
		}

		private void require(boolean exact, JsonParser parser) {
			if (!exact) {
				throw InvalidFormatException.from(parser, "Not a value of this type", null, this.type);
			}
		}

		private boolean fits(JsonParser input) {
			if (input.currentToken() == null || !input.currentToken().isNumeric()) {
				return !input.hasToken(JsonToken.VALUE_STRING) || !input.getString().trim().equals("null");
			}
			Class<?> scalar = this.type.isArray() ? ClassUtil.wrapperType(this.type.componentType()) : this.type;
			if (scalar == Float.class || scalar == Double.class) {
				return Double.isFinite((scalar == Float.class) ? input.getFloatValue() : input.getDoubleValue());
			}
			if (scalar == Boolean.class) {
				return input.getIntValue() == 0 || input.getIntValue() == 1;
			}
			boolean fraction = INTEGERS.contains(scalar) && input.hasToken(JsonToken.VALUE_NUMBER_FLOAT)
					&& input.getDecimalValue().stripTrailingZeros().scale() > 0;
			return !fraction && (scalar != Byte.class || input.getIntValue() <= Byte.MAX_VALUE);
		}

	}

}
