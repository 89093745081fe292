package io.rpcnet.test;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.rpcnet.internal.schema.Keywords;

/**
 * Compares the constants of an enum. A reader fails on one that it does not know, unless
 * it has a default constant.
 *
 * @param findings records the changes
 */
record EnumComparison(Findings findings) {

	void compare(PayloadType before, PayloadType now, String place) {
		compareMeanings(before, now, place);
		if (this.findings.isRequest()) {
			// A new custom deserializer is assumed to read the old constants
			if (now.schema().has(Keywords.ACCEPTS) && !before.schema().has(Keywords.ACCEPTS)) {
				return;
			}
			unknown(before, now)
				.forEach((constant) -> this.findings.add("%s can no longer be '%s'".formatted(place, constant),
						"calls to %s that send it fail, or get the default constant"));
			return;
		}
		List<String> added = unknown(now, before);
		List<String> removed = constants(before).stream()
			.filter(Predicate.not(readFrom(now, before)::contains))
			.toList();
		// Adding a constant is a normal evolution, but adding one and removing
		// one is a renaming
		if (!added.isEmpty() && !removed.isEmpty()) {
			this.findings.add("%s can now be %s instead of %s".formatted(place, quote(added), quote(removed)),
					"callers of %s fail, or read their default constant");
		}
		else if (!added.isEmpty() && !before.schema().has(Keywords.ENUM_DEFAULT)) {
			this.findings.add("%s can now be %s".formatted(place, quote(added)),
					"callers of %s cannot read it until they have this constant or a @JsonEnumDefaultValue");
		}
	}

	/** Find the values that have moved from one constant to another. */
	private void compareMeanings(PayloadType before, PayloadType now, String place) {
		Map<String, String> current = namesByValue(now);
		namesByValue(before).forEach((value, name) -> {
			String other = current.getOrDefault(value, name);
			if (!other.equals(name) && current.containsValue(name)) {
				this.findings.add(
						"the value '%s' of %s now means %s instead of %s".formatted(value, place, other, name),
						"calls to %s get the wrong constant");
			}
		});
	}

	private static Map<String, String> namesByValue(PayloadType type) {
		Map<String, String> names = new LinkedHashMap<>();
		constants(type).forEach((value) -> names.put(value,
				type.schema().path(Keywords.ENUM_NAMES).path(names.size()).asString(value)));
		return names;
	}

	private static List<String> unknown(PayloadType writer, PayloadType reader) {
		Set<String> known = new HashSet<>(constants(reader));
		known.addAll(reader.schema().path(Keywords.ENUM_ALIASES).propertyNames());
		return constants(writer).stream().filter(Predicate.not(known::contains)).toList();
	}

	/** Return the constants of the reader that it can get from the writer. */
	private static Set<String> readFrom(PayloadType writer, PayloadType reader) {
		return constants(writer).stream()
			.map((constant) -> reader.schema().path(Keywords.ENUM_ALIASES).path(constant).asString(constant))
			.collect(Collectors.toSet());
	}

	private static List<String> constants(PayloadType type) {
		return PayloadValue.strings(type.schema().path("enum"));
	}

	private static String quote(List<String> constants) {
		return constants.stream().collect(Collectors.joining("' or '", "'", "'"));
	}

}
