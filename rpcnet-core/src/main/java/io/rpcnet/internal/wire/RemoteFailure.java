package io.rpcnet.internal.wire;

import java.nio.channels.ClosedChannelException;
import java.time.Duration;

import io.rsocket.RSocketErrorException;
import io.rsocket.frame.ErrorFrameCodec;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

/**
 * What is known of the failure of a request: the fields of its ERROR frame, or what
 * happened instead of a response. Decisions read these fields, and never the message.
 *
 * @param cause the failure from RSocket, or of this side
 * @param kind whether and how the request has reached a node
 * @param status the status
 * @param type the type, by default that of the status
 * @param message the message, or the whole data of a frame that is not JSON
 * @param requestId the request id, or null if the failure has none
 * @param origin where the call has failed
 * @param forwarded false if a director has waited for a worker in vain
 * @param retryable whether the call may be retried, or null if the frame does not say
 * @param retryAfter the time to wait before a retry, or null
 * @param business whether the frame marks a business error
 * @param limit the property of the limit that was reached, or an empty string
 * @param details the details as JSON, or null
 */
public record RemoteFailure(Throwable cause, Kind kind, RpcStatus status, String type, String message,
		@Nullable String requestId, FailureOrigin origin, boolean forwarded, @Nullable Boolean retryable,
		@Nullable Duration retryAfter, boolean business, String limit, @Nullable String details) {

	/**
	 * Examine the failure of a request.
	 * @param failure the failure from RSocket, or of this side
	 */
	public static RemoteFailure of(Throwable failure) {
		if (failure instanceof RSocketErrorException error) {
			return (error instanceof ErrorFrameException frame) ? frame.failure() : read(error);
		}
		if (failure instanceof NotExecutedException unsent) {
			return local(failure, Kind.UNSENT, unsent.status(), unsent.type(), FailureOrigin.REJECTION);
		}
		if (failure instanceof ClosedChannelException) {
			return local(failure, Kind.LOST, RpcStatus.ABORTED, RpcStatus.ABORTED.type(), FailureOrigin.UNKNOWN);
		}
		return (failure instanceof RpcException known)
				? local(failure, Kind.LOCAL, known.status(), known.type(), FailureOrigin.UNKNOWN)
				: local(failure, Kind.LOCAL, RpcStatus.INTERNAL, RpcStatus.INTERNAL.type(), FailureOrigin.UNKNOWN);
	}

	private static RemoteFailure local(Throwable failure, Kind kind, RpcStatus status, String type,
			FailureOrigin origin) {
		return new RemoteFailure(failure, kind, status, type, "", null, origin, true, null, null, false, "", null);
	}

	static RemoteFailure read(RSocketErrorException error) {
		JsonNode data = WireErrors.parse(error.getMessage());
		RpcStatus status = RpcStatus.ofErrorCode(error.errorCode());
		// Codes below APPLICATION_ERROR are errors of the connection
		boolean lost = error.errorCode() > 0 && error.errorCode() < ErrorFrameCodec.APPLICATION_ERROR;
		long retryAfter = data.path("retryAfterMillis").asLong(-1);
		return new RemoteFailure(error, lost ? Kind.LOST : Kind.RESPONSE, status,
				data.path("type").asString(status.type()),
				data.path("message")
					.asString((error.getMessage() != null) ? error.getMessage() : "The peer gave no reason"),
				data.hasNonNull("requestId") ? data.get("requestId").asString("") : null, FailureOrigin.of(data),
				data.path("forwarded").asBoolean(true),
				data.has("retryable") ? data.get("retryable").asBoolean(status.isRetryable()) : null,
				(retryAfter >= 0) ? Duration.ofMillis(retryAfter) : null,
				data.path("business").asBoolean(false)
						&& (status == RpcStatus.INVALID_ARGUMENT || status == RpcStatus.NOT_FOUND),
				data.path("limit").asString(""), data.hasNonNull("details") ? data.get("details").toString() : null);
	}

	/** Return whether a node has responded with a status. */
	public boolean hasStatus(RpcStatus status) {
		return this.kind == Kind.RESPONSE && this.status == status;
	}

	/**
	 * Return whether a node has rejected the call without executing it, so that it may go
	 * to another node even if it is not idempotent.
	 */
	public boolean isRejected() {
		return this.origin == FailureOrigin.REJECTION && (hasStatus(RpcStatus.UNAVAILABLE)
				|| hasStatus(RpcStatus.UNIMPLEMENTED) || hasStatus(RpcStatus.RESOURCE_EXHAUSTED));
	}

	/**
	 * Return whether it is unknown if the call was executed, because the connection was
	 * lost or the server stopped before it could respond.
	 */
	public boolean isInterrupted() {
		return this.kind == Kind.LOST || (hasStatus(RpcStatus.ABORTED) && this.retryable == null);
	}

	/** Return whether a node had no room for the call, whose handler has not started. */
	public boolean isAtCapacity() {
		boolean unstarted = this.origin == FailureOrigin.REJECTION || this.origin == FailureOrigin.BEFORE_HANDLER;
		return unstarted && (isWithoutMemory()
				|| (hasStatus(RpcStatus.RESOURCE_EXHAUSTED) && !Boolean.FALSE.equals(this.retryable)));
	}

	/** Return whether the call may go to a director that has other workers. */
	public boolean isNotForwarded() {
		return hasStatus(RpcStatus.UNAVAILABLE) && !this.forwarded;
	}

	/** Return whether no director of a region will execute the call. */
	public boolean isWithoutWorker() {
		return NotExecutedException.NO_WORKER.equals(this.type);
	}

	/**
	 * Return whether the node will probably have memory for the request a little later.
	 */
	public boolean isWithoutMemory() {
		return NotExecutedException.NO_MEMORY.equals(this.type);
	}

	/**
	 * Whether and how a request has reached a node.
	 */
	public enum Kind {

		/** A node has responded with an ERROR frame. */
		RESPONSE,

		/** The connection was lost before the response arrived. */
		LOST,

		/** This node has certainly not sent the request. */
		UNSENT,

		/** Any other failure of this node. */
		LOCAL

	}

}
