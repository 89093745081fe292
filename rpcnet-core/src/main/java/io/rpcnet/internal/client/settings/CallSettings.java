package io.rpcnet.internal.client.settings;

import java.time.Duration;
import java.util.Map;

import io.rpcnet.internal.contract.ContractMethod;

/**
 * The settings of one method. A call may override them.
 *
 * @param timeout the time limit of a call
 * @param timeoutKey the property or annotation that the time limit comes from
 * @param ofMethod whether the limit is set for the method itself. Only then does it cover
 * a whole stream or upload, and the handler of a one-way call
 * @param tags the tags that the node must have
 * @param retry when its calls are retried
 */
public record CallSettings(Duration timeout, String timeoutKey, boolean ofMethod, Map<String, String> tags,
		RetryPolicy retry) {

	/** The property of the timeout that applies last. */
	static final String CLIENT_TIMEOUT = ContractSettingsReader.CLIENT + ".timeout";

	private static final Duration LONGEST = Duration.ofDays(36_500);

	public CallSettings {
		timeout = timeout.equals(ContractMethod.NO_TIMEOUT) ? timeout : capped(timeout);
		tags = Map.copyOf(tags);
	}

	/** Return a duration that does not overflow in nanoseconds. */
	static Duration capped(Duration time) {
		return (time.compareTo(LONGEST) > 0) ? LONGEST : time;
	}

	public CallSettings withTags(Map<String, String> tags) {
		return new CallSettings(this.timeout, this.timeoutKey, this.ofMethod, tags, this.retry);
	}

}
