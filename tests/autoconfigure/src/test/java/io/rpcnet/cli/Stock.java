package io.rpcnet.cli;

import reactor.core.publisher.Flux;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;

/**
 * A contract with all kinds of interaction.
 */
@RpcContract(name = "shop.Stock")
public interface Stock {

	@RpcMethod(idempotent = true)
	int count(String item);

	Flux<Level> watch(String item, int times);

	Flux<Long> add(Flux<Long> numbers);

	Flux<String> label(String prefix, Flux<String> items);

	@RpcMethod(oneway = true)
	void touch(String item);

	byte[] repeat(byte[] content, int times);

	@RequiresPermission("stock:write")
	String clear(Level level);

	record Level(String item, int count) {
	}

}
