package io.rpcnet.internal.server.limit;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.server.limit.RequestLimits.Slots;

/**
 * The limit of a method or of a contract. Thread-safe.
 *
 * @param property the property that sets it
 * @param message the message of a rejected call
 * @param parent the limit of the contract that also applies, or null
 */
public record HandlerLimit(Slots slots, String property, String message, @Nullable HandlerLimit parent) {

	/** Take a slot of each limit. Return the limit that has none, or null. */
	public @Nullable HandlerLimit tryTake() {
		if (!this.slots.take()) {
			return this;
		}
		HandlerLimit reached = (this.parent != null) ? this.parent.tryTake() : null;
		if (reached != null) {
			this.slots.giveBack();
		}
		return reached;
	}

	public void giveBack() {
		if (this.parent != null) {
			this.parent.giveBack();
		}
		this.slots.giveBack();
	}

}
