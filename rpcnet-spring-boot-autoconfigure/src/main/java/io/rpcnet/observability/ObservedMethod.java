package io.rpcnet.observability;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.micrometer.common.KeyValue;
import io.micrometer.common.KeyValues;
import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.observability.RpcServerObservationDocumentation.LowCardinalityKeys;

/**
 * The names and low-cardinality key values of a method, which are the same for all its
 * calls with one outcome. Thread-safe.
 */
final class ObservedMethod {

	/** The routes of a director come from the network. */
	private static final int MAX_CACHED = 2000;

	private static final Map<String, ObservedMethod> byRoute = new ConcurrentHashMap<>();

	final String fullName;

	final String service;

	final String name;

	private final Map<String, KeyValues> byOutcome = new ConcurrentHashMap<>(4);

	private ObservedMethod(ContractMethod method) {
		this.service = method.service();
		this.name = method.name();
		this.fullName = this.service + "/" + this.name;
	}

	static ObservedMethod of(ContractMethod method) {
		ObservedMethod known = byRoute.get(method.route());
		if (known != null) {
			return known;
		}
		if (byRoute.size() >= MAX_CACHED) {
			byRoute.clear();
		}
		return byRoute.computeIfAbsent(method.route(), (route) -> new ObservedMethod(method));
	}

	// Clients and servers use the same keys
	KeyValues keyValues(@Nullable String outcome) {
		return this.byOutcome.computeIfAbsent((outcome != null) ? outcome : KeyValue.NONE_VALUE,
				(status) -> KeyValues.of(LowCardinalityKeys.SYSTEM.withValue("rpcnet"),
						SystemNameKey.SYSTEM_NAME.withValue("rpcnet"),
						LowCardinalityKeys.SERVICE.withValue(this.service),
						LowCardinalityKeys.METHOD.withValue(this.fullName),
						LowCardinalityKeys.STATUS.withValue(status)));
	}

}
