package io.rpcnet.internal.codec.jackson.time;

import java.util.Date;
import java.util.TimeZone;
import java.util.regex.Pattern;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonToken;
import tools.jackson.core.type.WritableTypeId;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JacksonModule.SetupContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.ser.Serializers;
import tools.jackson.databind.ser.std.StdSerializer;

import io.rpcnet.internal.codec.jackson.support.WrappingSerializer;

/**
 * Writes each {@link LegacyTime} as a value or as the key of a map. {@code @JsonFormat}
 * on a property takes precedence.
 */
public final class LegacyTimeSerializers extends Serializers.Base {

	// No letter of SimpleDateFormat for a time or a zone
	private static final Pattern DAY_PATTERN = Pattern.compile("(?:'[^']*'|[^'aHkKhmsSzZX])+");

	private final boolean keys;

	private LegacyTimeSerializers(boolean keys) {
		this.keys = keys;
	}

	public static void addTo(SetupContext context) {
		context.addSerializers(new LegacyTimeSerializers(false));
		context.addKeySerializers(new LegacyTimeSerializers(true));
	}

	/**
	 * Return whether a format leaves the text of a time as it is.
	 */
	static boolean isDefault(JsonFormat.Value format) {
		return !format.hasPattern() && !format.hasTimeZone() && !format.getShape().isNumeric();
	}

	/**
	 * Return whether a format writes only the day of a {@code java.sql.Date}, and names
	 * no time zone. Jackson would take the day in UTC.
	 */
	static boolean isLocalDay(LegacyTime time, JsonFormat.Value format) {
		return time == LegacyTime.SQL_DATE && !format.hasTimeZone() && !format.getShape().isNumeric()
				&& DAY_PATTERN.matcher(format.getPattern()).matches();
	}

	@Override
	public @Nullable ValueSerializer<?> findSerializer(SerializationConfig config, JavaType type,
			BeanDescription.Supplier description, JsonFormat.@Nullable Value format) {
		LegacyTime time = LegacyTime.of(type.getRawClass());
		if (time == null || config.isEnabled(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)) {
			return null;
		}
		if (!this.keys) {
			return new Value(time, time.standardSerializer());
		}
		// Jackson writes such a key with toString(), which loses nothing
		return (time != LegacyTime.XML_CALENDAR) ? key(time) : null;
	}

	private static ValueSerializer<Object> key(LegacyTime time) {
		return new StdSerializer<>(Object.class) {

			@Override
			public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
				generator.writeName(time.write(value));
			}

		};
	}

	private static final class Value extends WrappingSerializer {

		private final LegacyTime time;

		private Value(LegacyTime time, ValueSerializer<?> standard) {
			super(standard);
			this.time = time;
		}

		@Override
		protected ValueSerializer<Object> newDelegatingInstance(ValueSerializer<?> standard) {
			return new Value(this.time, standard);
		}

		@Override
		public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
			JsonFormat.Value format = findFormatOverrides(context, property, handledType());
			if (isDefault(format)) {
				return this;
			}
			ValueSerializer<?> formatted = this._delegatee.createContextual(context, property);
			return isLocalDay(this.time, format) ? new LocalDay(formatted) : formatted;
		}

		@Override
		public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
			generator.writeString(this.time.write(value));
		}

		@Override
		public void serializeWithType(Object value, JsonGenerator generator, SerializationContext context,
				TypeSerializer typeName) {
			WritableTypeId id = typeName.writeTypePrefix(generator, context,
					typeName.typeId(value, JsonToken.VALUE_STRING));
			serialize(value, generator, context);
			typeName.writeTypeSuffix(generator, context, id);
		}

	}

	private static final class LocalDay extends WrappingSerializer {

		private LocalDay(ValueSerializer<?> formatted) {
			super(formatted);
		}

		@Override
		protected ValueSerializer<Object> newDelegatingInstance(ValueSerializer<?> formatted) {
			return new LocalDay(formatted);
		}

		@Override
		public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
			Date day = (Date) ((Date) value).clone();
			day.setTime(day.getTime() + TimeZone.getDefault().getOffset(day.getTime()));
			super.serialize(day, generator, context);
		}

	}

}
