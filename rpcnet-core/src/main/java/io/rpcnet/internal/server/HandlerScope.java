package io.rpcnet.internal.server;

import io.rpcnet.RpcContext;

/**
 * Binds a resource to the thread of a blocking handler until its result is serialized.
 */
@FunctionalInterface
public interface HandlerScope {

	/**
	 * Bind the resource. The context of the call is current.
	 * @return releases the resource, on the same thread
	 */
	RpcContext.Scope open();

}
