package io.rpcnet.internal.server;

import org.jspecify.annotations.Nullable;
import org.springframework.security.access.AccessDeniedException;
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
	static @Nullable RpcException map(Throwable failure, String route) {
		return securityPresent ? Security.map(failure, route) : null;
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
	 * Return a sentence that states that a handler rejected its caller. It leaves out the
	 * handler's own message.
	 */
	static String reason(RpcStatus status, String route) {
		return ((status == RpcStatus.PERMISSION_DENIED) ? "'%s' denied access to the caller."
				: "'%s' requires authentication.")
			.formatted(route);
	}

	private static final class Security {

		private static @Nullable RpcException map(Throwable failure, String route) {
			RpcStatus status = (failure instanceof AccessDeniedException) ? RpcStatus.PERMISSION_DENIED
					: (failure instanceof AuthenticationException) ? RpcStatus.UNAUTHENTICATED : null;
			return (status != null) ? new RpcException(status, reason(status, route), failure) : null;
		}

	}

}
