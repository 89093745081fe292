package io.rpcnet.internal.server.route;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.server.limit.HandlerLimit;
import io.rpcnet.internal.server.limit.RequestLimits.Slots;

/**
 * The concurrency limits of contracts and methods. All versions of a contract share them.
 */
final class HandlerLimits {

	/** By the name of the property. */
	private final Map<String, Slots> slots = new HashMap<>();

	/** Return the limits that apply to a method, or null if there are none. */
	@Nullable HandlerLimit of(ContractMethod method, HandlerSettings settings) {
		String contract = HandlerSettings.CONTRACTS + "[" + method.service() + "]";
		HandlerLimit ofContract = limit(method.service(), contract,
				settings.contract(method.service()).maxConcurrentRequests(), null);
		return limit(method.route(), contract + ".methods." + method.name(),
				settings.method(method.service(), method.name()).maxConcurrentRequests(), ofContract);
	}

	private @Nullable HandlerLimit limit(String subject, String path, @Nullable Integer size,
			@Nullable HandlerLimit parent) {
		if (size == null) {
			return parent;
		}
		// After a refresh, the in-flight calls still count
		Slots kept = this.slots.computeIfAbsent(path, (key) -> new Slots(size));
		kept.resize(size);
		return new HandlerLimit(kept, path + ".max-concurrent-requests",
				("'%s' is handling %d requests, the limit set by '%s.max-concurrent-requests': try again later, or on "
						+ "another node.")
					.formatted(subject, size, path),
				parent);
	}

}
