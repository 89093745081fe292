package io.rpcnet.internal.proxy;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

import org.springframework.util.ClassUtils;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

/**
 * Detects results whose class is not public. The client of a public contract is in a
 * package of its own and cannot return them: the JVM would throw an error after the call
 * was executed.
 */
final class NonPublicResultCheck {

	private NonPublicResultCheck() {
	}

	/** Return whether a client of the contract cannot return the result of a method. */
	static boolean isHidden(Class<?> contract, Method method) {
		Class<?> type = method.getReturnType();
		while (type.isArray()) {
			type = type.getComponentType();
		}
		// The JVM treats a protected nested class as public
		return Modifier.isPublic(contract.getModifiers())
				&& (type.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) == 0;
	}

	/** Return the exception for a call of such a method. */
	static RpcException rejection(Class<?> contract, Method method) {
		return new RpcException(RpcStatus.INTERNAL,
				"The result %s of '%s' is not public, but the contract %s is. Make both public, or neither.".formatted(
						ClassUtils.getShortName(method.getReturnType()), method.getName(),
						ClassUtils.getShortName(contract)));
	}

}
