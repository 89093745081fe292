package io.rpcnet.internal.readiness;

import java.time.Duration;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * Delays the end of a condition: once met, it counts as met until it has failed for some
 * time. A member that is briefly lost or replaced then has no effect. The start of the
 * condition is not delayed. Not thread-safe.
 */
final class Damping {

	private final long gracePeriod;

	private final LongSupplier clock;

	private boolean met;

	private @Nullable Long failingSince;

	/**
	 * Create damping for a condition that has not been met yet.
	 * @param gracePeriod how long the condition may fail; zero for no damping
	 * @param clock the time in nanoseconds, from any origin
	 */
	Damping(Duration gracePeriod, LongSupplier clock) {
		this.gracePeriod = gracePeriod.toNanos();
		this.clock = clock;
	}

	/**
	 * Update the condition, and return whether it counts as met.
	 */
	boolean damp(boolean condition) {
		if (condition) {
			this.met = true;
			this.failingSince = null;
		}
		else if (this.met) {
			long now = this.clock.getAsLong();
			this.failingSince = (this.failingSince != null) ? this.failingSince : now;
			this.met = now - this.failingSince < this.gracePeriod;
		}
		return this.met;
	}

	/**
	 * Forget that the condition was met, so that the next update counts without delay.
	 */
	void forget() {
		this.met = false;
	}

}
