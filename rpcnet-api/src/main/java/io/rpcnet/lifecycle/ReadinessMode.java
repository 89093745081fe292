package io.rpcnet.lifecycle;

/**
 * How callers treat a node while Spring Boot's readiness state is
 * {@code REFUSING_TRAFFIC}, as it is until all application runners have returned.
 * Broadcasts and calls to built-in services reach the node in every mode.
 *
 * @since 0.1.0
 */
public enum ReadinessMode {

	/**
	 * The node gets only the calls that no ready node can serve. Until the application
	 * first publishes a readiness state, these include calls that would fail because
	 * ready nodes are at capacity.
	 */
	LAST_RESORT,

	/** The node gets no calls, not even from its own runners. */
	STRICT,

	/** The node always counts as ready. */
	OFF

}
