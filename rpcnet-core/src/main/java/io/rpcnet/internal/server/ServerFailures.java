package io.rpcnet.internal.server;

import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import reactor.core.Exceptions;
import reactor.util.context.Context;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.DroppedErrors;
import io.rpcnet.internal.call.DroppedOneWayCalls;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.call.WrappedFailures;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.security.RejectedCall;
import io.rpcnet.internal.security.RejectedCallListener;
import io.rpcnet.internal.wire.FailureOrigin;
import io.rpcnet.internal.wire.InterruptedCallException;
import io.rpcnet.internal.wire.NotExecutedException;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Ends an incoming call with a failure, and creates the error to send.
 */
final class ServerFailures {

	private static final Logger logger = LoggerFactory.getLogger(ServerCall.class);

	private ServerFailures() {
	}

	/** End a call with a failure, and return the error to send. */
	static Throwable fail(ServerCall call, Throwable failure) {
		if (call.isOneWay() && !call.preventStart()) {
			return failOneWay(call, failure);
		}
		RpcException mapped = end(call, failure);
		return WireErrors.encode(isAbortedSource(call, mapped) ? new InterruptedCallException(mapped) : mapped,
				call.requestId(), details(call, mapped), origin(call, mapped));
	}

	// The caller may resume a stream that a service passes on, as it would a direct one
	private static boolean isAbortedSource(ServerCall call, RpcException failure) {
		return failure instanceof NestedCallException && failure.status() == RpcStatus.ABORTED
				&& !failure.isBusinessError() && call.serviceMethod().contractMethod().result().many();
	}

	/**
	 * Return a failure with the status that the caller receives, as interceptors see it.
	 * An error that has aborted the response becomes a cancellation: only the response
	 * maps and logs it, possibly on another thread.
	 */
	static RpcException map(ServerCall call, Throwable failure) {
		return call.hasFailedWith(failure) ? new RpcException(RpcStatus.CANCELLED, "The call has failed.", failure)
				: mapFinal(call, failure);
	}

	/** Map the failure that ends the call, and log it if it is unexpected. */
	@SuppressWarnings("try")
	private static RpcException mapFinal(ServerCall call, Throwable failure) {
		try (RpcContext.Scope scope = CallScope.enterQuietly(call)) {
			return call.runtime().failures().map(failure, call.knownMethod(), call);
		}
	}

	/** Return the details of a failure as JSON, or null if none are sent. */
	@SuppressWarnings("try")
	private static @Nullable String details(ServerCall call, RpcException failure) {
		try (RpcContext.Scope scope = CallScope.enterQuietly(call)) {
			return call.runtime().failures().details(failure, call.knownMethod(), call);
		}
	}

	/** Log why a payload could not be encoded or decoded. Call in the call's scope. */
	static RpcException logCodecFailure(ServerCall call, RpcException failure) {
		return call.runtime().failures().log(failure, call);
	}

	private static FailureOrigin origin(ServerCall call, RpcException failure) {
		// Even before the handler, an interceptor has then called other nodes
		if (failure instanceof NestedCallException) {
			return FailureOrigin.NESTED_CALL;
		}
		if (call.isHandlerRejected() || failure instanceof NotExecutedException) {
			return FailureOrigin.REJECTION;
		}
		if (failure.isBusinessError() && !call.serviceMethod().errors().declares(failure.type())) {
			return FailureOrigin.UNDECLARED_ERROR;
		}
		return call.hasEndedBeforeHandler() ? FailureOrigin.BEFORE_HANDLER : FailureOrigin.UNKNOWN;
	}

	/**
	 * End a stream with a failure, and return the error to send. Return null if the
	 * caller's own stream failed, because that has ended the call on both sides.
	 */
	static @Nullable Throwable failStream(ServerCall call, Throwable failure) {
		if (call.hasCallerFailed()) {
			call.end(RpcStatus.CANCELLED, failure);
			return null;
		}
		return fail(call, failure);
	}

