package io.rpcnet.internal.codec.jackson;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URL;
import java.text.Format;
import java.text.ParsePosition;
import java.text.SimpleDateFormat;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonReadContext;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.ArrayType;
import tools.jackson.databind.type.LogicalType;
import tools.jackson.databind.type.ReferenceType;
import tools.jackson.databind.util.ClassUtil;
import tools.jackson.databind.util.StdDateFormat;

import io.rpcnet.internal.codec.jackson.support.Libraries;

/**
 * Rejects the input that Jackson would turn into another value. Typed clients cannot send
 * most of it, and rely on the default constants of enums.
 */
public final class StrictValues extends ValueDeserializerModifier {

	private static final long serialVersionUID = 1L;

	private static final Set<Class<?>> INTEGERS = Set.of(Byte.class, Short.class, Integer.class, Long.class,
			BigInteger.class, AtomicInteger.class, AtomicLong.class);

	private static final Set<Class<?>> OPTIONALS = Set.of(OptionalInt.class, OptionalLong.class, OptionalDouble.class);

	private static final List<Class<?>> CHECKED = List.of(Number.class, Boolean.class, TemporalAccessor.class,
			TemporalAmount.class, Date.class, Calendar.class, TimeZone.class, ZoneId.class, UUID.class, Locale.class,
			Currency.class, URL.class);

	private static final BigDecimal MAX_SECONDS = BigDecimal.valueOf(Long.MAX_VALUE);

	private static final Instant LAST_INSTANT = Instant.parse("9999-12-31T23:59:59.999999999Z");

	private static final Pattern NUMBER = Pattern.compile("[0-9.]+");

	private static final Pattern TOO_MANY_SECONDS = Pattern.compile("-?\\d{19,}+\\.\\d*+");

	/** From a year, such as 2026, to a day, such as 20260131. */
	private static final Pattern BASIC_DATE = Pattern.compile("\\d{4,8}");

	private static final Pattern LOCALE = Pattern.compile("(\\p{Alpha}{2,8}([-_]\\p{Alnum}{1,8})*+)?");

	private static final Pattern INVALID_TIME = Pattern
		.compile("(?!([01]?\\d|2[0-3])(:[0-5]?\\d){2}$)[-+]?\\d+(:[-+]?\\d+){2}");

	private StrictValues() {
	}

	/** Return a mapper that reads strictly, and is otherwise like the given one. */
	public static ObjectMapper mapper(ObjectMapper lenient) {
		SimpleModule strict = new SimpleModule("RpcNet strict values").setDeserializerModifier(new StrictValues());
		// Modifiers run in reverse order, and the others must
		// see Jackson's own deserializers
		return lenient.rebuild()
			.removeAllModules()
			.addModule(strict)
			.addModules(lenient.registeredModules())
			.disable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE,
					EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
			.enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
			// Otherwise, 30 February would become 2 March
			.defaultDateFormat(new StdDateFormat().withLenient(false))
			.build();
	}

	private static ValueDeserializer<?> checked(ValueDeserializer<?> standard, Class<?> type) {
		return new Checked(standard, type, JsonFormat.Value.empty());
	}

	@Override
	public ValueDeserializer<?> modifyReferenceDeserializer(DeserializationConfig config, ReferenceType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		return OPTIONALS.contains(type.getRawClass())
				? checked(deserializer, ClassUtils.resolvePrimitiveIfNecessary(type.getContentType().getRawClass()))
				: deserializer;
	}

