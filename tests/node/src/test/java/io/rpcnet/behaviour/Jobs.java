package io.rpcnet.behaviour;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;

/**
 * A contract with one method for each interaction model. No method is idempotent.
 */
@RpcContract(name = "behaviour.Jobs")
public interface Jobs {

	/** Respond with the id of the call. */
	Mono<String> request(String id) throws JobRejectedException;

	@RpcMethod(oneway = true)
	Mono<Void> oneWay(String id);

	/** Emit the id of the call, and then {@code "end"}. */
	Flux<String> stream(String id) throws JobRejectedException;

	/** Echo the items, of which the first is the id of the call. */
	Flux<String> channel(Flux<String> items) throws JobRejectedException;

}
