package io.rpcnet.internal.client;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.rsocket.RSocketErrorException;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcClientInterceptor;
import io.rpcnet.internal.call.CallFailure;
import io.rpcnet.internal.call.CallFailure.Reason;
import io.rpcnet.internal.call.Deadlines;
import io.rpcnet.internal.call.ResponseStatuses;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.client.settings.RetryPolicy;
import io.rpcnet.internal.codec.MethodErrors;
import io.rpcnet.internal.credentials.CachedToken;
import io.rpcnet.internal.log.Causes;
import io.rpcnet.internal.wire.LimitException;
import io.rpcnet.internal.wire.WireErrors;

/**
 * Translates the failures of an outgoing call to the exceptions that the caller gets, and
 * to their reasons for the diagnosis.
 */
final class ClientFailures {

	static final String NULL_RESULT = "It is or contains null, which the caller's Kotlin type forbids: declare that type with '?'.";

	/** A call with less time cannot wait for a node. */
	private static final long NO_TIME = TimeUnit.MILLISECONDS.toNanos(10);

	private ClientFailures() {
	}

	/**
	 * End a call with a failure.
	 * @param failure the failure of the called node or of this node
	 * @return the exception that the caller gets
	 */
	static Throwable fail(ClientCall call, Throwable failure) {
		Throwable translated = translate(call, failure);
		call.end((translated instanceof RpcException ex) ? ex.status() : RpcStatus.CANCELLED, translated);
		return translated;
	}

	/**
	 * End a call because local code, such as the caller's, threw an exception.
	 * @return the exception that the caller gets
	 */
	static Throwable failLocally(ClientCall call, Throwable thrown) {
		if (thrown instanceof RpcException) {
			return fail(call, thrown);
		}
		UserCodeErrors.log(call, thrown);
		return fail(call, internal(call, "The call to '%s' failed in this application: see the cause.", thrown));
	}

	private static Throwable translate(ClientCall call, Throwable failure) {
		Throwable ofStream = call.takeStreamFailure();
		if (ofStream != null) {
			return (ofStream instanceof Error)
					? internal(call, "The stream passed to '%s' failed: see the cause.", ofStream) : ofStream;
		}
		if (failure instanceof TimeoutException) {
			return deadlineExceeded(call, failure);
		}
		RpcException decoded = decode(call, failure);
		// The node may notice the deadline first, and does not know that it is inherited
		if (decoded.status() == RpcStatus.DEADLINE_EXCEEDED && call.deadline().isInherited()
				&& call.deadline().nanos() - System.nanoTime() < NO_TIME) {
			return deadlineExceeded(call, failure);
		}
		CachedToken ownToken = call.clientMethod().ownToken();
		// A rejection by a client interceptor or a handler does not invalidate the token
		if (ownToken != null && decoded.status() == RpcStatus.UNAUTHENTICATED
				&& failure instanceof RSocketErrorException && !ResponseStatuses.isMapped(decoded)) {
			ownToken.replace();
		}
		return decoded;
	}

	/** Return the failure of an attempt as the caller would get it. */
	static RpcException decode(ClientCall call, Throwable failure) {
		MethodErrors errors = call.clientMethod().codec().errors();
		return WireErrors.decode(UserCodeErrors.described(failure), call.requestId(),
				call.clientMethod().contractMethod().idempotent(), errors.details()::received, errors::declares);
	}

	static RpcException deadlineExceeded(ClientCall call, @Nullable Throwable cause) {
		// A call whose deadline had already passed has not looked for a node
		String advice = (call.node() == null && !Duration.ZERO.equals(call.deadline().limit())) ? " " + whyUnsent(call)
				: call.awaitsFirstItem() ? " If the first item may take longer, declare @RpcMethod(timeout = \"none\")."
						: "";
		String text = call.hasItems() ? "The stream of '%s' did not complete within %s.%s"
				: "No response from '%s' within %s.%s";
		return create(call, RpcStatus.DEADLINE_EXCEEDED,
				text.formatted(call.printableRoute(), call.deadline().describe(call.policy().settings()),
						call.deadline().isInherited() ? advice + CallDeadline.DETACH : advice),
				cause);
	}

	private static String whyUnsent(ClientCall call) {
		EncodedArguments arguments = call.encodedArguments();
		if (arguments != null && arguments.hasUnreadFiles()) {
			return "The files in its arguments were still being read.";
		}
		String noToken = (call.tokens() instanceof CachedToken token) ? token.obstacle() : null;
		return (noToken != null) ? noToken : call.clientMethod().selector().missing(call.tags());
	}

