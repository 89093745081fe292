package io.rpcnet.internal.wire;

import org.jspecify.annotations.Nullable;

import io.rpcnet.InternalRpcException;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

/**
 * The failure of a call that a stopping server or its handler interrupts. The ERROR frame
 * does not specify {@code retryable}, because only the client knows whether the method is
 * idempotent.
 */
public final class InterruptedCallException extends RpcException {

	/**
	 * Create the failure.
	 * @param message what happened, and what to do
	 * @param limit the limit that has ended the call, or null
	 */
	public InterruptedCallException(String message, @Nullable LimitException limit) {
		super(RpcStatus.ABORTED, message, limit);
	}

	/**
	 * Create the failure of a handler that has given up.
	 * @param thrown what the handler has thrown
	 */
	public InterruptedCallException(RpcException thrown) {
		super(InternalRpcException.copyDetails(thrown, new RpcException(RpcStatus.ABORTED,
				String.valueOf(thrown.getMessage()), thrown.type(), false, null, thrown.retryAfter(), thrown)));
	}

}
