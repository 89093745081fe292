package io.rpcnet.internal.cli.schema;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.Period;
import java.util.Set;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;

/**
 * Checks the types that are strings in JSON: text, bytes, times and identifiers. The
 * service rejects a malformed time itself, but silently drops what its type cannot hold.
 */
final class Strings {

	private static final Set<String> WITH_FRACTION = Set.of("date-time", "date-time-local", "date-time-zoned", "time",
			"time-local", "duration");

	private static final int DATE_LENGTH = "2026-01-31".length();

	private Strings() {
	}

	static boolean fits(Json value, Schema type) {
		if (type.format().equals("char")) {
			return value instanceof Json.Text && value.text().length() == 1;
		}
		if (type.isBytes()) {
			return value instanceof Json.Text || (!type.isBinary() && isArrayOfBytes(value));
		}
		if (value instanceof Json.Items) {
			// Jackson also reads times such as [2026, 1, 31]
			return !type.isFreeText() && !value.items().isEmpty();
		}
		if (value instanceof Json.Text && isMalformedAmount(value.text().trim(), type.format())) {
			return false;
		}
		// The service reads a blank time or identifier as null
		return !(value instanceof Json.Fields) && (type.isFreeText() || !value.text().isBlank());
	}

	/**
	 * The CLI's own options take durations such as {@code 5s}, but services do not.
	 */
	private static boolean isMalformedAmount(String text, String format) {
		return (format.equals("duration") && !canParse(text, Duration::parse))
				|| (format.equals("period") && !canParse(text, Period::parse));
	}

	private static boolean canParse(String text, Consumer<String> parser) {
		try {
			parser.accept(text);
			return true;
		}
		catch (DateTimeException | ArithmeticException ex) {
			return false;
		}
	}

	private static boolean isArrayOfBytes(Json value) {
		return value instanceof Json.Items && value.items()
			.stream()
			.allMatch((item) -> item.toString().equals(Long.toString(item.number())) && item.number() >= Byte.MIN_VALUE
					&& item.number() < 1 << Byte.SIZE);
	}

	static void check(Json value, Schema type, String path) {
		String text = value.text().trim();
		String pattern = type.keyword("x-time-pattern").text();
		if (!pattern.isEmpty() && TimePattern.isImpossible(text, pattern)) {
			throw new InvalidValueException("%s must be an existing date or time in the format %s, not %s"
				.formatted(path, pattern, Messages.quote(value)));
		}
		if (!WITH_FRACTION.contains(type.format())) {
			return;
		}
		String precision = type.keyword("x-precision").text();
		int digits = precision.equals("seconds") ? 0 : precision.equals("milliseconds") ? 3 : 9;
		if (fractionDigits(text) > digits) {
			throw new InvalidValueException("%s has a precision of %s, so the service would drop digits of %s"
				.formatted(path, (digits == 9) ? "nanoseconds" : precision, Messages.quote(value)));
		}
		if (type.format().equals("date-time-local") && text.endsWith("Z")) {
			throw new InvalidValueException("%s has no time zone, so the service would drop the Z of %s; remove it"
				.formatted(path, Messages.quote(value)));
		}
		if (!precision.isEmpty() && hasImpossibleDate(text)) {
			throw InvalidValueException.mismatch(value, type, path);
		}
	}

	/**
	 * Return the unit in which the service reads a number as a point in time, or null for
	 * other values and types.
	 */
	static @Nullable String epochUnit(Json value, Schema type) {
		if (type.format().equals("date")) {
			// The service rejects digits in a string
			return (value instanceof Json.Literal && JsonReader.isNumber(value.text())) ? "days" : null;
		}
		boolean instant = isDay(type) || type.format().equals("date-time") || type.format().equals("date-time-zoned");
		if (!instant || Numbers.parse(value.text()) == null) {
			return null;
		}
		// A Timestamp has nanoseconds, but is read like its superclass, Date
		boolean date = type.keyword("x-precision").text().equals("milliseconds")
				|| type.title().startsWith("java.sql.");
		return date ? "milliseconds" : "seconds";
	}

	static boolean isDay(Schema type) {
		return type.format().equals("date")
				|| (type.title().equals("java.sql.Date") && type.keyword("x-time-pattern").isNull());
	}

	/**
	 * Count the digits after the decimal point, without trailing zeros.
	 */
	private static int fractionDigits(String text) {
		int point = text.indexOf('.');
		int digits = 0;
		for (int i = point + 1; point >= 0 && i < text.length() && Character.isDigit(text.charAt(i)); i++) {
			digits = (text.charAt(i) != '0') ? i - point : digits;
		}
		return digits;
	}

	/**
	 * For a {@code Date} or {@code Calendar}, the service reads February 30 as March 2.
	 */
	private static boolean hasImpossibleDate(String text) {
		boolean startsWithDate = text.length() >= DATE_LENGTH && text.indexOf('-') == "2026".length();
		return startsWithDate && !canParse(text.substring(0, DATE_LENGTH), LocalDate::parse);
	}

}
