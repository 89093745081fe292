package io.rpcnet.internal.credentials;

import java.util.Map;

import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.context.CallLocalAccessor;
import io.rpcnet.internal.context.ThreadLocals;

/**
 * The caller of a request on WebFlux, as a value of its Reactor context. Context
 * propagation copies the user and the exchange between threads and contexts, but never
 * this value.
 */
public final class RequestCaller {

	private RequestCaller() {
	}

	/** Add the caller that the filters of a request have written to its context. */
	@SuppressWarnings("try")
	public static Context putInto(Context request) {
		// The thread may have served another request, whose result this one has awaited
		try (RpcContext.Scope scope = ThreadLocals.only(request)) {
			return request.put(RequestCaller.class, RpcContext.capture());
		}
	}

	/** Return the captured context of a request, or null outside of one. */
	static @Nullable RpcContext of(ContextView reactor) {
		return reactor.getOrDefault(RequestCaller.class, null);
	}

	/**
	 * Return the {@link RpcCallLocal} values of a request on either web stack.
	 * @return the values by bean, or null for none
	 */
	public static @Nullable Map<RpcCallLocal<?>, Object> values(ContextView reactor) {
		RpcContext request = of(reactor);
		return CallLocalAccessor.of((request != null) ? InternalRpcContext.values(request) : reactor);
	}

}
