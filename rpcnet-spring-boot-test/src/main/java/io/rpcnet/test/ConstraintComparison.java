package io.rpcnet.test;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.rpcnet.internal.schema.Keywords;
import io.rpcnet.internal.schema.Nullability;

/**
 * Finds the validation constraints that reject arguments which used to be valid.
 *
 * @param findings records the changes
 */
record ConstraintComparison(Findings findings) {

	private static final String REJECTED = "calls to %s that violate it fail";

	private static final List<String> SIZES = List.of("Length", "Items", "Properties");

	private static final Pattern DIGITS = Pattern.compile("Digits\\(fraction=(\\d+), integer=(\\d+)\\)");

	void compare(PayloadValue before, PayloadValue now, String place) {
		JsonNode known = before.schema();
		JsonNode current = now.schema();
		List<String> added = new ArrayList<>();
		List<String> constraints = PayloadValue.strings(known.path(Keywords.CONSTRAINTS));
		for (String constraint : PayloadValue.strings(current.path(Keywords.CONSTRAINTS))) {
			if (constraints.stream().noneMatch((old) -> implies(old, constraint))) {
				added.add("@" + constraint);
			}
		}
		if (current.has("pattern") && !current.get("pattern").equals(known.get("pattern"))) {
			added.add("pattern " + current.get("pattern").asString());
		}
		for (String size : SIZES) {
			addIfStricter(Limit.of(known, "min" + size, "", 1), Limit.of(current, "min" + size, "", 1), added);
			addIfStricter(Limit.of(known, "max" + size, "", -1), Limit.of(current, "max" + size, "", -1), added);
		}
		if (added.contains("@NotBlank")) {
			added.remove("minLength 1");
		}
		addIfStricter(Limit.lower(known), Limit.lower(current), added);
		addIfStricter(Limit.upper(known), Limit.upper(current), added);
		added.forEach((constraint) -> this.findings.add("%s has the new constraint %s".formatted(place, constraint),
				REJECTED));
	}

	private static boolean implies(String before, String now) {
		Matcher old = DIGITS.matcher(before);
		Matcher current = DIGITS.matcher(now);
		if (old.matches() && current.matches()) {
			return Stream.of(1, 2)
				.allMatch((part) -> Integer.parseInt(old.group(part)) <= Integer.parseInt(current.group(part)));
		}
		return now.equals(before) || now.equals(before + "OrPresent");
	}

	private static void addIfStricter(@Nullable Limit before, @Nullable Limit now, List<String> added) {
		if (now != null && (before == null || now.isStricterThan(before))) {
			added.add(now.description());
		}
	}

	/**
	 * Return whether a call fails if it omits a value, which then is null or zero.
	 */
	static boolean rejectsAbsence(PayloadValue value) {
		if (value.has(Keywords.HAS_DEFAULT) || !value.isPrimitive()) {
			return value.has(Keywords.NON_NULL) && !value.has(Keywords.HAS_DEFAULT);
		}
		return Stream.of(Limit.lower(value.schema()), Limit.upper(value.schema()))
			.anyMatch((limit) -> limit != null && limit.isStricterThan(new Limit(BigDecimal.ZERO, false, "")))
				|| PayloadValue.strings(value.schema().path(Keywords.CONSTRAINTS)).contains("AssertTrue");
	}

	/**
	 * A lower limit. An upper limit is negated.
	 */
	private record Limit(BigDecimal value, boolean exclusive, String description) {

		static @Nullable Limit lower(JsonNode schema) {
			return of(schema, "minimum", "exclusiveMinimum", 1);
		}

		static @Nullable Limit upper(JsonNode schema) {
			return of(schema, "maximum", "exclusiveMaximum", -1);
		}

		static @Nullable Limit of(JsonNode schema, String inclusive, String exclusive, int sign) {
			return Stream.of(inclusive, exclusive)
				.filter((keyword) -> schema.path(keyword).isNumber())
				.map((keyword) -> new Limit(schema.get(keyword).decimalValue().multiply(BigDecimal.valueOf(sign)),
						keyword.equals(exclusive), keyword + " " + schema.get(keyword)))
				.map((limit) -> Nullability.typeOf(schema).equals("integer") ? limit.onIntegers() : limit)
				.reduce((one, other) -> one.isStricterThan(other) ? one : other)
				.orElse(null);
		}

		// So that @Positive equals @Min(1)
		private Limit onIntegers() {
			return new Limit(this.exclusive ? this.value.setScale(0, RoundingMode.FLOOR).add(BigDecimal.ONE)
					: this.value.setScale(0, RoundingMode.CEILING), false, this.description);
		}

		boolean isStricterThan(Limit other) {
			int order = this.value.compareTo(other.value);
			return order > 0 || (order == 0 && this.exclusive && !other.exclusive);
		}

	}

}
