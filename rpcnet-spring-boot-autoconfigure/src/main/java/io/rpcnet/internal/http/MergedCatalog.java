package io.rpcnet.internal.http;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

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
