package io.rpcnet.internal.http;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.springframework.util.StringUtils;

/**
 * The names of the schemas, or of the operations, of one OpenAPI document. Generators use
 * them for classes, methods and files, so they must differ in more than case and
 * punctuation.
 */
final class OpenApiNames {

	private static final Pattern SEPARATORS = Pattern.compile("[^A-Za-z0-9]+");

	/** Keeps the names of generated files within the limits of file systems. */
	private static final int MAX_LENGTH = 80;

	/** The last number that was appended to each name. */
	private final Map<String, Integer> taken = new HashMap<>();

	private final Set<String> collisions = new TreeSet<>();

	/** Convert a string such as {@code Page<Order>} to {@code PageOrder}. */
	static String pascalCase(String text) {
		return SEPARATORS.splitAsStream(text.substring(0, Math.min(text.length(), MAX_LENGTH)))
			.map(StringUtils::capitalize)
			.collect(Collectors.joining());
	}

	/** Reserve a name, with a number appended if it is taken. */
	String unique(String preferred) {
		String name = preferred;
		while (this.taken.putIfAbsent(key(name), 1) != null) {
			this.collisions.add(preferred);
			name = preferred + this.taken.merge(key(preferred), 1, Integer::sum);
		}
		return name;
	}

	/** Return the preferred names that were taken. */
	Set<String> collisions() {
		return this.collisions;
	}

	private static String key(String name) {
		return name.replace("_", "").toLowerCase(Locale.ROOT);
	}

}
