package io.rpcnet.internal.settings;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;

import io.rpcnet.internal.settings.WrittenProperties.Written;

/**
 * The properties below {@code rpcnet} at one time, to find what a refresh has changed.
 * Spring Cloud's own list of keys misses those whose placeholder has changed.
 */
public final class PropertySnapshot {

	private static final String METHOD = "\\.contracts\\.[^.]+(\\.methods\\.[^.]+)?";

	private static final Pattern POLICY = Pattern.compile(
			"rpcnet\\.(client(" + METHOD + ")?\\.(timeout|attempttimeout|retry\\.(maxattempts|backoff|budgetpercent))"
					+ "|server(\\.handlers" + METHOD + ")?\\.maxconcurrentrequests)");

	/** By the letters of the name, the highest precedence first. */
	private final Map<String, List<Written>> properties = new TreeMap<>();

	public PropertySnapshot(Environment environment) {
		// A placeholder such as ${random.uuid} has a new value each time
		Set<Written> stable = new HashSet<>(WrittenProperties.below("rpcnet", environment));
		for (Written written : WrittenProperties.below("rpcnet", environment)) {
			if (!written.value().isEmpty()) {
				this.properties.computeIfAbsent(RelaxedName.of(written.key()).letters(), (letters) -> new ArrayList<>())
					.add(stable.contains(written) ? written : new Written(written.name(), written.elements(),
							"(random)", written.variable(), written.origin()));
			}
		}
	}

	/**
	 * Return whether a property is a timeout, a retry property or a concurrency limit
	 * that a refresh applies.
	 */
	public static boolean isPolicy(String key) {
		return POLICY.matcher(RelaxedName.path(key)).matches();
	}

	public static boolean isRefreshable(String key) {
		return isPolicy(key)
				|| (key.startsWith("rpcnet.security.") && !key.startsWith("rpcnet.security.introspection."));
	}

	/** Return the most similar property if a key belongs to none, or else null. */
	public static @Nullable String correction(String key) {
		List<String> known = KnownSettings.read().names();
		ConfigurationPropertyName name = ConfigurationPropertyName.adapt(key, '.');
		boolean exists = known.stream()
			.map(ConfigurationPropertyName::of)
			.anyMatch((other) -> other.equals(name) || other.isAncestorOf(name));
		return (exists || known.isEmpty()) ? null : RelaxedName.of(key).nearest(known);
	}

	private List<Written> written(String key) {
		return this.properties.getOrDefault(RelaxedName.of(key).letters(), List.of());
	}

	/**
	 * Return the entry that decides the value of a property, or null if it is not set.
	 */
	public @Nullable Written get(String key) {
		return written(key).stream().findFirst().orElse(null);
	}

	public String value(String key) {
		Written written = get(key);
		return (written != null) ? written.value() : "(not set)";
	}

	/**
	 * Return the keys that differ from another snapshot in any source, even in an
	 * overridden one.
	 */
	public List<String> edited(PropertySnapshot other) {
		Map<String, List<Written>> all = new TreeMap<>(other.properties);
		all.putAll(this.properties);
		// The name of an environment variable has lost its dashes
		return all.values()
			.stream()
			.map((entries) -> entries.get(entries.size() - 1).key())
			.filter((key) -> !values(key).equals(other.values(key)))
			.toList();
	}

	/** Return the keys whose value differs from another snapshot. */
	public List<String> changed(PropertySnapshot other) {
		return edited(other).stream().filter((key) -> !value(key).equals(other.value(key))).toList();
	}

	private List<String> values(String key) {
		return written(key).stream().map(Written::value).distinct().toList();
	}

}
