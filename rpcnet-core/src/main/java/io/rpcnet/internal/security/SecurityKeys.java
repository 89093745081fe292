package io.rpcnet.internal.security;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;

import io.rpcnet.internal.settings.ConfigurableNames;
import io.rpcnet.internal.settings.RelaxedName;
import io.rpcnet.internal.settings.RemovedProperties;
import io.rpcnet.internal.settings.WrittenProperties.Written;

/**
 * Rejects unknown keys below {@value #PREFIX}, and empty permissions. Both would leave a
 * method open that the author believes to be closed.
 */
public final class SecurityKeys {

	public static final String IDENTITIES = "rpcnet.security.identities";

	/** The CLI and the web UI recognize a denial by this name, in single quotes. */
	static final String DIRECTORS = "rpcnet.security.directors";

	public static final String PREFIX = "rpcnet.security";

	public static final String INTROSPECTION = "rpcnet.security.introspection";

	private static final String CONTRACTS = "contracts";

	private static final String METHODS = "methods";

	private static final String PERMISSIONS = "permissions";

	private static final List<String> SETTINGS = List.of("default-rule", "enforce", "identities", "directors",
			"dpop-without-proof", "introspection", CONTRACTS);

	private static final List<String> INTROSPECTION_SETTINGS = List.of("tokens", "cache-time",
			"max-failures-per-second");

	private final List<Written> written;

	private final Predicate<String> foreign;

	/** The keys already set by a property with a higher precedence. */
	private final Set<String> decided = new HashSet<>();

	/**
	 * Create the check.
	 * @param written the properties below {@value #PREFIX}, the highest precedence first
	 * @param foreign returns whether a class of the application reads a key
	 */
	SecurityKeys(List<Written> written, Predicate<String> foreign) {
		this.written = List.copyOf(written);
		this.foreign = foreign;
	}

	/**
	 * Check the names under {@code rpcnet.security.identities}. Outside brackets Boot
	 * drops all characters other than letters, digits and dashes, which would turn a
	 * pattern into another one.
	 * @throws FailureAnalyzedException if a name needs brackets
	 */
	static void checkIdentities(Environment environment) {
		if (environment instanceof ConfigurableEnvironment configurable) {
			configurable.getPropertySources()
				.stream()
				.filter(EnumerablePropertySource.class::isInstance)
				.flatMap((source) -> Stream.of(((EnumerablePropertySource<?>) source).getPropertyNames()))
				.forEach(SecurityKeys::checkIdentity);
		}
	}

	private static void checkIdentity(String key) {
		String prefix = IDENTITIES + ".";
		if (key.startsWith(prefix) && !key.startsWith(prefix + "[") && key.matches(".*[*/:_].*")) {
			String name = key.substring(prefix.length()).replaceFirst("\\[\\d+]$", "");
			throw new FailureAnalyzedException(
					"The name '%s' under '%s' loses its special characters during property binding.".formatted(name,
							IDENTITIES),
					"Put the name in brackets. In YAML, write \"[%s]\".".formatted(name));
		}
	}

	/**
	 * Check all keys.
	 * @param methods the names of methods by the names of their contracts
	 * @throws FailureAnalyzedException if a key has no effect; the message suggests the
	 * nearest one
	 */
	void check(Map<String, Set<String>> methods) {
		this.decided.clear();
		for (Written property : this.written) {
			try {
				check(property, methods);
			}
			catch (FailureAnalyzedException ex) {
				if (!this.foreign.test(property.key()) && !RemovedProperties.contain(property.key())) {
					throw ex;
				}
			}
		}
	}

	private void check(Written property, Map<String, Set<String>> methods) {
		List<String> elements = property.elements();
		String setting = match(elements.get(0), SETTINGS);
		boolean contracts = CONTRACTS.equals(setting);
		// Other programs also set variables. An empty one sets nothing
		if (property.variable() && (!contracts || property.value().isBlank())) {
			return;
		}
		if (setting == null) {
			throw unknown(property, PREFIX + "." + RelaxedName.of(elements.get(0)).nearest(SETTINGS));
		}
		if (setting.equals("introspection") && elements.size() > 1
				&& match(elements.get(1), INTROSPECTION_SETTINGS) == null) {
			throw unknown(property,
					INTROSPECTION + "." + RelaxedName.of(elements.get(1)).nearest(INTROSPECTION_SETTINGS));
		}
		if (contracts && elements.size() > 1) {
			String contract = new ConfigurableNames(AccessRules.CONTRACTS, "contracts that this node exports",
					new TreeSet<>(methods.keySet()), "In YAML, write a name with dots as \"[text.WordCount]\".")
				.name(elements.get(1));
			checkBelow(property, ConfigurableNames.key(AccessRules.CONTRACTS, contract),
					elements.subList(2, elements.size()), contract, methods.getOrDefault(contract, Set.of()));
		}
	}

	/**
	 * Check what follows the name of a contract or method.
	 * @param contract the name of the contract, or null for a method
	 */
	private void checkBelow(Written property, String key, List<String> rest, @Nullable String contract,
			Set<String> methods) {
		if (rest.isEmpty() || match(rest.get(0), List.of(PERMISSIONS)) != null) {
			checkPermissions(property, key, rest);
		}
		else if (contract == null || match(rest.get(0), List.of(METHODS)) == null) {
			List<String> known = new ArrayList<>(List.of(PERMISSIONS));
			methods.forEach((method) -> known.add(METHODS + "." + method + "." + PERMISSIONS));
			String method = match(rest.get(0), methods);
			throw unknown(property, key + "." + ((method != null) ? METHODS + "." + method + "." + PERMISSIONS
					: RelaxedName.of(String.join("", rest)).nearest(known)));
		}
		else if (rest.size() > 1) {
			String all = key + "." + METHODS;
			String method = new ConfigurableNames(all, "methods of '%s'".formatted(contract), methods, "")
				.name(rest.get(1));
			checkBelow(property, ConfigurableNames.key(all, method), rest.subList(2, rest.size()), null, Set.of());
		}
	}

	private void checkPermissions(Written property, String key, List<String> rest) {
		if (rest.size() > 1 && !rest.get(1).matches("\\d+")) {
			throw new FailureAnalyzedException(
					("'%s.%s' contains the nested key '%s' instead of a permission, "
							+ "so it protects nothing. It comes from %s.")
						.formatted(key, PERMISSIONS, String.join(".", rest.subList(1, rest.size())), property.origin()),
					"In YAML, a colon followed by a space starts a nested key. Write the permission in quotes: \"%s:%s\"."
						.formatted(rest.get(1), property.value()));
		}
		if (this.decided.add(RelaxedName.of(key).letters()) && property.value().isBlank()) {
			throw new FailureAnalyzedException(
					"'%s.%s' is empty, so it protects nothing. It comes from %s.".formatted(key, PERMISSIONS,
							property.origin()),
					"List the permissions that callers need. Alternatively, remove the property to use the "
							+ "annotations, or 'rpcnet.security.default-rule' for methods without annotations.");
		}
	}

	private static FailureAnalyzedException unknown(Written property, String nearest) {
		return new FailureAnalyzedException(
				"'%s' does not exist, so it has no effect. Did you mean '%s'? It comes from %s."
					.formatted(property.key(), nearest, property.origin()),
				"Correct the property name, or remove the property.");
	}

	private static @Nullable String match(String element, Collection<String> names) {
		List<String> found = RelaxedName.of(element).among(names);
		return found.isEmpty() ? null : found.get(0);
	}

}
