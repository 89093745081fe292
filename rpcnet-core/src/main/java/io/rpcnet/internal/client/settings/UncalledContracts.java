package io.rpcnet.internal.client.settings;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.util.StringUtils;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.settings.ConfigurableNames;
import io.rpcnet.internal.settings.RelaxedName;

/**
 * The entries under {@code rpcnet.client.contracts} that are for the clients of other
 * applications, which share the configuration.
 *
 * @param names the names that each key may stand for
 * @param tokenProviders the beans that these entries reserve for their contracts
 */
public record UncalledContracts(Map<String, List<String>> names, Set<String> tokenProviders) {

	static final UncalledContracts NONE = new UncalledContracts(Map.of(), Set.of());

	/** Return the names of a key, which Spring may have split at dots or underscores. */
	static Stream<String> namesOf(String key, @Nullable Object value) {
		Map<?, ?> nested = (value instanceof Map<?, ?> map) ? map : Map.of();
		return Stream.concat(Stream.of(key),
				nested.entrySet()
					.stream()
					.filter((each) -> each.getValue() instanceof Map)
					.flatMap((each) -> namesOf(key + "." + each.getKey(), each.getValue())));
	}

	/** Return whether one of the names is that of a contract, or a near miss. */
	static boolean mayMean(List<String> names, Contract contract) {
		List<String> spellings = List.of(contract.name(), StringUtils.unqualify(contract.name()),
				contract.type().getSimpleName(), contract.type().getName());
		return StringUtils.unqualify(names.get(0)).equalsIgnoreCase(contract.name()) || names.stream()
			.map(RelaxedName::of)
			.anyMatch((name) -> spellings.stream().anyMatch(name::isMistypedAs));
	}

	/** Reject a client that was not imported, and would silently lack its properties. */
	public void requireNoneFor(Contract contract) {
		this.names.forEach((key, meant) -> {
			if (!contract.isBuiltIn() && mayMean(meant, contract)) {
				throw new FailureAnalyzedException(
						"'%s' does not apply to the client of '%s', because that contract is not imported."
							.formatted(ConfigurableNames.key(ContractSettingsReader.CONTRACTS, key), contract.name()),
						"Import the contract with @ImportRpcClients, or remove the properties.");
			}
		});
	}

}
