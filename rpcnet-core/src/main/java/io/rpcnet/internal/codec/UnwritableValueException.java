package io.rpcnet.internal.codec;

import io.rpcnet.RpcException;

/**
 * A value of this application cannot be serialized, which is no fault of the receiver.
 */
public final class UnwritableValueException extends RpcException {

	private static final long serialVersionUID = 1;

	UnwritableValueException(RpcException failure) {
		super(failure);
	}

}
