package io.rpcnet.behaviour;

import io.rpcnet.RpcError;

/**
 * The business error of {@link Jobs}.
 */
@RpcError(type = "behaviour/rejected")
class JobRejectedException extends RuntimeException {

	private final String id;

	JobRejectedException(String id) {
		super("Rejected " + id);
		this.id = id;
	}

	String getId() {
		return this.id;
	}

}
