package io.rpcnet.internal.client.settings;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.Interaction;

/**
 * When calls are retried, although they may have been executed.
 *
 * @param maxAttempts how often a call is sent in all
 * @param backoff the delay before the first retry of a rejected call, which doubles each
 * time
 * @param budgetPercent the limit of repetitions, as a percentage of the contract's calls
 * @param attemptTimeout how long each attempt may take, or null for no limit
 * @param attemptTimeoutKey the property that the timeout comes from
 */
public record RetryPolicy(int maxAttempts, Duration backoff, int budgetPercent, @Nullable Duration attemptTimeout,
		String attemptTimeoutKey) {

	public static final RetryPolicy DEFAULT = new RetryPolicy(3, Duration.ofMillis(20), 20, null, "");

	private static final Duration LONGEST_BACKOFF = Duration.ofSeconds(1);

	/** Return this policy if it applies to a method, or else one without repetitions. */
	RetryPolicy of(ContractMethod method) {
		boolean applies = method.idempotent() && method.interaction() != Interaction.FIRE_AND_FORGET;
		return applies ? this : limitedTo(1);
	}

	/**
	 * Return a policy that sends a call less often, and lets each attempt take any time.
	 * @param attempts how often a call is sent in all, at most
	 */
	public RetryPolicy limitedTo(int attempts) {
		return new RetryPolicy(Math.min(attempts, this.maxAttempts), this.backoff, this.budgetPercent, null, "");
	}

	/** Return the policy of a director, whose caller also retries the call. */
	public RetryPolicy forwarded() {
		return limitedTo(2);
	}

	/**
	 * Return whether any call is retried.
	 */
	public boolean allowsRetries() {
		return this.maxAttempts > 1;
	}

	/**
	 * Return the delay before another attempt, in nanoseconds: random between half and
	 * all of the back-off.
	 * @param sent how often the call has been sent
	 * @param minimum the time that the node asks for, or null
	 */
	public long delay(int sent, @Nullable Duration minimum) {
		long longest = Math.max(LONGEST_BACKOFF.toNanos(), this.backoff.toNanos());
		long full = this.backoff.toNanos();
		for (int i = 1; i < sent && full < longest; i++) {
			full = Math.min(longest, 2 * full);
		}
		long delay = ThreadLocalRandom.current().nextLong(full / 2, full + 1);
		return (minimum != null) ? Math.max(minimum.toNanos(), delay) : delay;
	}

}
