package io.rpcnet.internal.http.openapi;

import java.util.HashMap;
import java.util.HashSet;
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

	/** The origins of the types or methods that prefer each name. */
	private final Map<String, Set<String>> origins = new HashMap<>();

	private final Set<String> contested = new HashSet<>();

	/** The names that several types, or several variants of one, preferred. */
	private final Set<String> shared = new HashSet<>();

	private final Set<String> collisions = new TreeSet<>();

	/** Convert a string such as {@code Page<Order>} to {@code PageOrder}. */
	static String pascalCase(String text) {
		return SEPARATORS.splitAsStream(text.substring(0, Math.min(text.length(), MAX_LENGTH)))
			.map(StringUtils::capitalize)
			.collect(Collectors.joining());
	}

	/**
	 * Reserve a name. If it is contested, a hash of the origin is appended, which does
	 * not depend on the others. Within one origin, names are numbered.
	 * @param origin identifies the type or method
	 * @param variant how this use reduces the type; empty if it does not
	 */
	String unique(String preferred, String origin, String variant) {
		this.origins.computeIfAbsent(key(preferred), (absent) -> new HashSet<>()).add(origin);
		String qualifier = qualifier(preferred, origin, variant);
		String stem = qualifier.isEmpty() ? preferred : "%s_%08x".formatted(preferred, qualifier.hashCode());
		String name = stem;
		while (this.taken.putIfAbsent(key(name), 1) != null) {
			name = stem + this.taken.merge(key(stem), 1, Integer::sum);
		}
		if (!name.equals(stem) || this.contested.contains(key(preferred))) {
			this.collisions.add(preferred);
		}
		return name;
	}

	/**
	 * Return what tells a type from the others that preferred its name before the
	 * {@link #reset}, or an empty string if it keeps the name.
	 */
	String qualifier(String name, String origin, String variant) {
		boolean yields = !variant.isEmpty() && this.shared.contains(key(name));
		return (yields || this.contested.contains(key(name))) ? origin + variant : "";
	}

	/** Free all names, but remember which are contested. */
	OpenApiNames reset() {
		this.origins.values().removeIf((rivals) -> rivals.size() == 1);
		this.contested.addAll(this.origins.keySet());
		this.collisions.forEach((name) -> this.shared.add(key(name)));
		this.taken.clear();
		this.collisions.clear();
		return this;
	}

	/** Return the preferred names that were taken. */
	Set<String> collisions() {
		return this.collisions;
	}

	private static String key(String name) {
		return name.replace("_", "").toLowerCase(Locale.ROOT);
	}

}
