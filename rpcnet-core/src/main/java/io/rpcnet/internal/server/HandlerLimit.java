package io.rpcnet.internal.server;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.server.RequestLimits.Slots;

/**
 * The limit of a method or of a contract. Thread-safe.
 *
 * @param message the message of a rejected call
 * @param parent the limit of the contract that also applies, or null
 */
record HandlerLimit(Slots slots, String message, @Nullable HandlerLimit parent) {

	/** Take a slot of each limit. Return the limit that has none, or null. */
	@Nullable HandlerLimit tryTake() {
		if (!this.slots.take()) {
			return this;
		}
		HandlerLimit reached = (this.parent != null) ? this.parent.tryTake() : null;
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
