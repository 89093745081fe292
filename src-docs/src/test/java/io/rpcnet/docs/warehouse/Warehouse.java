package io.rpcnet.docs.warehouse;

import io.rpcnet.RpcContract;

@RpcContract(name = "shop.Warehouse")
interface Warehouse {

	// tag::method[]
	void take(String item, int quantity) throws OutOfStockException;
	// end::method[]

}
