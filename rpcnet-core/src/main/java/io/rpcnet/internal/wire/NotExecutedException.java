package io.rpcnet.internal.wire;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

/**
 * Thrown when a call was certainly not executed. It may then be sent to another node,
 * even if it is not idempotent. An ERROR frame has {@code "executed":false} for it.
 */
public final class NotExecutedException extends RpcException {

	/**
	 * The type of the failure with which a director rejects a call from another region,
	 * because its own region has no worker for it.
	 */
	static final String NO_WORKER = "rpcnet/no_worker";

	/**
	 * The type of the failure with which a node rejects a large request, because payloads
	 * take all memory that they may have.
	 */
	public static final String NO_MEMORY = "rpcnet/no_memory";

	/** The type of the failure with which a node that is not ready rejects a call. */
	public static final String NOT_READY = "rpcnet/not_ready";

	/**
	 * Create the failure of a call that was rejected or not sent.
	 * @param message what happened, and what to do
	 * @param requestId the request id, or null if it is not known
	 */
	public NotExecutedException(String message, @Nullable String requestId) {
		this(RpcStatus.UNAVAILABLE, message, RpcStatus.UNAVAILABLE.type(), requestId);
	}

	private NotExecutedException(RpcStatus status, String message, String type, @Nullable String requestId) {
		super(status, message, type, true, requestId, null);
	}

	private NotExecutedException(LimitException limit, String message) {
		super(RpcStatus.RESOURCE_EXHAUSTED, message, RpcStatus.RESOURCE_EXHAUSTED.type(), true, null, limit);
	}

	/**
	 * Create the response to a call of a method that this node does not have.
	 * @param message what is missing
	 * @return the failure
	 */
	public static NotExecutedException withoutMethod(String message) {
		return new NotExecutedException(RpcStatus.UNIMPLEMENTED, message, RpcStatus.UNIMPLEMENTED.type(), null);
	}

	/**
	 * Create the response to a call that arrives while this node is at capacity.
	 * @param message what it has reached, without a full stop
	 * @param property the property that sets the limit
	 * @return the failure
	 */
	public static NotExecutedException atCapacity(String message, String property) {
		return new NotExecutedException(new LimitException(property),
				message + ", the limit set by '" + property + "': try again later, or on another node.");
	}

	/**
	 * Create the response to a call that arrives while this node is not ready.
	 * @param reason why it is not ready, as a clause
	 * @return the failure
	 */
	public static NotExecutedException notReady(String reason) {
		return new NotExecutedException(RpcStatus.UNAVAILABLE,
				("The node is not ready because %s. Its "
						+ "'rpcnet.lifecycle.readiness-mode' is 'strict': try again later, or on another node.")
					.formatted(reason),
				NOT_READY, null);
	}

	/**
	 * Create the response to a large request for which this node has no memory.
	 * @param message what happened, and what to do
	 * @return the failure
	 */
	public static NotExecutedException withoutMemory(String message) {
		return new NotExecutedException(RpcStatus.UNAVAILABLE, message, NO_MEMORY, null);
	}

	/**
	 * Create the response to a call from another region for which this one has no worker.
	 * @param contract the name of the called contract
	 * @param requestId the request id, or null if it is not known
	 * @return the failure
	 */
	public static NotExecutedException withoutWorker(String contract, @Nullable String requestId) {
		return new NotExecutedException(RpcStatus.UNAVAILABLE,
				"No worker in this region accepts calls to '%s'.".formatted(contract), NO_WORKER, requestId);
	}

}
