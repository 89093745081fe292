package io.rpcnet.internal.http.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.export.Catalog;

/**
 * Merges what several workers report about one contract.
 */
final class MergedCatalog {

	private MergedCatalog() {
	}

	/**
	 * Return each version of a contract with the methods of all its workers. Attached
	 * workers count only for versions that no member describes.
	 * @param ofMembers the entries of members, the newest worker last
	 * @param ofAttached the entries of attached workers, the newest last
	 * @return the versions, the oldest first
	 */
	static List<Catalog.ContractEntry> of(List<Catalog.ContractEntry> ofMembers,
			List<Catalog.ContractEntry> ofAttached) {
		SortedMap<Integer, Catalog.ContractEntry> versions = byVersion(ofAttached);
		versions.putAll(byVersion(ofMembers));
		return List.copyOf(versions.values());
	}

	/**
	 * Return two parameter lists of one method that cannot share a payload, as text.
	 * @return null if the workers differ at most by appended parameters
	 */
	static @Nullable String conflict(List<Catalog.ContractEntry> entries) {
		Map<String, List<String>> longest = new HashMap<>();
		for (Catalog.ContractEntry contract : entries) {
			for (Catalog.MethodEntry method : contract.methods()) {
				String key = "'%s' in version %d".formatted(method.name(), contract.version());
				List<String> names = OfferedMethod.names(method);
				List<String> known = longest.getOrDefault(key, List.of());
				boolean longer = names.size() > known.size();
				if (!(longer ? isExtension(names, known) : isExtension(known, names))) {
					return "%s takes %s on one worker, and %s on another".formatted(key, known, names);
				}
				longest.put(key, longer ? names : known);
			}
		}
		return null;
	}

	// A single argument is not sent as an array, so nothing can be appended to it
	private static boolean isExtension(List<String> longer, List<String> shorter) {
		return longer.subList(0, shorter.size()).equals(shorter) && (shorter.size() != 1 || longer.size() == 1);
	}

	private static SortedMap<Integer, Catalog.ContractEntry> byVersion(List<Catalog.ContractEntry> entries) {
		SortedMap<Integer, Catalog.ContractEntry> versions = new TreeMap<>();
		entries.forEach((entry) -> versions.merge(entry.version(), entry, MergedCatalog::merge));
		return versions;
	}

	private static Catalog.ContractEntry merge(Catalog.ContractEntry older, Catalog.ContractEntry newer) {
		Map<String, Catalog.MethodEntry> methods = new TreeMap<>();
		older.methods().forEach((method) -> methods.put(method.name(), method));
		newer.methods().forEach((method) -> methods.merge(method.name(), method, MergedCatalog::choose));
		return new Catalog.ContractEntry(newer.name(), newer.version(), List.copyOf(methods.values()));
	}

	// Parameters are added at the end, and workers ignore arguments that they lack. A
	// retry may reach any worker, so a method is idempotent only if all declare it
	private static Catalog.MethodEntry choose(Catalog.MethodEntry older, Catalog.MethodEntry newer) {
		Catalog.MethodEntry chosen = (OfferedMethod.names(newer).size() >= OfferedMethod.names(older).size()) ? newer
				: older;
		Boolean idempotent = Objects.equals(older.idempotent(), newer.idempotent()) ? newer.idempotent() : null;
		return new Catalog.MethodEntry(chosen.name(), chosen.interaction(), chosen.parameters(), chosen.request(),
				chosen.response(), chosen.parameterNames(), idempotent, chosen.errors());
	}

}
