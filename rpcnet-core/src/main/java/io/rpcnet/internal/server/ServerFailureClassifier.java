package io.rpcnet.internal.server;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.CallFailure;
import io.rpcnet.internal.call.CallFailure.Reason;
import io.rpcnet.internal.log.Causes;
import io.rpcnet.internal.wire.LimitException;
import io.rpcnet.internal.wire.MissingKeysException;
import io.rpcnet.internal.wire.NotExecutedException;

/**
 * Determines why an incoming call has failed, for the diagnosis.
 */
final class ServerFailureClassifier {

	private ServerFailureClassifier() {
	}

	static @Nullable CallFailure classify(ServerCall call, RpcStatus status, @Nullable Throwable cause) {
		if (call.isLimited() && CallFailure.isTimeout(status, call.started(), call.deadline())) {
			// Only its caller knows whether a stream was meant to end at its deadline
			return call.hasItems() ? null : timeout(call);
		}
		if (CallFailure.isUndecodable(status, cause) && !call.hasReadArguments()) {
			return CallFailure.ofPayload(status, cause);
		}
		if (cause == null || CallFailure.isExpected(status, cause)) {
			return null;
		}
		if (call.hasBegun() && hasFailedNestedCall(cause)) {
			return new CallFailure(status, Reason.NESTED, "", null);
		}
		if (call.isHandlerRejected() || cause instanceof NotExecutedException) {
			return rejection(status, cause);
		}
		if (status == RpcStatus.UNAUTHENTICATED || status == RpcStatus.PERMISSION_DENIED) {
			return new CallFailure(status, Reason.DENIED, "", cause);
		}
		if (cause.getCause() instanceof MissingKeysException missing) {
			return new CallFailure(status, Reason.KEYS, missing.address(), missing);
		}
		Throwable thrown = (status == RpcStatus.INTERNAL && cause.getCause() != null) ? cause.getCause() : cause;
		return new CallFailure(status, Reason.EXCEPTION, thrown.getClass().getName(), thrown);
	}

	private static CallFailure timeout(ServerCall call) {
		boolean queued = !call.hasEndedBeforeHandler() && !call.hasReachedHandler() && call.serviceMethod().mayBlock()
				&& TimeUnit.NANOSECONDS.toMillis(call.deadline() - call.started()) >= CallFailure.NOTICEABLE_MILLIS;
		return new CallFailure(RpcStatus.DEADLINE_EXCEEDED, queued ? Reason.LIMIT : Reason.TIMEOUT,
				queued ? HandlerTask.MAX_THREADS : "", null);
	}

	// The handler may have wrapped the failure
	private static boolean hasFailedNestedCall(Throwable failure) {
		Throwable cause = failure;
		for (int i = 0; i < Causes.MAX_DEPTH && cause != null; i++, cause = cause.getCause()) {
			if (cause instanceof RpcException nested && nested.requestId() != null) {
				return !CallFailure.isExpected(nested.status(), nested);
			}
		}
		return false;
	}

	private static @Nullable CallFailure rejection(RpcStatus status, Throwable cause) {
		if (status == RpcStatus.RESOURCE_EXHAUSTED) {
			return new CallFailure(status, Reason.LIMIT, limit(cause), null);
		}
		// Otherwise, the node drains or is not ready, and another one takes the call
		return (status != RpcStatus.UNIMPLEMENTED) ? null : new CallFailure(status, Reason.UNKNOWN_METHOD, "", cause);
	}

	private static String limit(Throwable rejection) {
		String reached = LimitException.find(rejection);
		return (reached.isEmpty() && Causes.include(rejection, RejectedExecutionException.class))
				? HandlerTask.MAX_THREADS : reached;
	}

}
