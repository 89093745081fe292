package io.rpcnet.internal.server;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.CallFailure;
import io.rpcnet.internal.call.CallFailure.Reason;
import io.rpcnet.internal.log.Causes;
import io.rpcnet.internal.wire.NotExecutedException;

/**
 * Determines why an incoming call has failed, for the diagnosis.
 */
final class ServerFailureClassifier {

	private static final String THREADS = "rpcnet.server.handlers.max-threads";

	private ServerFailureClassifier() {
	}

	static @Nullable CallFailure classify(ServerCall call, RpcStatus status, @Nullable Throwable cause) {
		if (call.isLimited() && CallFailure.isTimeout(status, call.started(), call.deadline())) {
			return failure(RpcStatus.DEADLINE_EXCEEDED, Reason.TIMEOUT, "", null);
		}
		if (CallFailure.isUndecodable(status, cause) && !call.hasReadArguments()) {
			return failure(status, Reason.PAYLOAD, "", null);
		}
		if (cause == null || CallFailure.isExpected(status, cause)) {
			return null;
		}
		if (call.hasBegun() && hasFailedNestedCall(cause)) {
			return failure(status, Reason.NESTED, "", null);
		}
		if (call.isHandlerRejected() || cause instanceof NotExecutedException) {
			return rejection(status, cause);
		}
		if (status == RpcStatus.UNAUTHENTICATED || status == RpcStatus.PERMISSION_DENIED) {
			return failure(status, Reason.DENIED, "", cause);
		}
		Throwable thrown = (status == RpcStatus.INTERNAL && cause.getCause() != null) ? cause.getCause() : cause;
		return failure(status, Reason.EXCEPTION, thrown.getClass().getName(), thrown);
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
			String property = CallFailure.property(cause);
			return failure(status, Reason.LIMIT, property.isEmpty() ? THREADS : property, null);
		}
		// Otherwise, the node drains, and another one takes the call
		return (status != RpcStatus.UNIMPLEMENTED) ? null : failure(status, Reason.UNKNOWN_METHOD, "", cause);
	}

	private static CallFailure failure(RpcStatus status, Reason reason, String subject, @Nullable Throwable thrown) {
		return new CallFailure(status, reason, subject, "", thrown);
	}

}
