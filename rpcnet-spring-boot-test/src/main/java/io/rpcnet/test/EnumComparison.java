package io.rpcnet.test;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.rpcnet.internal.schema.Keywords;

/**
 * Compares the constants of an enum. A reader gets null or its default constant for one
 * that it does not know.
 *
 * @param findings records the changes
 */
record EnumComparison(Findings findings) {

	void compare(PayloadType before, PayloadType now, String place) {
		if (this.findings.isRequest()) {
			// A new custom deserializer is assumed to read the old constants
			if (now.schema().has(Keywords.ACCEPTS) && !before.schema().has(Keywords.ACCEPTS)) {
				return;
			}
			unknown(before, now)
				.forEach((constant) -> this.findings.add("%s can no longer be '%s'".formatted(place, constant),
						"the service reads null or its default from callers of %s that send it"));
			return;
		}
		List<String> added = unknown(now, before);
		List<String> removed = constants(before).stream()
			.filter(Predicate.not(readFrom(now, before)::contains))
			.toList();
		// Adding a constant is a normal evolution, but adding one and removing one is a
		// renaming
		if (!added.isEmpty() && !removed.isEmpty()) {
			this.findings.add("%s can now be %s instead of %s".formatted(place, quote(added), quote(removed)),
					"callers of %s read null or their default");
		}
		else if (!added.isEmpty() && !before.schema().has(Keywords.ENUM_DEFAULT)) {
			this.findings.warn("%s can now be %s".formatted(place, quote(added)), "callers of %s may read null");
		}
	}

	private static List<String> unknown(PayloadType writer, PayloadType reader) {
		Set<String> known = Set.copyOf(constants(reader));
		return constants(writer).stream()
			.filter((constant) -> !known.contains(constant)
					&& !reader.schema().path(Keywords.ENUM_ALIASES).has(constant))
			.toList();
	}

	/** Return the constants of the reader that it can get from the writer. */
	private static Set<String> readFrom(PayloadType writer, PayloadType reader) {
		return constants(writer).stream()
			.map((constant) -> reader.schema().path(Keywords.ENUM_ALIASES).path(constant).asString(constant))
			.collect(Collectors.toSet());
	}

	private static List<String> constants(PayloadType type) {
		return type.schema().path("enum").valueStream().map((constant) -> constant.asString("")).toList();
	}

	private static String quote(List<String> constants) {
		return constants.stream().collect(Collectors.joining("' or '", "'", "'"));
	}

}
