package io.rpcnet.internal.call;

import java.util.Locale;

/**
 * Why a call is retried.
 */
public enum RetryReason {

	/** The call was not sent, or rejected without being executed. */
	UNEXECUTED,

	/** The connection was lost, or the node stopped before it could respond. */
	LOST,

	/** The node is unresponsive. It may still respond. */
	SILENT,

	/** The node responded with an error that is marked as retryable. */
	REFUSED,

	/** The node did not respond within the attempt timeout. */
	TIMEOUT;

	/**
	 * Return the value of the meter's tag.
	 */
	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT);
	}

}
