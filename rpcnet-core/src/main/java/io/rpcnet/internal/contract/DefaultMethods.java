package io.rpcnet.internal.contract;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;

import org.jspecify.annotations.Nullable;

/**
 * Invokes the default methods of JDK proxies.
 */
public final class DefaultMethods {

	private DefaultMethods() {
	}

	// InvocationHandler.invokeDefault does not support interfaces that are not public
	public static @Nullable Object invoke(Object proxy, Method method, @Nullable Object[] arguments) throws Throwable {
		Class<?> type = method.getDeclaringClass();
		return MethodHandles.privateLookupIn(type, MethodHandles.lookup())
			.unreflectSpecial(method, type)
			.bindTo(proxy)
			.invokeWithArguments(arguments);
	}

}
