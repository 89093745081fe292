package io.rpcnet.internal.server.route;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.settings.ConfigurableNames;
import io.rpcnet.internal.settings.PropertyChecks;
import io.rpcnet.internal.settings.RelaxedName;
import io.rpcnet.internal.settings.RelaxedNameSource;
import io.rpcnet.service.HandlerProperties;

/**
 * The properties below {@code rpcnet.server.handlers.contracts}.
 *
 * @param contracts the properties of each contract, by the letters of its name
 */
public record HandlerSettings(Map<String, HandlerProperties.Contract> contracts) {

	static final String CONTRACTS = "rpcnet.server.handlers.contracts";

	/**
	 * Read the properties.
	 * @throws RuntimeException if a property names an unknown contract or method, or has
	 * an invalid value
	 */
	public static HandlerSettings read(Environment environment, RouteTable routes) {
		Map<String, Object> keys = RelaxedNameSource.keys(environment, CONTRACTS);
		if (keys.isEmpty()) {
			return new HandlerSettings(Map.of());
		}
		ConfigurableNames names = new ConfigurableNames(CONTRACTS, "exported contracts",
				routes.contracts().stream().map(Contract::name).distinct().sorted().toList(),
				"In YAML, write a name with dots as \"[text.WordCount]\". In an "
						+ "environment variable, write it as TEXTWORDCOUNT.");
		Map<String, String> namesByKey = names.namesByKey(keys.keySet());
		namesByKey.keySet()
			.forEach((key) -> ConfigurableNames.requireComponents(keys.get(key), HandlerProperties.Contract.class,
					ConfigurableNames.key(CONTRACTS, key), "a contract"));
		HandlerSettings settings = new HandlerSettings(
				RelaxedNameSource.bind(environment, CONTRACTS, HandlerProperties.Contract.class));
		namesByKey
			.forEach((key, name) -> settings.check(ConfigurableNames.key(CONTRACTS, key), keys.get(key), name, routes));
		return settings;
	}

	private void check(String path, @Nullable Object keys, String name, RouteTable routes) {
		requirePositive(contract(name).maxConcurrentRequests(), path + ".max-concurrent-requests");
		Map<String, Boolean> blocking = new TreeMap<>();
		routes.applicationMethods()
			.filter((method) -> method.contractMethod().service().equals(name))
			.forEach((method) -> blocking.merge(method.contractMethod().name(), method.isInterruptible(),
					Boolean::logicalOr));
		Map<String, Object> methods = RelaxedNameSource.methodKeys(keys);
		new ConfigurableNames(path + ".methods", "methods of '%s'".formatted(name), blocking.keySet(), "")
			.namesByKey(methods.keySet())
			.forEach((key, method) -> {
				String methodPath = ConfigurableNames.key(path + ".methods", key);
				ConfigurableNames.requireComponents(methods.get(key), HandlerProperties.Method.class, methodPath,
						"a method");
				HandlerProperties.Method own = method(name, method);
				requirePositive(own.maxConcurrentRequests(), methodPath + ".max-concurrent-requests");
				PropertyChecks.require(own.interruptOnCancel() == null || blocking.getOrDefault(method, false),
						methodPath, methods.get(key),
						("'%s.%s' is reactive, suspending or @RpcNonBlocking, so it has no thread to interrupt, and is "
								+ "always cancelled with its call. Remove the property.")
							.formatted(name, method));
			});
	}

	/**
	 * Check a property that must be unset or at least 1.
	 * @param key the full name of the property
	 */
	private static void requirePositive(@Nullable Integer value, String key) {
		if (value != null) {
			PropertyChecks.positive(value, key);
		}
	}

	/**
	 * Return whether the handler of a method is interrupted when its call is cancelled.
	 * @param otherwise applies if neither the method nor its contract sets it
	 */
	boolean interrupts(ContractMethod method, boolean otherwise) {
		Boolean own = method(method.service(), method.name()).interruptOnCancel();
		return (own != null) ? own
				: Objects.requireNonNullElse(contract(method.service()).interruptOnCancel(), otherwise);
	}

	HandlerProperties.Contract contract(String name) {
		return Objects.requireNonNullElseGet(this.contracts.get(RelaxedName.of(name).letters()),
				() -> new HandlerProperties.Contract(null, Map.of(), null));
	}

	HandlerProperties.Method method(String contract, String name) {
		return Objects.requireNonNullElseGet(contract(contract).methods().get(RelaxedName.of(name).letters()),
				() -> new HandlerProperties.Method(null, null));
	}

}
