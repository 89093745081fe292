package io.rpcnet.internal.cli.schema;

import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Month;
import java.time.Year;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;

import org.jspecify.annotations.Nullable;

/**
 * Checks times that have a custom pattern. The service parses them leniently, and reads
 * February 31 as another day.
 */
final class TimePattern {

	private static final int MAX_PATTERN_LENGTH = 100;

	private TimePattern() {
	}

	/**
	 * Return whether a string matches the pattern, but names a date or time that does not
	 * exist. Other strings are left to the service, whose locale may differ.
	 */
	static boolean isImpossible(String text, String pattern) {
		TemporalAccessor fields = parse(text, pattern);
		if (fields == null) {
			return false;
		}
		// 24:00 is the end of the day
		return isOutside(fields, ChronoField.HOUR_OF_DAY, 0, 24) || isOutside(fields, ChronoField.MINUTE_OF_HOUR, 0, 59)
				|| isOutside(fields, ChronoField.SECOND_OF_MINUTE, 0, 59)
				|| isOutside(fields, ChronoField.MONTH_OF_YEAR, 1, 12)
				|| isOutside(fields, ChronoField.DAY_OF_MONTH, 1, daysInMonth(fields));
	}

	private static @Nullable TemporalAccessor parse(String text, String pattern) {
		if (pattern.length() > MAX_PATTERN_LENGTH) {
			return null;
		}
		try {
			ParsePosition position = new ParsePosition(0);
			// The service also reads 31.2.2026 with the pattern dd.MM.yyyy
			DateTimeFormatterBuilder format = new DateTimeFormatterBuilder().parseLenient().appendPattern(pattern);
			TemporalAccessor fields = format.toFormatter(Locale.ROOT).parseUnresolved(text, position);
			return (position.getIndex() == text.length()) ? fields : null;
		}
		catch (IllegalArgumentException | DateTimeException | ArithmeticException ex) {
			// Only SimpleDateFormat supports the pattern
			return null;
		}
	}

	private static boolean isOutside(TemporalAccessor fields, ChronoField field, int min, int max) {
		return fields.isSupported(field) && (fields.getLong(field) < min || fields.getLong(field) > max);
	}

	private static int daysInMonth(TemporalAccessor fields) {
		ChronoField year = fields.isSupported(ChronoField.YEAR) ? ChronoField.YEAR : ChronoField.YEAR_OF_ERA;
		Month month = fields.isSupported(ChronoField.MONTH_OF_YEAR) ? Month.of(fields.get(ChronoField.MONTH_OF_YEAR))
				: Month.JANUARY;
		return month.length(!fields.isSupported(year) || Year.isLeap(fields.getLong(year)));
	}

}
