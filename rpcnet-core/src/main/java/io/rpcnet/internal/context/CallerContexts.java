package io.rpcnet.internal.context;

import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;

import io.rpcnet.CallIdentity;
import io.rpcnet.RpcContext;

/**
 * Sets the security context of each call, for Spring Security and handlers. An anonymous
 * call gets an empty context: otherwise its handler would see the last caller that used
 * the thread.
 */
public interface CallerContexts {

	/**
	 * Set the security context of this thread.
	 * @param caller the caller, or null for none
	 * @param ownsThread whether the thread does nothing else until the scope is closed.
	 * The context is then cleared at the end, and otherwise set back to the one before
	 * @return the scope, to be closed on the same thread
	 */
	RpcContext.Scope set(@Nullable CallIdentity caller, boolean ownsThread);

	/**
	 * Add a security context to a Reactor context.
	 * @param context the Reactor context
	 * @param caller the caller, or null for none
	 * @return the Reactor context with the security context
	 */
	Context putInto(Context context, @Nullable CallIdentity caller);

}
