package io.rpcnet.internal.http;

import java.util.function.Function;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.ResponseStatuses;
import io.rpcnet.internal.wire.RemoteFailure;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Decides what an HTTP caller learns about the failure of its call. Common HTTP clients
 * repeat a POST after 429 and 503, so these statuses are only for calls that may be
 * repeated. The failure of a nested call is not the caller's fault.
 *
 * @param requestId the id of the call
 * @param idempotent whether its method is idempotent
 */
record CallFailures(String requestId, boolean idempotent) implements Function<Throwable, RpcException> {

	@Override
	public RpcException apply(Throwable thrown) {
		RpcException failure = WireErrors.decode(thrown, this.requestId, this.idempotent);
		return switch (RemoteFailure.of(thrown).origin()) {
			case REJECTION, BEFORE_HANDLER, UNDECLARED_ERROR -> failure;
			case NESTED_CALL -> ofNestedCall(failure);
			case UNKNOWN -> (Problems.invitesRetry(failure) && !this.idempotent && failure.retryAfter() == null)
					? replace(failure, RpcStatus.ABORTED) : failure;
		};
	}

	private RpcException ofNestedCall(RpcException failure) {
		if (failure.isQuotaExceeded() && this.idempotent) {
			return failure;
		}
		return switch (failure.status()) {
			case UNAVAILABLE, CANCELLED, RESOURCE_EXHAUSTED ->
				replace(failure, this.idempotent ? RpcStatus.UNAVAILABLE : RpcStatus.ABORTED);
			case NOT_FOUND -> failure;
			case INVALID_ARGUMENT ->
				ResponseStatuses.isMapped(failure) ? failure : replace(failure, RpcStatus.INTERNAL);
			case DEADLINE_EXCEEDED, ABORTED -> replace(failure, failure.status());
			default -> replace(failure, RpcStatus.INTERNAL);
		};
	}

	// The message of a 5xx is only logged
	private RpcException replace(RpcException failure, RpcStatus status) {
		return new RpcException(status, failure.status() + ": " + failure.getMessage(), status.type(),
				status == RpcStatus.UNAVAILABLE, this.requestId, null);
	}

}
