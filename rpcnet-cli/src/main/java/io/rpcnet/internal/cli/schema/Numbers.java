package io.rpcnet.internal.cli.schema;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.schema.Schema.Kind;

/**
 * Checks that a number keeps its value in the declared type. The service would truncate
 * or round it silently.
 */
final class Numbers {

	/** Jackson's limit. Arithmetic on much longer numbers would take minutes. */
	private static final int MAX_DIGITS = 1000;

	/** A double holds each integer with this many digits. */
	private static final int DOUBLE_DIGITS = 15;

	private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity", "INF", "-INF");

	private Numbers() {
	}

	/**
	 * Return whether a value is a number, which may be in a string.
	 */
	static boolean fits(Json value, Schema type) {
		return parse(value.text()) != null || (type.kind() == Kind.NUMBER && NOT_FINITE.contains(value.text()));
	}

	static @Nullable BigDecimal parse(String text) {
		try {
			BigDecimal number = (text.length() <= MAX_DIGITS) ? new BigDecimal(text.trim()) : null;
			return (number != null && Math.abs((long) number.scale()) < Integer.MAX_VALUE / 2) ? number : null;
		}
		catch (NumberFormatException ex) {
			return null;
		}
	}

	static void check(Json value, Schema type, String path) {
		BigDecimal number = parse(value.text());
		if (number == null) {
			return;
		}
		if (type.kind() == Kind.INTEGER) {
			checkInteger(number, value, type, path);
		}
		else if (type.format().equals("float") || type.format().equals("double")) {
			String nearest = nearest(number, type.format().equals("float"));
			if (nearest != null) {
				String fix = nearest.endsWith("Infinity") ? "a number closer to zero" : nearest + " instead";
				throw new InvalidValueException("%s is a %s, so the service would read %s as %s; write %s"
					.formatted(path, type.format(), Messages.quote(value), nearest, fix));
			}
		}
	}

	private static void checkInteger(BigDecimal number, Json value, Schema type, String path) {
		if (number.scale() > 0 && number.stripTrailingZeros().scale() > 0) {
			throw new InvalidValueException("%s must be an integer, not %s".formatted(path, Messages.quote(value)));
		}
		int bits = bits(type);
		long smallest = -1L << (bits - 1);
		if (bits > 0 && (number.compareTo(BigDecimal.valueOf(smallest)) < 0
				|| number.compareTo(BigDecimal.valueOf(~smallest)) > 0)) {
			throw new InvalidValueException("%s must be %s, from %d to %d, not %s".formatted(path, type.format(),
					smallest, ~smallest, Messages.quote(value)));
		}
		// Jackson reads 1.0 and 1e3 as a double first
		if (!isPlainInteger(value.text()) && number.precision() - number.scale() > DOUBLE_DIGITS
				&& !isExactDouble(number)) {
			throw new InvalidValueException("%s may lose digits as %s; write it without a decimal point or exponent"
				.formatted(path, Messages.quote(value)));
		}
	}

	private static boolean isExactDouble(BigDecimal number) {
		return Double.isFinite(number.doubleValue()) && new BigDecimal(number.doubleValue()).compareTo(number) == 0;
	}

	private static boolean isPlainInteger(String text) {
		return text.indexOf('.') < 0 && text.indexOf('e') < 0 && text.indexOf('E') < 0;
	}

	/**
	 * Return the width of an integer type, or 0 if it is unknown or unlimited.
	 */
	static int bits(Schema type) {
		return switch (type.format()) {
			case "int8" -> Byte.SIZE;
			case "int16" -> Short.SIZE;
			case "int32" -> Integer.SIZE;
			case "int64" -> Long.SIZE;
			default -> 0;
		};
	}

	/**
	 * Return the nearest float or double if it differs in a digit that was typed,
	 * otherwise null. So 0.1 counts as unchanged, although no double is exactly 0.1.
	 */
	private static @Nullable String nearest(BigDecimal number, boolean isFloat) {
		double binary = isFloat ? Float.parseFloat(number.toString()) : Double.parseDouble(number.toString());
		String text = isFloat ? Float.toString((float) binary) : Double.toString(binary);
		if (Double.isInfinite(binary)) {
			return text;
		}
		MathContext digits = new MathContext(number.stripTrailingZeros().precision(), RoundingMode.HALF_EVEN);
		boolean unchanged = new BigDecimal(text).compareTo(number) == 0
				|| new BigDecimal(binary).round(digits).compareTo(number) == 0;
		return unchanged ? null : text;
	}

	static boolean isRoundedIfUntyped(String literal) {
		BigDecimal number = isPlainInteger(literal) ? null : parse(literal);
		return number != null && nearest(number, false) != null;
	}

	/**
	 * Check an integer map key, and return the spelling that all equal keys share.
	 */
	static String checkKey(String key, Schema type, String path) {
		BigDecimal number = parse(key);
		if (number == null) {
			throw InvalidValueException.mismatch(Json.of(key), type, path);
		}
		checkInteger(number, Json.of(key), type, path);
		return Long.toString(number.longValue());
	}

}
