package io.rpcnet.internal.context;

import io.rpcnet.RpcContext;

/**
 * The thread-locals of the code that runs for an outgoing call. In the Reactor context of
 * that code, its key is this interface.
 */
public interface ThreadScope {

	/**
	 * Give this thread the values, and hide its own.
	 * @return the scope, to be closed on the same thread
	 */
	RpcContext.Scope enter();

	/**
	 * Return whether this thread has the values, apart from what its code has changed.
	 */
	boolean isEntered();

}