	/** Return the failure of a one-way call that has waited for its window in vain. */
	static RpcException tooManyUnanswered(ClientCall call) {
		return create(call, RpcStatus.UNAVAILABLE,
				("The one-way call to '%s' was not sent within %s, because too many earlier calls still wait for their handlers: "
						+ "call less often, add nodes or handler threads, or raise the timeout.")
					.formatted(call.printableRoute(), call.deadline().describe(call.policy().settings())),
				null);
	}

	/** Return the failure of a call that has completed without a required result. */
	static RpcException withoutResult(ClientMethod method) {
		return new RpcException(RpcStatus.INTERNAL,
				"Cannot read the response of '%s'. %s".formatted(method.contractMethod().route(), NULL_RESULT));
	}

	/** Return the failure of an attempt that has reached the attempt timeout. */
	static RpcException attemptTimedOut(ClientCall call) {
		RetryPolicy retry = call.retryPolicy();
		return create(call, RpcStatus.DEADLINE_EXCEEDED, "No response from '%s' within %s ('%s')."
			.formatted(call.printableRoute(), Deadlines.text(retry.attemptTimeout()), retry.attemptTimeoutKey()), null);
	}

	/** Return the failure of a call that an interceptor has not passed on in time. */
	static RpcException heldBy(ClientCall call, RpcClientInterceptor interceptor) {
		return create(call, RpcStatus.DEADLINE_EXCEEDED,
				"'%s' was not called within %s, because the interceptor %s has not passed the call on.".formatted(
						call.printableRoute(), call.deadline().describe(call.policy().settings()),
						interceptor.getClass().getName()),
				null);
	}

	/**
	 * Create a failure with the status INTERNAL.
	 * @param format the message, with {@code %s} for the route
	 */
	static RpcException internal(ClientCall call, String format, Throwable cause) {
		return create(call, RpcStatus.INTERNAL, format.formatted(call.printableRoute()), cause);
	}

	static RpcException create(ClientCall call, RpcStatus status, String message, @Nullable Throwable cause) {
		return new RpcException(status, message, status.type(), status.isRetryable(), call.requestId(), cause);
	}

	static @Nullable CallFailure classify(ClientCall call, RpcStatus ending, @Nullable Throwable cause) {
		CallDeadline deadline = call.deadline();
		boolean late = deadline.limited() && CallFailure.isTimeout(ending, deadline.begun(), deadline.nanos());
		RpcStatus status = late ? RpcStatus.DEADLINE_EXCEEDED : ending;
		if (cause != null && cause.getCause() instanceof RpcException codec
				&& CallFailure.isUndecodable(codec.status(), codec)) {
			return CallFailure.ofPayload(status, cause);
		}
		// A caller may use its deadline to end a stream
		if (CallFailure.isExpected(status, cause) || (late && call.hasItems() && !deadline.configured())) {
			return null;
		}
		boolean remote = Causes.find(cause, RSocketErrorException.class) != null;
		CachedToken token = call.clientMethod().ownToken();
		Throwable renewal = (token != null) ? token.lastFailure() : null;
		if (token != null && renewal != null
				&& (status == RpcStatus.UNAUTHENTICATED || (call.node() == null && token.now() == null))) {
			return new CallFailure(status, Reason.TOKEN, token.origin(), renewal);
		}
		if (status == RpcStatus.DEADLINE_EXCEEDED
				&& (call.node() != null || (late && deadline.nanos() - deadline.begun() < NO_TIME))) {
			boolean own = (late && deadline.configured()) || (!deadline.limited() && !remote);
			return new CallFailure(status, Reason.TIMEOUT, own ? call.policy().settings().timeoutKey() : "", null);
		}
		// The called node decides who may read its messages
		return remote
				? new CallFailure(status, Reason.REMOTE,
						(status != RpcStatus.RESOURCE_EXHAUSTED) ? "" : LimitException.find(cause), null)
				: classifyLocal(call, status, cause);
	}

	private static CallFailure classifyLocal(ClientCall call, RpcStatus status, @Nullable Throwable cause) {
		// A call that has not begun was rejected or held by an interceptor
		Reason reason = (call.started() == 0) ? Reason.EXCEPTION : switch (status) {
			case UNAVAILABLE, UNIMPLEMENTED, DEADLINE_EXCEEDED -> Reason.NO_NODE;
			case ABORTED -> Reason.LOST;
			default -> Reason.EXCEPTION;
		};
		return new CallFailure(status, reason,
				(reason == Reason.EXCEPTION && cause != null) ? cause.getClass().getName() : "", cause);
	}

}
