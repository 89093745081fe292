package io.rpcnet.internal.server;

import org.jspecify.annotations.Nullable;
import org.springframework.expression.EvaluationException;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authorization.AuthorizationDeniedException;
import org.springframework.security.core.AuthenticationException;
import org.springframework.util.ClassUtils;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

/**
 * Recognizes calls that fail because of their caller: Spring Security, which is optional,
 * or the handler itself has rejected the caller.
 */
final class AccessFailures {

	private static final boolean securityPresent = ClassUtils
		.isPresent("org.springframework.security.access.AccessDeniedException", AccessFailures.class.getClassLoader());

	private AccessFailures() {
	}

	/**
	 * Map an exception of Spring Security to the failure for the caller. Return null for
	 * any other exception.
	 */
	static @Nullable RpcException map(Throwable failure, ServerCall call) {
		RpcStatus status = securityPresent ? Security.status(failure, call) : null;
		return (status != null) ? new RpcException(status, reason(status, call), failure) : null;
	}

	/**
	 * Return whether this node rejected the caller. False if another node did, which the
	 * handler had called.
	 */
	static boolean isRejection(RpcException failure) {
		return (failure.status() == RpcStatus.PERMISSION_DENIED || failure.status() == RpcStatus.UNAUTHENTICATED)
				&& !(failure instanceof NestedCallException);
	}

	/**
	 * State that a handler rejected its caller. It leaves out the handler's own message.
	 */
	static String reason(RpcStatus status, ServerCall call) {
		return ((status == RpcStatus.PERMISSION_DENIED) ? "'%s' denied access to the caller."
				: "'%s' requires authentication.")
			.formatted(call.route()) + call.caller().whyAnonymous();
	}

	private static final class Security {

		private static final String PACKAGES = "org.springframework.security.";

		private static @Nullable RpcStatus status(Throwable failure, ServerCall call) {
			if (failure instanceof AuthenticationException
					|| (isOfMethodSecurity(failure) && call.caller().principal() == null)) {
				return RpcStatus.UNAUTHENTICATED;
			}
			return (failure instanceof AccessDeniedException) ? RpcStatus.PERMISSION_DENIED : null;
		}

		// An expression such as 'principal.name' cannot be evaluated without a user
		private static boolean isOfMethodSecurity(Throwable failure) {
			return failure instanceof AuthorizationDeniedException
					|| (failure.getCause() instanceof EvaluationException && isThrownBySecurity(failure));
		}

		private static boolean isThrownBySecurity(Throwable failure) {
			StackTraceElement[] frames = failure.getStackTrace();
			return frames.length > 0 && frames[0].getClassName().startsWith(PACKAGES);
		}

	}

}
