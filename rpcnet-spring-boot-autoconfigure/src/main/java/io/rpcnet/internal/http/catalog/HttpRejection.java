package io.rpcnet.internal.http.catalog;

import org.springframework.http.HttpStatus;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

/**
 * A request that is rejected before it becomes a call, with its HTTP status.
 */
public final class HttpRejection extends RpcException {

	private static final long serialVersionUID = 1;

	private final HttpStatus httpStatus;

	public HttpRejection(HttpStatus httpStatus, String message) {
		super(status(httpStatus), message, status(httpStatus).type(), false, null, null);
		this.httpStatus = httpStatus;
	}

	private static RpcStatus status(HttpStatus httpStatus) {
		return switch (httpStatus) {
			case NOT_FOUND -> RpcStatus.UNIMPLEMENTED;
			case CONTENT_TOO_LARGE -> RpcStatus.RESOURCE_EXHAUSTED;
			default -> RpcStatus.INVALID_ARGUMENT;
		};
	}

	public HttpStatus httpStatus() {
		return this.httpStatus;
	}

}
