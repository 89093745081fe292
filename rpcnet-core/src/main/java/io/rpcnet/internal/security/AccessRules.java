package io.rpcnet.internal.security;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalyzedException;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.settings.JwtProperties;
import io.rpcnet.security.DefaultRule;
import io.rpcnet.security.SecurityProperties;

/**
 * Decides who may call the methods of this node. Of several properties and annotations,
 * only the nearest to the method counts.
 */
public final class AccessRules {

	static final String CONTRACTS = SecurityKeys.PREFIX + ".contracts";

	private final RuleSettings settings;

	private final Predicate<String> behindFilterChain;

	private final boolean secured;

	private final BiConsumer<Decisions, RuleSettings> check;

	private Supplier<List<ExportedContract>> exported = List::of;

	private Runnable listener = () -> {
	};

	private volatile Decisions decisions = new Decisions(List.of(), Map.of(), AccessRule.OPEN);

	/**
	 * Create the rules, which permit all calls until they are read.
	 * @param behindFilterChain selects the contracts whose HTTP callers may get
	 * authorities from a filter chain
	 * @param secured whether the application verifies tokens or has method security
	 * @param check reports rules that are not sufficient
	 */
	public AccessRules(RuleSettings settings, Predicate<String> behindFilterChain, boolean secured,
			BiConsumer<Decisions, RuleSettings> check) {
		this.settings = settings;
		this.behindFilterChain = behindFilterChain;
		this.secured = secured;
		this.check = check;
	}

	/**
	 * Read the rules of all exported contracts.
	 * @param exported returns the contracts with their services. It is called again on a
	 * refresh, which may change the classes
	 * @param listener runs now, and after each change of the rules
	 */
	public void read(Supplier<List<ExportedContract>> exported, Runnable listener) {
		this.exported = exported;
		this.listener = listener;
		use(decide(this.settings));
	}

	/**
	 * Compute the rules without applying them.
	 * @throws FailureAnalyzedException if a property is wrong
	 */
	public Decisions decide(RuleSettings settings) {
		List<ExportedContract> services = this.exported.get();
		Map<String, Set<String>> methods = new HashMap<>();
		services.forEach((service) -> service.contract()
			.methods()
			.forEach((method) -> methods.computeIfAbsent(service.contract().name(), (name) -> new TreeSet<>())
				.add(method.name())));
		settings.keys().check(methods);
		Map<Contract, Map<ContractMethod, AccessRule>> explicit = new LinkedHashMap<>();
		services.forEach((service) -> explicit.put(service.contract(), rules(settings, service)));
		Decisions decided = new Decisions(services, explicit,
				defaultRule(settings.properties(), explicit.values().stream().anyMatch((rules) -> !rules.isEmpty())));
		this.check.accept(decided, settings);
		return decided;
	}

	private AccessRule defaultRule(SecurityProperties properties, boolean hasRules) {
		if (properties.defaultRule() != null) {
			return AccessRule.of(properties.defaultRule());
		}
		if (hasRules) {
			return AccessRule.of(DefaultRule.AUTHENTICATED);
		}
		return (this.secured || !properties.identities().isEmpty()) ? AccessRule.IMPLIED : AccessRule.OPEN;
	}

	public void use(Decisions decisions) {
		this.decisions = decisions;
		this.listener.run();
	}

	/**
	 * Require that some caller can call each method.
	 * @param granted the permissions that certificates grant
	 */
	public void requireReachable(Decisions decisions, Set<String> granted) {
		Optional<String> unreachable = decisions.explicit()
			.values()
			.stream()
			.flatMap((rules) -> rules.entrySet().stream())
			.filter((rule) -> !rule.getValue().canBeMetBy(granted)
					&& !this.behindFilterChain.test(rule.getKey().service()))
			.map((rule) -> rule.getKey().route())
			.min(Comparator.naturalOrder());
		if (unreachable.isPresent()) {
			throw new FailureAnalyzedException(
					"No caller can ever call '%s': it requires permissions that no token or certificate can grant."
						.formatted(unreachable.get()),
					"""
							Do one of:
							- set '%s.issuer-uri' to the issuer whose tokens grant these permissions;
							- grant the permissions to certificates under '%s'.""".formatted(JwtProperties.PREFIX,
							SecurityKeys.IDENTITIES));
		}
	}

