package io.rpcnet.internal.call;

import java.util.Locale;

/**
 * Why a call is sent again.
 */
public enum RetryReason {

	/** The call was not sent, or refused without being executed. */
	UNEXECUTED,

	/** The connection was lost, or the node stopped before it could answer. */
	LOST,

	/** The node has fallen silent. It may still answer. */
	SILENT,

	/** The node answered with an error that is marked as retryable. */
	REFUSED,

	/** The node did not answer within the attempt timeout. */
	TIMEOUT;

	/**
	 * Return the value of the meter's tag.
	 */
	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT);
	}

}