	@Override
	public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier description,
			ValueDeserializer<?> deserializer) {
		Class<?> type = ClassUtils.resolvePrimitiveIfNecessary(description.getBeanClass());
		return isChecked(type) ? checked(deserializer, type) : RepeatedAliases.addTo(deserializer, config);
	}

	@Override
	public ValueDeserializer<?> modifyArrayDeserializer(DeserializationConfig config, ArrayType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		return (type.getContentType().isPrimitive() && !type.hasRawClass(char[].class))
				? checked(deserializer, type.getRawClass()) : deserializer;
	}

	@Override
	public KeyDeserializer modifyKeyDeserializer(DeserializationConfig config, JavaType type, KeyDeserializer keys) {
		return !isChecked(type.getRawClass()) ? keys : new KeyDeserializer() {

			@Override
			public @Nullable Object deserializeKey(String key, DeserializationContext context) {
				Object value = keys.deserializeKey(key, context);
				return (isMisread(key.trim(), value) || isRepeated(value, context.getParser()))
						? context.handleWeirdKey(type.getRawClass(), key, "") : value;
			}

		};
	}

	// Keys such as "1" and "01" are the same. The parser tracks names only in content
	// that is not buffered. The text of a Date lacks its milliseconds
	private static boolean isRepeated(@Nullable Object key, JsonParser parser) {
		return parser.hasToken(JsonToken.PROPERTY_NAME) && parser.streamReadContext() instanceof JsonReadContext map
				&& map.getDupDetector() != null
				&& map.getDupDetector().isDup(key + " at " + ((key instanceof Date date) ? date.getTime() : 0));
	}

	private static boolean isChecked(Class<?> type) {
		return Libraries.contain(type) && CHECKED.stream().anyMatch((base) -> base.isAssignableFrom(type));
	}

	/** Return whether Jackson has read a string as a value that it does not denote. */
	private static boolean isMisread(String text, @Nullable Object value) {
		if (value instanceof TimeZone zone) {
			return zone.getID().equals("GMT") && !Set.of("GMT", "Z", "+00:00").contains(text);
		}
		if (value instanceof Float || value instanceof Double) {
			return Double.isInfinite(((Number) value).doubleValue()) && !text.contains("I");
		}
		if (value instanceof OptionalDouble number) {
			return number.isEmpty() || isMisread(text, number.getAsDouble());
		}
		if (value instanceof Locale locale) {
			return !LOCALE.matcher(text).matches() || locale.toLanguageTag().length() < text.length();
		}
		if ((value == null && text.isEmpty()) || (value instanceof UUID && text.length() != 36)
				|| (value instanceof LocalDateTime && text.endsWith("Z"))) {
			return true;
		}
		// java.sql.Time carries 25:00:00 over to the next day
		return (value instanceof Date && INVALID_TIME.matcher(text).matches())
				|| (isTooLate(value) && NUMBER.matcher(text).matches())
				|| (value instanceof Temporal && TOO_MANY_SECONDS.matcher(text).matches())
				|| (BASIC_DATE.matcher(text).matches() && isSinceEpoch(Long.parseLong(text), value));
	}

	// False if a custom deserializer has read the digits as a date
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

	/** Checks a scalar, or the elements of a primitive array. */
	private static final class Checked extends DelegatingDeserializer {

		private final Class<?> type;

		private final JsonFormat.Value format;

		private Checked(ValueDeserializer<?> standard, Class<?> type, JsonFormat.Value format) {
			super(standard);
			this.type = type;
			this.format = format;
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
			return new Checked(standard, this.type, this.format);
		}

		@Override
		public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
			return new Checked(this._delegatee.createContextual(context, property), this.type,
					findFormatOverrides(context, property, this.type));
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
			// "null" is valid Base64
			require(this.type == byte[].class || fits(parser), parser);
			boolean plain = !this.type.isArray() && !parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT);
			Object value = super.deserialize(plain ? parser : exact(parser), context);
			if (!parser.hasToken(JsonToken.VALUE_STRING)) {
				// A number that is too late has the wrong unit, such as milliseconds
				require(!(isTooLate(value) && parser.currentToken().isNumeric()), parser);
			}
			else if (!this.type.isArray()) {
				String text = parser.getString().trim();
				boolean formatted = this.format.hasPattern() && logicalType() == LogicalType.DateTime
						&& (value instanceof TemporalAccessor || value instanceof Date || value instanceof Calendar);
				require(formatted
						? this.format.isLenient() || fitsPattern(text, value instanceof TemporalAccessor, context)
						: !isMisread(text, value), parser);
			}
			return value;
		}

		private JsonParser exact(JsonParser parser) {
			return new JsonParserDelegate(parser) {

				@Override
				public JsonToken nextToken() {
					JsonToken token = super.nextToken();
					require(token != JsonToken.VALUE_NULL && fits(this), this);
					return token;
				}

				// Buffered content would be converted through a double
				@Override
				public long getValueAsLong() {
					return hasToken(JsonToken.VALUE_NUMBER_FLOAT) ? getDecimalValue().longValueExact()
							: super.getValueAsLong();
				}

			};
		}

		// Jackson's strict mode ignores trailing text, and rejects 'yyyy' without an era
		private boolean fitsPattern(String text, boolean modern, DeserializationContext context) {
			String pattern = this.format.getPattern();
			Locale locale = this.format.hasLocale() ? this.format.getLocale() : context.getLocale();
			Format strict;
			if (modern) {
				DateTimeFormatterBuilder builder = new DateTimeFormatterBuilder().parseCaseInsensitive()
					.appendPattern(pattern);
				strict = (pattern.contains("y") ? builder.parseDefaulting(ChronoField.ERA, 1) : builder)
					.toFormatter(locale)
					.withResolverStyle(ResolverStyle.STRICT)
					.toFormat();
			}
			else {
				SimpleDateFormat legacy = new SimpleDateFormat(pattern, locale);
				legacy.setTimeZone(this.format.hasTimeZone() ? this.format.getTimeZone() : context.getTimeZone());
				legacy.setLenient(false);
				strict = legacy;
			}
			ParsePosition end = new ParsePosition(0);
			return strict.parseObject(text, end) != null && end.getIndex() == text.length();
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
			if (scalar == Float.class || scalar == Double.class
					|| (scalar == Number.class && input.hasToken(JsonToken.VALUE_NUMBER_FLOAT))) {
				return Double.isFinite((scalar == Float.class) ? input.getFloatValue() : input.getDoubleValue());
			}
			if (scalar == Boolean.class) {
				return input.getIntValue() == 0 || input.getIntValue() == 1;
			}
			if (logicalType() == LogicalType.DateTime) {
				return input.getDecimalValue().abs().compareTo(MAX_SECONDS) <= 0;
			}
			boolean fraction = INTEGERS.contains(scalar) && input.hasToken(JsonToken.VALUE_NUMBER_FLOAT)
					&& input.getDecimalValue().stripTrailingZeros().scale() > 0;
			return !fraction && (scalar != Byte.class || input.getIntValue() <= Byte.MAX_VALUE);
		}

	}

}