	/**
	 * Require that no implied rule makes a method unusable, on a node whose RPC callers
	 * are all anonymous.
	 */
	public void requireNoImpliedRule() {
		Decisions now = this.decisions;
		if (now.otherwise().implied() && !now.applicationServices()
			.allMatch((service) -> this.behindFilterChain.test(service.contract().name()))) {
			throw new FailureAnalyzedException(
					"Methods without an access rule require authentication, because the application has an issuer, method security or '%s'. But this node can verify neither tokens nor client certificates."
						.formatted(SecurityKeys.IDENTITIES),
					"""
							Do one of:
							- set '%s.issuer-uri', or enable mutual TLS;
							- set '%s.default-rule' to 'permit', so that any caller may call these methods."""
						.formatted(JwtProperties.PREFIX, SecurityKeys.PREFIX));
		}
	}

	public Decisions now() {
		return this.decisions;
	}

	private static Map<ContractMethod, AccessRule> rules(RuleSettings settings, ExportedContract service) {
		Contract contract = service.contract();
		AnnotatedRules annotated = new AnnotatedRules(service);
		Map<ContractMethod, AccessRule> rules = new HashMap<>();
		for (ContractMethod method : contract.methods()) {
			AccessRule set = settings.of(contract, method);
			AccessRule nearest = (set != null) ? set : annotated.ofMethod(method);
			if (nearest != null) {
				rules.put(method, nearest);
			}
		}
		List<ContractMethod> others = contract.methods()
			.stream()
			.filter((method) -> !rules.containsKey(method))
			.toList();
		if (others.isEmpty()) {
			return rules;
		}
		AccessRule set = settings.of(contract);
		AccessRule common = (set != null) ? set : annotated.ofTypes();
		DefaultRule chosen = Objects.requireNonNullElse(settings.properties().defaultRule(), DefaultRule.AUTHENTICATED);
		for (ContractMethod method : others) {
			AccessRule ofName = ofJavaName(settings, contract, method);
			if (ofName != null) {
				rules.put(method, ((common != null) ? common : AccessRule.of(chosen)).and(ofName.all()));
			}
			else if (common != null) {
				rules.put(method, common);
			}
		}
		return rules;
	}

	/** Return the rule in the properties of the overload that has kept the Java name. */
	private static @Nullable AccessRule ofJavaName(RuleSettings settings, Contract contract, ContractMethod method) {
		return contract.methods()
			.stream()
			.filter((other) -> other.name().equals(method.javaMethod().getName()))
			.findFirst()
			.map((other) -> settings.of(contract, other))
			.orElse(null);
	}

	/**
	 * Return whether the application restricts any call.
	 * @return whether there is a rule, or a default rule that does not permit everything
	 */
	public boolean areSet() {
		Decisions now = this.decisions;
		return !now.otherwise().isOpen() || now.explicit().values().stream().anyMatch((rules) -> !rules.isEmpty());
	}

	/**
	 * The rules in force.
	 *
	 * @param services the exported contracts; empty until they are read
	 * @param explicit the rules from properties and annotations
	 * @param otherwise the rule of all other methods
	 */
	public record Decisions(List<ExportedContract> services, Map<Contract, Map<ContractMethod, AccessRule>> explicit,
			AccessRule otherwise) {

		/** Return the rule of a method of an exported contract. */
		public AccessRule of(Contract contract, ContractMethod method) {
			return this.explicit.getOrDefault(contract, Map.of()).getOrDefault(method, this.otherwise);
		}

		/** Return the exported contracts, without the built-in ones. */
		public Stream<ExportedContract> applicationServices() {
			return this.services.stream().filter((service) -> !service.contract().isBuiltIn());
		}

		/** Return the methods of a contract to which the default rule applies. */
		public Stream<ContractMethod> withoutRule(Contract contract) {
			Map<ContractMethod, AccessRule> rules = this.explicit.getOrDefault(contract, Map.of());
			return contract.methods().stream().filter((method) -> !rules.containsKey(method));
		}

		/**
		 * Return the methods that only the default rule closes to anonymous HTTP callers.
		 * @param contracts selects contracts by name
		 * @return the routes of the methods, sorted
		 */
		public List<String> closedByDefault(Predicate<String> contracts) {
			return this.otherwise.overHttp().isOpen() ? List.of()
					: this.explicit.keySet()
						.stream()
						.filter((contract) -> contracts.test(contract.name()))
						.flatMap(this::withoutRule)
						.map(ContractMethod::route)
						.sorted()
						.distinct()
						.toList();
		}

		public int count(Contract contract) {
			return this.explicit.getOrDefault(contract, Map.of()).size();
		}

	}

}
