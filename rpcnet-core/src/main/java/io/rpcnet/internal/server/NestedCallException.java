package io.rpcnet.internal.server;

import io.rpcnet.InternalRpcException;
import io.rpcnet.RpcException;

/**
 * The failure of a call that a handler made and did not catch, so that the handler's own
 * call fails the same way. The nested call may have been rejected without being executed.
 * The handler's call was executed, so its caller must not retry it.
 */
final class NestedCallException extends RpcException {

	private static final long serialVersionUID = 1;

	/**
	 * Create an exception that is not retryable.
	 * @param nested the failure of the nested call
	 */
	NestedCallException(RpcException nested) {
		super(InternalRpcException.copyDetails(nested, new RpcException(nested.status(),
				String.valueOf(nested.getMessage()), nested.type(), false, null, nested.retryAfter(), nested)));
	}

}
