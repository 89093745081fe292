package io.rpcnet.internal.proxy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.client.ClientFallback;
import io.rpcnet.internal.client.ClientMethod;

/**
 * The handler of a proxy whose methods make calls.
 */
public interface ClientHandler extends InvocationHandler {

	/** Return the handler of a typed client, or null for any other object. */
	static @Nullable ClientHandler of(Object client) {
		return (Proxy.isProxyClass(client.getClass())
				&& Proxy.getInvocationHandler(client) instanceof ClientHandler handler) ? handler : null;
	}

	/** Return what a method of the proxy calls, or null if it makes no RPC call. */
	@Nullable ClientMethod find(Method method);

	/** Return the fallback of a method of the proxy, or null if it has none. */
	@Nullable ClientFallback fallback(Method method);

}
