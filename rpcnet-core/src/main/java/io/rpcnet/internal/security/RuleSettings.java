package io.rpcnet.internal.security;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.settings.RelaxedName;
import io.rpcnet.internal.settings.RelaxedNameSource;
import io.rpcnet.internal.settings.WrittenProperties;
import io.rpcnet.security.SecurityProperties;

/**
 * The rules in the configuration properties.
 *
 * @param properties the properties, as bound
 * @param contracts the properties of contracts, by the letters of their names
 * @param keys finds keys that have no effect
 */
public record RuleSettings(SecurityProperties properties, Supplier<Map<String, SecurityProperties.Contract>> contracts,
		SecurityKeys keys) {

	/**
	 * Read the rules.
	 * @param ofApplication tests whether the application itself reads a property
	 */
	public static RuleSettings read(SecurityProperties properties, Environment environment,
			Predicate<String> ofApplication) {
		SecurityKeys.checkIdentities(environment);
		return new RuleSettings(properties, bindContracts(environment),
				new SecurityKeys(WrittenProperties.below(SecurityKeys.PREFIX, environment), ofApplication));
	}

	// Binds at once, so that a change cannot combine new rules with old identities. A
	// failure waits for the check of the keys, whose messages are clearer
	private static Supplier<Map<String, SecurityProperties.Contract>> bindContracts(Environment environment) {
		try {
			Map<String, SecurityProperties.Contract> contracts = RelaxedNameSource.bind(environment,
					AccessRules.CONTRACTS, SecurityProperties.Contract.class);
			return () -> contracts;
		}
		catch (RuntimeException ex) {
			return () -> {
				throw ex;
			};
		}
	}

	/** Return whether a property or an annotation sets a rule for this very method. */
	public boolean hasOwnRule(ExportedContract service, ContractMethod method) {
		return of(service.contract(), method) != null || new AnnotatedRules(service).ofMethod(method) != null;
	}

	@Nullable AccessRule of(Contract contract) {
		SecurityProperties.Contract set = find(contract);
		return (set != null) ? rule(set.permissions()) : null;
	}

	@Nullable AccessRule of(Contract contract, ContractMethod method) {
		SecurityProperties.Contract set = find(contract);
		SecurityProperties.Method ofMethod = (set != null) ? set.methods().get(RelaxedName.of(method.name()).letters())
				: null;
		return (ofMethod != null) ? rule(ofMethod.permissions()) : null;
	}

	private SecurityProperties.@Nullable Contract find(Contract contract) {
		return this.contracts.get().get(RelaxedName.of(contract.name()).letters());
	}

	private static @Nullable AccessRule rule(@Nullable List<String> permissions) {
		return (permissions != null) ? AccessRule.ofPermissions(permissions) : null;
	}

}
