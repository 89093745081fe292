package io.rpcnet.internal.settings;

import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.diagnostics.FailureAnalyzedException;

/**
 * The names that are allowed in keys below one parent key.
 *
 * @param parent the parent key
 * @param what what the names stand for, for messages
 * @param names the allowed names
 * @param advice additional advice for an unknown name; empty for none
 */
public record ConfigurableNames(String parent, String what, Collection<String> names, String advice) {

	/**
	 * Reject keys that are not components of a record. Such a key would have no effect.
	 * Usually it is the rest of a name that was split at a dot or an underscore. Accepts
	 * {@link RemovedProperties}.
	 * @param keys the value of the parent key, which is checked if it is a map
	 * @param type the record
	 * @param parent the parent key
	 * @param what what the record configures, for messages
	 * @throws FailureAnalyzedException if a key is unknown
	 */
	public static void requireComponents(@Nullable Object keys, Class<? extends Record> type, String parent,
			String what) {
		if (keys instanceof Map<?, ?> set) {
			List<String> names = Arrays.stream(type.getRecordComponents())
				.map((component) -> DataObjectPropertyName.toDashedForm(component.getName()))
				.sorted()
				.toList();
			ConfigurableNames components = new ConfigurableNames(parent, "properties of " + what, names, "");
			set.forEach((key, value) -> {
				String name = String.valueOf(key);
				if (RelaxedName.of(name).among(names).isEmpty() && !isRemoved(key(parent, name), value)) {
					throw components.unknown(name);
				}
			});
		}
	}

	private static boolean isRemoved(String key, @Nullable Object value) {
		return RemovedProperties.contain(key) || (value instanceof Map<?, ?> nested && nested.entrySet()
			.stream()
			.allMatch((entry) -> isRemoved(key(key, String.valueOf(entry.getKey())), entry.getValue())));
	}

	/**
	 * Return the full key of a name. Names with special characters are put in brackets.
	 * @param parent the parent key
	 * @param name the name
	 * @return the key, as in a properties file
	 */
	public static String key(String parent, String name) {
		return name.matches("[A-Za-z0-9-]+") ? parent + "." + name : "%s[%s]".formatted(parent, name);
	}

	/**
	 * Find the name that each key stands for.
	 * @param keys the last parts of the keys
	 * @return the names by these keys
	 * @throws FailureAnalyzedException if a key fits no name, or more than one
	 */
	public Map<String, String> namesByKey(Collection<String> keys) {
		Map<String, String> names = new LinkedHashMap<>();
		keys.forEach((key) -> names.put(key, name(key)));
		return names;
	}

	/**
	 * Find the name that a key stands for.
	 * @param key the last part of the key
	 * @return the name
	 * @throws FailureAnalyzedException if the key fits no name, or more than one
	 */
	public String name(String key) {
		List<String> found = RelaxedName.of(key).among(this.names);
		if (found.isEmpty()) {
			throw unknown(key);
		}
		if (found.size() > 1) {
			throw ambiguous(key, found);
		}
		return found.get(0);
	}

	private FailureAnalyzedException unknown(String key) {
		String description = "'%s' matches none of the %s.".formatted(key(this.parent, key), this.what);
		if (this.names.isEmpty()) {
			return new FailureAnalyzedException(description + " There are none.",
					("Remove the property. " + this.advice).trim());
		}
		return new FailureAnalyzedException(
				"%s Did you mean '%s'?".formatted(description, RelaxedName.of(key).nearest(this.names)),
				"Use one of these names: %s. %s".formatted(quoted(this.names), this.advice).trim());
	}

	private FailureAnalyzedException ambiguous(String key, List<String> found) {
		return new FailureAnalyzedException(
				"'%s' matches more than one of the %s: %s.".formatted(key(this.parent, key), this.what, quoted(found)),
				"Rename one of them: case, dashes and dots in names are ignored when properties are matched.");
	}

	private static String quoted(Collection<String> names) {
		return names.stream().map("'%s'"::formatted).collect(Collectors.joining(", "));
	}

}
