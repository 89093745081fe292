package io.rpcnet.internal.codec.jackson.time;

import java.time.LocalDate;
import java.time.LocalTime;

import com.fasterxml.jackson.annotation.JsonFormat;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ext.javatime.deser.LocalDateDeserializer;
import tools.jackson.databind.ext.javatime.deser.LocalTimeDeserializer;
import tools.jackson.databind.module.SimpleModule;

/**
 * Rejects a date with a time where a date or a time alone is expected. Jackson would drop
 * the other part. {@code @JsonFormat} on a property still takes precedence.
 */
public final class ExactTimes {

	private ExactTimes() {
	}

	/**
	 * Add the deserializers to a module.
	 */
	public static void addTo(SimpleModule module) {
		module.addDeserializer(LocalDate.class, new DateDeserializer());
		module.addDeserializer(LocalTime.class, new TimeDeserializer());
	}

	private static Object reject(DeserializationContext context, Class<?> type, String text) {
		return context.handleWeirdStringValue(type, text, "a date with a time");
	}

	private static final class DateDeserializer extends LocalDateDeserializer {

		private DateDeserializer() {
		}

		private DateDeserializer(LocalDateDeserializer base, JsonFormat.Shape shape) {
			super(base, shape);
		}

		// Called for each property, even without an annotation
		@Override
		protected LocalDateDeserializer withShape(JsonFormat.Shape shape) {
			return new DateDeserializer(this, shape);
		}

		@Override
		protected LocalDate _fromString(JsonParser parser, DeserializationContext context, String text) {
			return text.contains("T") ? (LocalDate) reject(context, LocalDate.class, text)
					: super._fromString(parser, context, text);
		}

	}

	private static final class TimeDeserializer extends LocalTimeDeserializer {

		@Override
		protected LocalTime _fromString(JsonParser parser, DeserializationContext context, String text) {
			return text.contains("T") ? (LocalTime) reject(context, LocalTime.class, text)
					: super._fromString(parser, context, text);
		}

	}

}
