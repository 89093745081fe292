package io.rpcnet.internal.client;

import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.RetryReason;
import io.rpcnet.internal.wire.RemoteFailure;

/**
 * Determines whether the failure of an attempt allows a retry. {@link RetryCoordinator}
 * decides how often and how soon.
 */
final class RetryClassifier {

	private RetryClassifier() {
	}

	/**
	 * Classify a failure.
	 * @param hasOtherNode whether another node can take the call that this node rejected
	 * @return the reason for a retry, or null if the call must not be retried
	 */
	static @Nullable RetryReason classify(ClientCall call, RemoteFailure failure, BooleanSupplier hasOtherNode) {
		if (call.isBroadcast()) {
			return null;
		}
		if (failure.kind() == RemoteFailure.Kind.UNSENT) {
			return failure.isWithoutWorker() ? null : RetryReason.UNEXECUTED;
		}
		if (call.isSettled()) {
			return null;
		}
		if ((failure.isRejected() || failure.isNotForwarded())
				&& (failure.isWithoutMemory() || hasOtherNode.getAsBoolean())) {
			return RetryReason.UNEXECUTED;
		}
		if (!call.retryPolicy().allowsRetries()) {
			return null;
		}
		if (failure.isInterrupted()) {
			return RetryReason.LOST;
		}
		// Only a node's response counts: a call that found no node, here or on a
		// director, has already waited for one
		boolean responded = failure.kind() == RemoteFailure.Kind.RESPONSE && !failure.isNotForwarded();
		return (responded && ClientFailures.decode(call, failure.cause()).isRetryable()) ? RetryReason.REFUSED : null;
	}

	/**
	 * Return whether a node has rejected a call that any other node could still execute.
	 */
	static boolean isRejected(ClientCall call, RemoteFailure failure) {
		return !call.isBroadcast() && !call.isSettled() && failure.isRejected();
	}

	/** Return whether a node has rejected a call because it does not have the method. */
	static boolean lacksMethod(ClientCall call, RemoteFailure failure) {
		return failure.hasStatus(RpcStatus.UNIMPLEMENTED) && isRejected(call, failure);
	}

	/** Return whether a call may be retried although a node may be executing it. */
	static boolean allowsDuplicates(ClientCall call) {
		return call.retryPolicy().allowsRetries() && !call.isBroadcast();
	}

}
