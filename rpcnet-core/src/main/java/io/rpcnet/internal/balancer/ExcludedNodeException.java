package io.rpcnet.internal.balancer;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

/**
 * Prevents a request to a connected node. Nothing was sent, so another node can be tried.
 */
public final class ExcludedNodeException extends RpcException {

	public ExcludedNodeException(String message) {
		super(RpcStatus.UNAVAILABLE, message);
	}

}
