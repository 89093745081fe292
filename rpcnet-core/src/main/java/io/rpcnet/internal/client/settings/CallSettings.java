package io.rpcnet.internal.client.settings;

import java.time.Duration;
import java.util.Map;

import io.rpcnet.internal.contract.ContractMethod;

/**
 * The settings of one method. A call may override them.
 *
 * @param timeout the time limit of a call
 * @param timeoutKey the property or annotation that the time limit comes from
 * @param wholeStream whether the limit covers a whole stream, and not just its first item
 * @param tags the tags that the node must have
 * @param retry when its calls are retried
 */
public record CallSettings(Duration timeout, String timeoutKey, boolean wholeStream, Map<String, String> tags,
		RetryPolicy retry) {

	/** The default of {@code rpcnet.client.timeout}. */
	public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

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

	/** Return whether neither a property nor an annotation has changed the timeout. */
	public boolean hasDefaultTimeout() {
		return this.timeoutKey.equals(CLIENT_TIMEOUT) && this.timeout.equals(DEFAULT_TIMEOUT);
	}

	public CallSettings withTags(Map<String, String> tags) {
		return new CallSettings(this.timeout, this.timeoutKey, this.wholeStream, tags, this.retry);
	}

}
