package io.rpcnet.docs.warehouse;

import io.rpcnet.RpcError;

// tag::error[]
@RpcError(type = "shop/out-of-stock")
class OutOfStockException extends RuntimeException {

	private final String item;

	private final int left;

	OutOfStockException(String item, int left) {
		super("Only %d of '%s' left.".formatted(left, item));
		this.item = item;
		this.left = left;
	}

	String getItem() {
		return this.item;
	}

	int getLeft() {
		return this.left;
	}

}
// end::error[]
