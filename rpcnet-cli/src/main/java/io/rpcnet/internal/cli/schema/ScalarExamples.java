package io.rpcnet.internal.cli.schema;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.schema.Schema.Kind;

/**
 * Creates examples of strings, numbers and booleans that satisfy the usual validation
 * constraints.
 */
final class ScalarExamples {

	private static final int MAX_LENGTH = 200;

	private ScalarExamples() {
	}

	/**
	 * Return an example.
	 * @param index selects one of several different values, if the type allows
	 */
	static Json of(Schema type, int index) {
		List<Json> constants = type.constants();
		if (!constants.isEmpty()) {
			return constants.get(index % constants.size());
		}
		return switch (type.kind()) {
			case BOOLEAN -> Json.of(!has(type, "AssertFalse"));
			case INTEGER, NUMBER -> Json.literal(number(type, index).toPlainString());
			default -> Json.of(string(type, index));
		};
	}

	static String key(Schema type, int index) {
		if (type.kind() == Kind.ANY) {
			return (index == 0) ? "key" : "key" + index;
		}
		if (!type.constants().isEmpty() || !type.keyword("examples").isNull()) {
			return of(type, index).text();
		}
		return type.title().equals("Boolean") ? Boolean.toString(index == 0) : Integer.toString(index + 1);
	}

	private static boolean has(Schema type, String constraint) {
		return type.keyword("x-constraints").items().contains(Json.of(constraint));
	}

	private static BigDecimal number(Schema type, int index) {
		BigDecimal minimum = bound(type, "minimum");
		BigDecimal maximum = bound(type, "maximum");
		BigDecimal above = bound(type, "exclusiveMinimum");
		BigDecimal below = bound(type, "exclusiveMaximum");
		BigDecimal number = BigDecimal.valueOf(index + 1);
		if (minimum != null) {
			number = number.max(minimum.setScale(0, RoundingMode.CEILING));
		}
		if (above != null) {
			number = number.max(above.setScale(0, RoundingMode.FLOOR).add(BigDecimal.ONE));
		}
		if (maximum != null) {
			number = number.min(maximum.setScale(0, RoundingMode.FLOOR));
		}
		if (below != null) {
			number = number.min(below.setScale(0, RoundingMode.CEILING).subtract(BigDecimal.ONE));
		}
		BigDecimal lower = (above != null) ? above : minimum;
		BigDecimal upper = (below != null) ? below : maximum;
		boolean tooSmall = lower != null && number.compareTo(lower) < ((above != null) ? 1 : 0);
		// No integer lies between the bounds
		return (tooSmall && lower != null && upper != null && type.kind() == Kind.NUMBER)
				? lower.add(upper).divide(BigDecimal.valueOf(2), MathContext.DECIMAL32) : number;
	}

	private static @Nullable BigDecimal bound(Schema type, String keyword) {
		BigDecimal bound = Numbers.parse(type.keyword(keyword).text());
		return (bound != null && Math.abs(bound.scale()) <= MAX_LENGTH) ? bound : null;
	}

	private static String string(Schema type, int index) {
		List<Json> examples = type.keyword("examples").items();
		if (type.isBytes()) {
			return "dGV4dA==";
		}
		if (!examples.isEmpty()) {
			return inTime(Messages.shorten(examples.get(0).text()), type);
		}
		return switch (type.format()) {
			case "date-time" -> "2026-01-31T09:30:00Z";
			case "date" -> "2026-01-31";
			case "uuid" -> "123e4567-e89b-12d3-a456-426614174000";
			case "char" -> "a";
			default -> text(type, index);
		};
	}

	private static String inTime(String example, Schema type) {
		if (has(type, "Future") || has(type, "FutureOrPresent")) {
			return example.replace("2026", "2099");
		}
		return (has(type, "Past") || has(type, "PastOrPresent")) ? example.replace("2026", "2020") : example;
	}

	private static String text(Schema type, int index) {
		int minimum = (int) Math.max(0, Math.min(type.keyword("minLength").number(), MAX_LENGTH));
		if (has(type, "Email")) {
			return "ada@example.com";
		}
		String matching = PatternExample.of(type.keyword("pattern").text(), minimum);
		if (matching != null) {
			return matching;
		}
		String text = (index == 0) ? "text" : index + "text";
		text += "x".repeat(Math.max(0, minimum - text.length()));
		Json maximum = type.keyword("maxLength");
		return maximum.isNull() ? text
				: text.substring(0, (int) Math.max(0, Math.min(maximum.number(), text.length())));
	}

}
