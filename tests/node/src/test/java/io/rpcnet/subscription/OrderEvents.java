package io.rpcnet.subscription;

import reactor.core.publisher.Flux;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;

// tag::contract[]
@RpcContract(name = "shop.OrderEvents")
interface OrderEvents {

	@RpcMethod(idempotent = true, timeout = "none")
	Flux<OrderEvent> after(long position);

}
// end::contract[]
