package io.rpcnet.internal.server;

import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedByInterruptException;
import java.util.concurrent.CancellationException;

import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.CallFailure;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.call.WrappedFailures;
import io.rpcnet.internal.log.Causes;
import io.rpcnet.internal.server.route.ServiceMethod;

/**
 * The kinds of failure of a handler whose call has already ended. Such a failure is not
 * mapped to a status, because that would run the application's mappers.
 */
enum LateFailure {

	/** It would have been an ordinary response, such as a business error. */
	RESPONSE,

	/** It only reports that the call was cancelled or has timed out. */
	CANCELLATION,

	/** An unchecked exception, which a mapper may have turned into a response. */
	UNCHECKED,

	/** Any other failure, such as that of a wait for a connection. */
	OTHER;

	static LateFailure of(Throwable failure, @Nullable ServiceMethod method) {
		Throwable thrown = WrappedFailures.unwrap(UserCodeErrors.described(Exceptions.unwrap(failure)));
		if (Causes.of(thrown).anyMatch(LateFailure::isCancellation)) {
			return CANCELLATION;
		}
		if (isExpected(thrown) || (method != null && method.errors().isBusinessError(thrown))) {
			return RESPONSE;
		}
		return Causes.of(thrown)
			.allMatch(
					(cause) -> (cause instanceof RpcException) ? isExpected(cause) : cause instanceof RuntimeException)
							? UNCHECKED : OTHER;
	}

	// Not ClosedByInterruptException: the channel stays closed for later calls
	private static boolean isCancellation(Throwable cause) {
		return cause instanceof InterruptedException || cause instanceof CancellationException
				|| cause.getClass() == InterruptedIOException.class || (cause instanceof RpcException known
						&& (known.status() == RpcStatus.CANCELLED || known.status() == RpcStatus.DEADLINE_EXCEEDED));
	}

	/**
	 * Return whether an interrupt has caused a failure that has no
	 * {@link InterruptedException} as its cause. Sockets on virtual threads and some
	 * drivers throw such exceptions.
	 * @param justInterrupted whether the handler was interrupted shortly before
	 */
	static boolean isOfInterrupt(Throwable thrown, boolean justInterrupted) {
		// A read on a platform thread ignores the interrupt, and may time out just then
		return Causes.include(thrown, ClosedByInterruptException.class)
				|| (justInterrupted && !Causes.include(thrown, SocketTimeoutException.class));
	}

	private static boolean isExpected(Throwable thrown) {
		return thrown instanceof RpcException known && CallFailure.isExpected(known.status(), known);
	}

	/** Return whether the handler has probably done its work, instead of only waiting. */
	boolean followsWork() {
		return this == RESPONSE || this == UNCHECKED;
	}

	boolean needsWarning() {
		return this == UNCHECKED || this == OTHER;
	}

}
