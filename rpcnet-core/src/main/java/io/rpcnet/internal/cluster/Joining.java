package io.rpcnet.internal.cluster;

import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

/**
 * The progress of joining the cluster, for calls that need another member. Thread-safe;
 * no method blocks.
 */
public interface Joining {

	/**
	 * Start membership now, for a call that is made while the application is still
	 * starting. What this node offers is published at the end of the start.
	 */
	void joinEarly();

	/**
	 * Return a future for the outcome of joining.
	 * @return completes when the members that a seed has listed are known, or no seed
	 * responds
	 */
	CompletionStage<Void> decided();

	/**
	 * Return a future for the end of joining.
	 * @return completes when the listeners have received the members that
	 * {@link #decided()} waits for
	 */
	CompletionStage<Void> settled();

	/**
	 * Return why this node is alone.
	 * @return the problem of each seed, in sentences; null when there is another member,
	 * or there are no seeds
	 */
	@Nullable String obstacle();

}
