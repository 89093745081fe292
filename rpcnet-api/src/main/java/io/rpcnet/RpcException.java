package io.rpcnet;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * The failure of a call, with a status that both sides see.
 * <p>
 * A handler throws or emits it to fail a call on purpose. The caller gets the status, the
 * message and the type. Stack traces and causes never leave the process.
 * <p>
 * A client gets it for every failed call: when the other side refuses the call, when the
 * connection is lost, and when there is no node.
 *
 * @since 0.1.0
 */
public class RpcException extends RuntimeException {

	private final RpcStatus status;

	private final String type;

	private final boolean retryable;

	private final @Nullable String requestId;

	private final @Nullable Duration retryAfter;

	/**
	 * Create an exception that is retryable if its status is.
	 * @param status the status of the call
	 * @param message what happened, what was expected and how to fix it; the remote side
	 * sees it
	 */
	public RpcException(RpcStatus status, String message) {
		this(status, message, null);
	}

	/**
	 * Create an exception with a cause, which stays on this side.
	 * @param status the status of the call
	 * @param message what happened, what was expected and how to fix it; the remote side
	 * sees it
	 * @param cause the cause, or null
	 */
	public RpcException(RpcStatus status, String message, @Nullable Throwable cause) {
		this(status, message, status.type(), status.isRetryable(), null, cause);
	}

	/**
	 * Create an exception with all details but the time of the next try.
	 * @param status the status of the call
	 * @param message what happened, what was expected and how to fix it
	 * @param type the kind of failure, such as {@code rpcnet/not_found}, or one of the
	 * application
	 * @param retryable whether the call may be sent to another worker
	 * @param requestId the id that both sides log, or null when the call has none
	 * @param cause the cause, or null
	 */
	public RpcException(RpcStatus status, String message, String type, boolean retryable, @Nullable String requestId,
			@Nullable Throwable cause) {
		this(status, message, type, retryable, requestId, null, cause);
	}

	/**
	 * Create an exception with all details.
	 * @param status the status of the call
	 * @param message what happened, what was expected and how to fix it
	 * @param type the kind of failure, such as {@code rpcnet/not_found}, or one of the
	 * application
	 * @param retryable whether the call may be sent to another worker
	 * @param requestId the id that both sides log, or null when the call has none
	 * @param retryAfter how long to wait before the next try, or null when unknown
	 * @param cause the cause, or null
	 */
	public RpcException(RpcStatus status, String message, String type, boolean retryable, @Nullable String requestId,
			@Nullable Duration retryAfter, @Nullable Throwable cause) {
		super(message, cause);
		this.status = status;
		this.type = type;
		this.retryable = retryable;
		this.requestId = requestId;
		this.retryAfter = retryAfter;
	}

	/**
	 * Return the status of the call.
	 * @return the status
	 */
	public RpcStatus status() {
		return this.status;
	}

	/**
	 * Return the kind of failure.
	 * @return the type, {@link RpcStatus#type()} unless the failure has its own
	 */
	public String type() {
		return this.type;
	}

	/**
	 * Return whether the call may be sent to another worker. {@link RpcStatus#ABORTED} is
	 * retryable only for a method declared idempotent.
	 * @return whether the call can be retried elsewhere
	 */
	public boolean isRetryable() {
		return this.retryable;
	}

	/**
	 * Return the id that both sides log.
	 * @return the request id, or null when the call never got one
	 */
	public @Nullable String requestId() {
		return this.requestId;
	}

	/**
	 * Return how long the other side asks to wait before the next try.
	 * @return the time, or null when it is unknown
	 */
	public @Nullable Duration retryAfter() {
		return this.retryAfter;
	}

	/**
	 * Return the class, the status, the message and the request id, for stack traces.
	 * @return the text, without what is unknown or already in the message
	 */
	@Override
	public String toString() {
		StringBuilder text = new StringBuilder(getClass().getName()).append(": ").append(this.status);
		String message = getLocalizedMessage();
		if (message != null) {
			text.append(": ").append(message);
		}
		if (this.requestId != null && (message == null || !message.contains(this.requestId))) {
			text.append(" (request id ").append(this.requestId).append(')');
		}
		return text.toString();
	}

}
