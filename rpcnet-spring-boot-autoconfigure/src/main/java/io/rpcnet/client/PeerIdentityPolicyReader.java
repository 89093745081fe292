package io.rpcnet.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.Environment;
import org.springframework.util.PatternMatchUtils;

import io.rpcnet.director.DirectorProperties;
import io.rpcnet.internal.balancer.PeerIdentityPolicy;
import io.rpcnet.internal.client.settings.ClientSettings;
import io.rpcnet.internal.client.settings.ContractSettingsReader;
import io.rpcnet.internal.injection.ImportedContract;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.settings.BoundProperties;
import io.rpcnet.internal.settings.ConfigurableNames;
import io.rpcnet.internal.settings.RelaxedName;
import io.rpcnet.internal.settings.RelaxedNameSource;
import io.rpcnet.internal.tls.PeerIdentities;

/**
 * Reads the {@code peer-identities} of contracts, of the client and of the director.
 * Rejects those that could not be enforced.
 */
final class PeerIdentityPolicyReader {

	private static final Logger logger = LoggerFactory.getLogger(RpcClientAutoConfiguration.class);

	private static final String DIRECTOR = "rpcnet.director.contracts";

	private static final String SUFFIX = ".peer-identities";

	private final Map<String, List<PeerIdentities>> identities = new HashMap<>();

	private final List<String> keys = new ArrayList<>();

	/** The contracts that are known to be called before their clients exist. */
	private final List<String> called = new ArrayList<>();

	private boolean forwarding;

	/**
	 * Read the properties of the client.
	 * @param throughDirectors whether calls without fixed addresses go to directors
	 */
	PeerIdentityPolicyReader client(ClientSettings settings, boolean throughDirectors) {
		settings.contracts().forEach((name, contract) -> {
			String key = ConfigurableNames.key(ContractSettingsReader.CONTRACTS, name) + SUFFIX;
			if (throughDirectors && contract.addresses().isEmpty() && !contract.peerIdentities().isEmpty()) {
				throw new FailureAnalyzedException(
						"'%s' is set, but '%s' is called through directors, which choose the worker.".formatted(key,
								name),
						"Remove the property, and set '%s' on the directors."
							.formatted(ConfigurableNames.key(DIRECTOR, name) + SUFFIX));
			}
			add(name, key, contract.peerIdentities());
		});
		return this;
	}

	/** Read the contracts of injected clients. Must follow the properties. */
	PeerIdentityPolicyReader imported(ObjectProvider<ImportedContract> imported) {
		if (!this.keys.isEmpty()) {
			imported.forEach((contract) -> this.called.add(contract.read().name()));
		}
		return this;
	}

	/** Read the properties of the director. */
	PeerIdentityPolicyReader director(Environment environment) {
		if (!BoundProperties.areSet("rpcnet.director", environment)) {
			return this;
		}
		List<String> forward = BoundProperties.list("rpcnet.director.forward", environment);
		this.forwarding = !forward.isEmpty();
		Map<String, DirectorProperties.Contract> bound = RelaxedNameSource.bind(environment, DIRECTOR,
				DirectorProperties.Contract.class);
		RelaxedNameSource.keys(environment, DIRECTOR).forEach((name, set) -> {
			String path = ConfigurableNames.key(DIRECTOR, name);
			requireForwarded(name, path, forward);
			ConfigurableNames.requireComponents(set, DirectorProperties.Contract.class, path, "a contract");
			DirectorProperties.Contract contract = bound.get(RelaxedName.of(name).letters());
			add(name, path + SUFFIX, (contract != null) ? contract.peerIdentities() : List.of());
		});
		return this;
	}

	/**
	 * Warn about values such as {@code ${NAMES:}} that are empty, and restrict nothing.
	 * @param uncalled the keys of the contracts that only other applications call
	 */
	PeerIdentityPolicyReader warnIfEmpty(Environment environment, Set<String> uncalled) {
		for (String parent : List.of(ContractSettingsReader.CONTRACTS, DIRECTOR)) {
			RelaxedNameSource.keys(environment, parent).forEach((name, set) -> {
				RelaxedName suffix = RelaxedName.of(SUFFIX);
				if (set instanceof Map<?, ?> properties && (parent.equals(DIRECTOR) || !uncalled.contains(name))
						&& !this.identities.containsKey(RelaxedName.of(name).letters())
						&& properties.keySet()
							.stream()
							.anyMatch((key) -> suffix.equals(RelaxedName.of(key.toString())))) {
					StartupWarning.INEFFECTIVE_PROPERTY.reportFor(name, logger,
							"'{}' is empty, so any node may serve the contract",
							ConfigurableNames.key(parent, name) + SUFFIX);
				}
			});
		}
		return this;
	}

	private static void requireForwarded(String name, String path, List<String> forward) {
		String[] patterns = forward.stream()
			.map((pattern) -> Stream.of(pattern.split("\\*", -1))
				.map((part) -> RelaxedName.of(part).letters())
				.collect(Collectors.joining("*")))
			.toArray(String[]::new);
		if (name.contains("*") || !PatternMatchUtils.simpleMatch(patterns, RelaxedName.of(name).letters())) {
			throw new FailureAnalyzedException(
					"'%s' does not name one of the contracts in 'rpcnet.director.forward', %s.".formatted(path,
							forward),
					"Use the full name of a forwarded contract, without '*'. In YAML, write a name with dots as "
							+ "\"[text.WordCount]\". In an environment variable, write it as TEXTWORDCOUNT.");
		}
	}

	private void add(String contract, String key, List<String> names) {
		if (!names.isEmpty()) {
			this.keys.add(key);
			this.called.add(contract);
			this.identities.computeIfAbsent(RelaxedName.of(contract).letters(), (letters) -> new ArrayList<>())
				.add(new PeerIdentities(key, names));
		}
	}

	/**
	 * Return the rules.
	 * @param encrypted whether the client uses TLS
	 * @param inMemory whether a test connects the clients to the application's own
	 * services
	 */
	PeerIdentityPolicy read(BooleanSupplier encrypted, BooleanSupplier inMemory) {
		boolean enforced = !this.keys.isEmpty() && !inMemory.getAsBoolean();
		if (enforced && !encrypted.getAsBoolean()) {
			throw new FailureAnalyzedException(
					"'%s' is set, but the client does not use TLS, so servers have no certificates.".formatted(
							this.keys.get(0)),
					"Set 'rpcnet.client.ssl.enabled' to true, or remove the property.");
		}
		PeerIdentityPolicy policy = new PeerIdentityPolicy(enforced ? this.identities : Map.of(),
				this.forwarding ? DIRECTOR : ContractSettingsReader.CONTRACTS);
		this.called.forEach(policy::addCalled);
		return policy;
	}

}
