package io.rpcnet.internal.operations;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;

import io.rpcnet.internal.log.Printable;

/**
 * Reads and writes changes of tags: {@code name=value} to set one, {@code name=} to
 * remove it, separated by commas.
 */
final class TagChange {

	private TagChange() {
	}

	/**
	 * Parse a change.
	 * @param tags the text
	 * @return the new value of each changed tag, or null to remove it
	 * @throws IllegalArgumentException if the text is malformed
	 */
	static Map<String, @Nullable String> read(String tags) {
		Map<String, @Nullable String> read = new LinkedHashMap<>();
		for (String tag : tags.split(",")) {
			int equals = tag.indexOf('=');
			Assert.isTrue(equals > 0, () -> "'%s' is not a tag: write 'name=value', or 'name=' to remove one."
				.formatted(Printable.text(tag)));
			String value = tag.substring(equals + 1);
			read.put(tag.substring(0, equals).strip(), value.isBlank() ? null : value.strip());
		}
		return read;
	}

	/**
	 * Return the change between two sets of tags, empty if they are equal.
	 */
	static String write(Map<String, String> from, Map<String, String> to) {
		TreeSet<String> names = new TreeSet<>(from.keySet());
		names.addAll(to.keySet());
		return names.stream()
			.filter((name) -> !Objects.equals(from.get(name), to.get(name)))
			.map((name) -> name + "=" + to.getOrDefault(name, ""))
			.collect(Collectors.joining(","));
	}

}
