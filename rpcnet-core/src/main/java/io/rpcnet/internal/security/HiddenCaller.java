package io.rpcnet.internal.security;

import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;

import io.rpcnet.CallLabels;
import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;
import io.rpcnet.internal.context.ThreadLocals;

/**
 * Hides the caller that a thread works for, while the thread may run the stages of a
 * future that other callers share.
 */
public final class HiddenCaller {

	private static final @Nullable CallerContexts contexts = CallerContexts.areSupported()
			? new SpringSecurityContexts(null) : null;

	private HiddenCaller() {
	}

	/**
	 * Hide the context, the security context, the MDC and the registered thread-locals.
	 * @return the scope, to be closed on the same thread; it restores the same objects
	 */
	@SuppressWarnings("try")
	public static RpcContext.Scope open() {
		RpcContext.Scope mdc = CallLabels.hideMdc();
		RpcContext.Scope registered = ThreadLocals.replace(Context.empty(), false);
		RpcContext.Scope user = (contexts != null) ? contexts.set(Caller.NOBODY, false) : null;
		RpcContext before = RpcContext.current();
		InternalRpcContext.setCurrent(null);
		return () -> {
			try (registered; user) {
				InternalRpcContext.setCurrent(before);
			}
			finally {
				mdc.close();
			}
		};
	}

}
