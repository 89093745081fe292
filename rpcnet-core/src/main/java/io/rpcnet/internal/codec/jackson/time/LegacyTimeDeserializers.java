package io.rpcnet.internal.codec.jackson.time;

import java.util.Date;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.jdk.DateBasedDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

import io.rpcnet.internal.codec.jackson.support.Libraries;

/**
 * Reads what {@link LegacyTimeSerializers} writes. Jackson's own deserializers parse the
 * text, and read all other forms.
 */
public final class LegacyTimeDeserializers extends ValueDeserializerModifier {

	private static final long serialVersionUID = 1L;

	@Override
	public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier description,
			ValueDeserializer<?> deserializer) {
		LegacyTime time = find(description.getBeanClass(), deserializer);
		boolean standard = deserializer instanceof DateBasedDeserializer || time == LegacyTime.XML_CALENDAR;
		return (time != null && standard) ? new Value(time, deserializer, false) : deserializer;
	}

	@Override
	public KeyDeserializer modifyKeyDeserializer(DeserializationConfig config, JavaType type,
			KeyDeserializer deserializer) {
		LegacyTime time = find(type.getRawClass(), deserializer);
		return (time != null) ? key(time, deserializer) : deserializer;
	}

	private static KeyDeserializer key(LegacyTime time, KeyDeserializer standard) {
		return new KeyDeserializer() {

			@Override
			public Object deserializeKey(String key, DeserializationContext context) {
				TimeText text = TimeText.parse(key);
				return (text != null) ? time.read(context.parseDate(key).getTime(), text)
						: standard.deserializeKey(key, context);
			}

		};
	}

	// Subclasses and deserializers of the application stay as they are
	private static @Nullable LegacyTime find(Class<?> type, Object deserializer) {
		return (Libraries.contain(type) && Libraries.contain(deserializer.getClass())) ? LegacyTime.of(type) : null;
	}

	private static final class Value extends DelegatingDeserializer {

		private static final TimeText DAY = new TimeText(0, 0, false);

		private final LegacyTime time;

		private final boolean localDay;

		private Value(LegacyTime time, ValueDeserializer<?> standard, boolean localDay) {
			super(standard);
			this.time = time;
			this.localDay = localDay;
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
			return new Value(this.time, standard, this.localDay);
		}

		@Override
		public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
			JsonFormat.Value format = findFormatOverrides(context, property, handledType());
			ValueDeserializer<?> formatted = this._delegatee.createContextual(context, property);
			boolean day = LegacyTimeSerializers.isLocalDay(this.time, format);
			return (day || LegacyTimeSerializers.isDefault(format)) ? new Value(this.time, formatted, day) : formatted;
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
			TimeText text = !parser.hasToken(JsonToken.VALUE_STRING) ? null
					: this.localDay ? DAY : TimeText.parse(parser.getString());
			Object value = super.deserialize(parser, context);
			if (text == null || value == null) {
				return value;
			}
			Date instant = (value instanceof Date date) ? date : context.parseDate(parser.getString().trim());
			return this.time.read(instant.getTime(), text);
		}

	}

}
