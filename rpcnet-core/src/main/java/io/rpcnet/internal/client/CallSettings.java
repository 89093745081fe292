package io.rpcnet.internal.client;

import java.time.Duration;
import java.util.Map;

/**
 * The settings of one method. A call may override them.
 *
 * @param timeout the time limit of a call
 * @param timeoutKey the setting or annotation that the time limit comes from
 * @param wholeStream whether the limit covers a whole stream, and not just its first item
 * @param tags the tags that the node must have
 * @param retry when its calls are sent again
 */
public record CallSettings(Duration timeout, String timeoutKey, boolean wholeStream, Map<String, String> tags,
		RetryPolicy retry) {

	public CallSettings {
		tags = Map.copyOf(tags);
	}

}
