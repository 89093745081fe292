package io.rpcnet.internal.schema;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.net.URL;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * Describes numbers, booleans and strings. A type of the JDK has its name as the title,
 * and a format if its values are restricted.
 *
 * @see "OpenAPI Format Registry"
 */
final class ScalarSchemas {

	private static final Map<Class<?>, String> INTEGERS = Map.of(Byte.class, "int8", Short.class, "int16",
			Integer.class, "int32", AtomicInteger.class, "int32", Year.class, "int32", Long.class, "int64",
			AtomicLong.class, "int64");

	private static final Map<Class<?>, String> NUMBERS = Map.of(Float.class, "float", Double.class, "double",
			BigDecimal.class, "decimal");

	private static final String INSTANT = "2026-01-31T09:30:00Z";

	private static final String WITH_OFFSET = "2026-01-31T09:30:00+01:00";

	private static final String MILLISECONDS = "milliseconds";

	/** By the name of the class, because {@code java.sql} may be missing. */
	private static final Map<String, Format> STRINGS = Map.ofEntries(format(Instant.class, "date-time", INSTANT),
			format(OffsetDateTime.class, "date-time", WITH_OFFSET),
			format(ZonedDateTime.class, "date-time-zoned", WITH_OFFSET + "[Europe/Berlin]"),
			format(LocalDateTime.class, "date-time-local", "2026-01-31T09:30:00"),
			format(LocalDate.class, "date", "2026-01-31"), format(LocalTime.class, "time-local", "09:30:00"),
			format(OffsetTime.class, "time", "09:30:00+01:00"), format(Duration.class, "duration", "PT5M"),
			format(Period.class, "period", "P1D"), format(YearMonth.class, "year-month", "2026-01"),
			format(MonthDay.class, "month-day", "--01-31"), format(ZoneId.class, "zone-id", "Europe/Berlin"),
			format(ZoneOffset.class, "zone-offset", "+01:00"), format("java.sql.Timestamp", "date-time", INSTANT),
			Map.entry(Date.class.getName(), new Format("date-time", INSTANT, MILLISECONDS)),
			Map.entry(Calendar.class.getName(), new Format("date-time", WITH_OFFSET, MILLISECONDS)),
			Map.entry(GregorianCalendar.class.getName(), new Format("date-time", WITH_OFFSET, MILLISECONDS)),
			Map.entry("java.sql.Time", new Format("time-local", "09:30:00", "seconds")),
			// A day that is written with a time, and read with or without one
			format("java.sql.Date", "", "2026-01-31"),
			format(UUID.class, "uuid", "123e4567-e89b-12d3-a456-426614174000"), format(Character.class, "char", "a"),
			format(URI.class, "uri", "https://example.org/"), format(URL.class, "", "https://example.org/"),
			format(Currency.class, "", "EUR"), format(Locale.class, "", "en_US"),
			format(TimeZone.class, "", "Europe/Berlin"));

	private ScalarSchemas() {
	}

	private static Map.Entry<String, Format> format(Class<?> type, String name, String example) {
		return format(type.getName(), name, example);
	}

	private static Map.Entry<String, Format> format(String type, String name, String example) {
		return Map.entry(type, new Format(name, example, ""));
	}

	/**
	 * Describe a number or a boolean.
	 * @param type the type in JSON Schema
	 */
	static void describe(String type, Class<?> raw, ObjectNode schema) {
		schema.put("type", type);
		addTitle(raw, schema);
		String format = (type.equals("integer") ? INTEGERS : NUMBERS).get(ClassUtils.resolvePrimitiveIfNecessary(raw));
		if (format != null) {
			schema.put("format", format);
		}
	}

	static void describeString(Class<?> raw, UseSite site, ObjectNode schema) {
		schema.put("type", "string");
		if (ByteBuf.class.isAssignableFrom(raw)) {
			schema.put("title", "ByteBuf").put("contentEncoding", "base64");
		}
		addTitle(raw, schema);
		// A custom serializer may write any format
		if (site.member() != null && hasCustomSerializer(site.member().getAnnotation(JsonSerialize.class))) {
			return;
		}
		Format format = STRINGS.get(ClassUtils.resolvePrimitiveIfNecessary(raw).getName());
		String pattern = site.format().getPattern();
		if (format != null && !pattern.isEmpty() && !(raw == LocalDate.class && pattern.matches("(yyyy|uuuu)-MM-dd"))) {
			describePattern(pattern, schema);
			if (site.format().hasTimeZone()) {
				schema.put(Keywords.TIME_ZONE, site.format().timeZoneAsString());
			}
		}
		else if (format != null) {
			format.addTo(schema);
		}
	}

	private static boolean hasCustomSerializer(@Nullable JsonSerialize annotation) {
		return annotation != null && annotation.using() != ValueSerializer.None.class
				&& annotation.using() != ToStringSerializer.class;
	}

	private static void describePattern(String pattern, ObjectNode schema) {
		schema.put(Keywords.TIME_PATTERN, pattern);
		try {
			String example = DateTimeFormatter.ofPattern(pattern).format(ZonedDateTime.parse(INSTANT));
			schema.putArray("examples").add(example);
		}
		catch (IllegalArgumentException | DateTimeException ex) {
			// Only SimpleDateFormat supports the pattern, so there is no example
		}
	}

	/**
	 * Describe the keys of a map, unless they can be any string.
	 */
	static void describeKey(Class<?> raw, ObjectNode schema) {
		if (isSpecial(raw)) {
			describeString(raw, UseSite.UNSPECIFIED, schema);
			String width = INTEGERS.get(raw);
			if (width != null) {
				schema.put("format", width);
			}
			if (width != null || raw == BigInteger.class) {
				schema.put("pattern", "^-?[0-9]+$");
			}
		}
	}

	private static void addTitle(Class<?> raw, ObjectNode schema) {
		if (isSpecial(raw)) {
			// Distinguishes java.sql.Date from java.util.Date
			schema.put("title", raw.getPackageName().equals("java.sql") ? raw.getName() : raw.getSimpleName());
		}
	}

	// Classes of the application can be renamed without changing their values
	private static boolean isSpecial(Class<?> raw) {
		return raw.getPackageName().matches("javax?\\..*") && !raw.isAssignableFrom(String.class)
				&& !CharSequence.class.isAssignableFrom(raw) && !raw.isEnum();
	}

	private record Format(String name, String example, String precision) {

		void addTo(ObjectNode schema) {
			if (!this.name.isEmpty()) {
				schema.put("format", this.name);
			}
			if (!this.precision.isEmpty()) {
				schema.put(Keywords.PRECISION, this.precision);
			}
			schema.putArray("examples").add(this.example);
		}

	}

}
