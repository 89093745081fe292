package io.rpcnet.internal.server;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.server.RequestLimits.Slots;

/**
 * The concurrency limits of contracts and methods. All versions of a contract share them.
 */
public final class HandlerLimits {

	private final HandlerSettings settings;

	/** By the name of the property. */
	private final Map<String, Slots> slots = new HashMap<>();

	public HandlerLimits(HandlerSettings settings) {
		this.settings = settings;
	}

	/** Return the limits that apply to a method, or null if there are none. */
	@Nullable Limit of(ContractMethod method) {
		if (this.settings.isEmpty()) {
			return null;
		}
		String contract = "%s[%s]".formatted(HandlerSettings.CONTRACTS, method.service());
		Limit ofContract = limit(method.service(), contract,
				this.settings.contract(method.service()).maxConcurrentRequests(), null);
		return limit(method.route(), contract + ".methods." + method.name(),
				this.settings.method(method.service(), method.name()).maxConcurrentRequests(), ofContract);
	}

	private @Nullable Limit limit(String subject, String path, @Nullable Integer size, @Nullable Limit parent) {
		if (size == null) {
			return parent;
		}
		return new Limit(this.slots.computeIfAbsent(path, (key) -> new Slots(size)),
				("'%s' is handling %d requests, the limit set by '%s.max-concurrent-requests': try again later, or on "
						+ "another node.")
					.formatted(subject, size, path),
				parent);
	}

	/**
	 * The limit of a method or of a contract. Thread-safe.
	 *
	 * @param message the message of a rejected call
	 * @param parent the limit of the contract that also applies, or null
	 */
	record Limit(Slots slots, String message, @Nullable Limit parent) {

		/** Take a slot of each limit. Return the limit that has none, or null. */
		@Nullable Limit tryTake() {
			if (!this.slots.take()) {
				return this;
			}
			Limit reached = (this.parent != null) ? this.parent.tryTake() : null;
			if (reached != null) {
				this.slots.giveBack();
			}
			return reached;
		}

		void takeBeyondLimit() {
			this.slots.takeBeyondLimit();
			if (this.parent != null) {
				this.parent.takeBeyondLimit();
			}
		}

		void giveBack() {
			if (this.parent != null) {
				this.parent.giveBack();
			}
			this.slots.giveBack();
		}

	}

}
