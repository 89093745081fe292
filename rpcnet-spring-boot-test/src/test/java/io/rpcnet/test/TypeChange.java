package io.rpcnet.test;

import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Two versions of a type, as Java source. A {@code #} stands for a number that makes the
 * names unique. Java names stay the same between the versions, and annotations change the
 * names on the wire, so that a test can tell where each value belongs.
 *
 * @param before the version that callers know
 * @param after the version of the service
 * @param warningSuffices whether the change is documented to lose some values with only a
 * warning
 */
record TypeChange(Version before, Version after, boolean warningSuffices) {

	private static final List<String> KEYS = List.of("String", "Short", "Integer", "Long", "BigInteger", "UUID",
			"LocalDate", "Instant");

	private static final List<String> PROPERTIES = List.of("int a", "int a, String b",
			"int a, @JsonProperty(\"c\") String b", "int a, @JsonProperty(\"c\") @JsonAlias(\"b\") String b",
			"int a, @JsonAlias(\"c\") String b", "int a, @JsonProperty(required = true) String b",
			"int a, @NotNull String b", "int a, @NotBlank String b", "int a, @NotEmpty String b",
			"int a, @Size(max = 3) String b", "int a, @Size(min = 2, max = 4) String b",
			"int a, @Pattern(regexp = \"t.*\") String b", "@Positive int a", "@Min(1) int a", "@Max(1) int a",
			"@PositiveOrZero int a", "int a, @Min(1) int d", "int a, @Min(0) int d", "int a, boolean f",
			"@JsonProperty(\"g\") int a", "@JsonProperty(\"g\") @JsonAlias(\"a\") int a",
			"int a, List<@NotNull String> e", "int a, List<String> e", "int a, @NotEmpty List<String> e");

	private static final List<String> CONSTANTS = List.of("A, B", "A", "A, B, C", "A, @JsonProperty(\"X\") B",
			"A, @JsonProperty(\"X\") @JsonAlias(\"B\") B", "A, @JsonAlias(\"X\") B");

	private static final String CARD = "record Card(String number) implements S# { }";

	private static final String CASH = "record Cash(int cents) implements S# { }";

	private static final List<String> SUBTYPES = List.of(CARD, CARD + CASH, CARD + "@JsonTypeName(\"Coins\") " + CASH,
			CARD + CASH.replace("int", "long"));

	static TypeChange random(Random random) {
		TypeChange change = switch (random.nextInt(12)) {
			case 0 -> pair(KEYS, random, (key) -> new Version("Map<%s, Integer>".formatted(key), ""));
			case 1, 2, 3 -> pair(PROPERTIES, random, (properties) -> record(properties, random));
			case 4 ->
				pair(CONSTANTS, random, (constants) -> new Version("E#", "public enum E# { %s }".formatted(constants)));
			case 5 -> pair(SUBTYPES, random,
					(subtypes) -> new Version("S#", "public sealed interface S# { %s }".formatted(subtypes)));
			case 6 ->
				pair(List.of("List<Integer>", "List<Long>", "Set<Integer>", "int[]", "Integer", "Optional<Integer>"),
						random, (type) -> new Version(type, ""))
					.withWarningSufficing();
			default -> scalars(random);
		};
		for (int level = random.nextInt(3); level > 0; level--) {
			change = change.nested(random.nextInt(4), level);
		}
		return change;
	}

	// Neighbors in the list are similar, so that many changes are compatible
	private static TypeChange scalars(Random random) {
		int first = random.nextInt(Samples.SCALARS.size());
		List<String> candidates = random.nextBoolean() ? Samples.SCALARS
				: Samples.SCALARS.subList(first, Math.min(first + 4, Samples.SCALARS.size()));
		return pair(candidates, random, (type) -> new Version(type, ""));
	}

	private static Version record(String properties, Random random) {
		String computed = random.nextBoolean() ? "public boolean isComputed() { return true; }" : "";
		return new Version("@Valid R#", "public record R#(%s) { %s }".formatted(properties, computed));
	}

	private static TypeChange pair(List<String> variants, Random random, Function<String, Version> version) {
		return new TypeChange(version.apply(variants.get(random.nextInt(variants.size()))),
				version.apply(variants.get(random.nextInt(variants.size()))), false);
	}

	private TypeChange withWarningSufficing() {
		return new TypeChange(this.before, this.after, true);
	}

	private TypeChange nested(int kind, int level) {
		// Primitives cannot be type arguments
		boolean generic = Stream.of(this.before, this.after).noneMatch((version) -> version.type().matches("[a-z]+"));
		int chosen = generic ? kind : 2 + kind % 2;
		return new TypeChange(this.before.nested(chosen, level), this.after.nested(chosen, level),
				this.warningSuffices);
	}

	/**
	 * One version of a type.
	 *
	 * @param type the type as it is used
	 * @param declarations the types that it needs
	 */
	record Version(String type, String declarations) {

		boolean isUntyped() {
			return (this.type + this.declarations).contains("Object");
		}

		private Version nested(int kind, int level) {
			String name = "W%d_#".formatted(level);
			return switch (kind) {
				case 0 -> new Version("List<%s>".formatted(this.type), this.declarations);
				case 1 -> new Version("Map<String, %s>".formatted(this.type), this.declarations);
				case 2 -> new Version("@Valid " + name,
						this.declarations + " public record %s(%s value) { }".formatted(name, this.type));
				default -> new Version("@Valid " + name,
						this.declarations
								+ " public sealed interface %1$s { record Only(%2$s value) implements %1$s { } }"
									.formatted(name, this.type));
			};
		}

	}

}
