package io.rpcnet.internal.call;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.exc.MismatchedInputException;

import io.rpcnet.RpcStatus;
import io.rpcnet.internal.log.Causes;
import io.rpcnet.internal.wire.LimitException;

/**
 * Why a call has failed, as far as one side can tell.
 *
 * @param status the status that the caller sees
 * @param reason the kind of failure
 * @param subject the property, exception class, enum, token source or URL that the reason
 * refers to, or an empty string
 * @param thrown the exception whose message explains the failure, or null
 */
public record CallFailure(RpcStatus status, Reason reason, String subject, @Nullable Throwable thrown) {

	/** A shorter wait is not attributed to what the call has waited for. */
	public static final long NOTICEABLE_MILLIS = 100;

	/** Return whether a failure is a normal outcome, such as a business error. */
	public static boolean isExpected(RpcStatus status, @Nullable Throwable cause) {
		return status == RpcStatus.CANCELLED || status == RpcStatus.INVALID_ARGUMENT || status == RpcStatus.NOT_FOUND
				|| ResponseStatuses.isMapped(cause)
				|| (status == RpcStatus.ABORTED && LimitException.find(cause).equals(LimitException.STREAM_DRAIN));
	}

	/**
	 * Return whether a call has run out of time. A caller that times out cancels the
	 * call, often just before its deadline on this node.
	 */
	public static boolean isTimeout(RpcStatus status, long started, long deadline) {
		return (status == RpcStatus.CANCELLED || status == RpcStatus.DEADLINE_EXCEEDED)
				&& deadline - System.nanoTime() <= (deadline - started) / 10;
	}

	/** Return whether a codec has rejected a payload. */
	public static boolean isUndecodable(RpcStatus status, @Nullable Throwable cause) {
		return status == RpcStatus.INVALID_ARGUMENT && Causes.find(cause, JacksonException.class) != null;
	}

	/** Describe a payload that a codec has rejected, and name the enum at fault. */
	public static CallFailure ofPayload(RpcStatus status, @Nullable Throwable cause) {
		MismatchedInputException mismatch = Causes.find(cause, MismatchedInputException.class);
		Class<?> type = (mismatch != null) ? mismatch.getTargetType() : null;
		// The constant is part of a payload, so it is not recorded
		return new CallFailure(status, Reason.PAYLOAD, (type != null && type.isEnum()) ? type.getSimpleName() : "",
				null);
	}

	/** The kinds of failure. The CLI reads their names, so they must not change. */
	public enum Reason {

		/** Code on this node has thrown an exception. */
		EXCEPTION,

		/** The deadline has passed. */
		TIMEOUT,

		/**
		 * The caller has stopped waiting before the deadline, which is normal if it is
		 * rare.
		 */
		CANCELLED,

		/** This node has reached a limit. */
		LIMIT,

		/** This node has denied access. */
		DENIED,

		/** This node lacks the method. */
		UNKNOWN_METHOD,

		/** This node cannot decode the payload. */
		PAYLOAD,

		/** A call of the handler has failed. */
		NESTED,

		/** The called node has responded with an error. */
		REMOTE,

		/** The connection was lost. */
		LOST,

		/** No node was available. */
		NO_NODE,

		/** This node cannot get its token. */
		TOKEN,

		/** This node cannot fetch the keys of the issuer of a token. */
		KEYS

	}

}
