package io.rpcnet.behaviour;

import io.rpcnet.RpcError;

/**
 * The business error of {@link Jobs}.
 */
@RpcError(type = "behaviour/rejected")
public class JobRejectedException extends RuntimeException {

	private final String id;

	public JobRejectedException(String id) {
		super("Rejected " + id);
		this.id = id;
	}

	String getId() {
		return this.id;
	}

}