	/** End a one-way call with a failure, which is logged instead of sent. */
	private static RpcException failOneWay(ServerCall call, Throwable failure) {
		RpcException mapped = end(call, failure);
		if (!call.hasReachedHandler() || isRejection(mapped)) {
			reportDropped(call, mapped);
		}
		else if (call.isAbandoned() && mapped.status() == RpcStatus.DEADLINE_EXCEEDED) {
			reportInterrupted(call,
					("Its timeout of %d ms has passed. Raise the timeout of the call or the method, "
							+ "or remove it to let the handler finish")
						.formatted(TimeUnit.NANOSECONDS.toMillis(call.deadline() - call.started())));
		}
		else if (mapped.status() != RpcStatus.INTERNAL || !call.hasLoggedError()) {
			call.runtime().dropped().reportFailed(call.route(), call.requestId(), mapped);
		}
		return mapped;
	}

	// Validation and method security reject a call inside the proxy of the service
	private static boolean isRejection(RpcException failure) {
		return (failure.status() == RpcStatus.INVALID_ARGUMENT && !failure.isBusinessError())
				|| AccessFailures.isRejection(failure);
	}

	/** Report a one-way call that a drain has cut off, unless its caller retries it. */
	static void reportCutOff(ServerCall call) {
		if (call.preventStart()) {
			return;
		}
		if (!call.hasReachedHandler()) {
			reportDropped(call, DroppedOneWayCalls.cutOff());
		}
		else {
			reportInterrupted(call, "It was still running when 'rpcnet.lifecycle.drain-timeout' elapsed");
		}
	}

	private static void reportInterrupted(ServerCall call, String reason) {
		if (call.serviceMethod().isStoppedOnCancel()) {
			call.runtime().dropped().reportInterrupted(call.route(), call.requestId(), reason);
		}
	}

	private static void reportDropped(ServerCall call, RpcException reason) {
		call.runtime().dropped().report(call.monitor(), call.route(), call.requestId(), reason);
	}

	private static RpcException end(ServerCall call, Throwable failure) {
		RpcException mapped = mapFinal(call, failure);
		// The gate reports the callers that it does not admit
		if (call.end(mapped.status(), mapped) && call.isAdmitted() && AccessFailures.isRejection(mapped)) {
			reportAccessDenied(call, mapped.status());
		}
		return mapped;
	}

	private static void reportAccessDenied(ServerCall call, RpcStatus status) {
		RejectedCall rejected = new RejectedCall(call.route(), call.context().principal(), call.peer().certificate(),
				call.peer().address(), status, AccessFailures.reason(status, call), true);
		for (RejectedCallListener listener : call.runtime().rejections()) {
			try {
				listener.rejected(rejected);
			}
			catch (Throwable ex) {
				call.logThrown(ex);
			}
		}
	}

	/**
	 * Log a failure of a handler whose call has already ended. It is a warning if the
	 * call was cancelled, unless the failure is harmless. The diagnosis also receives it,
	 * unless an interrupt has caused it. Never throws.
	 * @param justInterrupted whether the handler was interrupted shortly before
	 */
	@SuppressWarnings("try")
	static void reportLate(ServerCall call, Throwable failure, boolean justInterrupted) {
		try (RpcContext.Scope scope = CallScope.enterQuietly(call)) {
			Throwable thrown = UserCodeErrors.described(Exceptions.unwrap(failure));
			boolean unexpected = call.isAbandoned() && LateFailure.of(thrown, call.knownMethod()).needsWarning();
			logger.atLevel(unexpected ? Level.WARN : Level.DEBUG)
				.setCause(Printable.thrown(thrown))
				.log("The handler of '{}' failed after its call had ended, request id {}", Printable.text(call.route()),
						call.requestId());
			if (unexpected && !LateFailure.isOfInterrupt(thrown, justInterrupted)) {
				call.monitor().failedLate(call, WrappedFailures.unwrap(thrown));
			}
		}
		catch (Throwable ex) {
			// A failure to log must not end a thread of the scheduler
		}
	}

	/**
	 * Add a hook to a Reactor context that logs failures after the end of a call at
	 * DEBUG. Reactor would log them as errors, although they need no action.
	 */
	static Context logDroppedErrors(Context reactor) {
		return DroppedErrors.quiet(reactor, logger, "A call failed after it had ended");
	}

}
