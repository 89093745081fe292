package io.rpcnet.benchmarks.chaos;

import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;

/**
 * Two methods that do the same: wait, and return the id of the call. Only one of them may
 * be executed again.
 */
interface ChaosWork {

	@RpcMethod(idempotent = true)
	Mono<Integer> idempotent(int id, int millis);

	Mono<Integer> other(int id, int millis);

	/**
	 * The methods as workers execute them.
	 */
	@RpcContract(name = "chaos.Worker")
	interface OfWorker extends ChaosWork {

		@RpcMethod(oneway = true)
		Mono<Void> oneWay(int id, int millis);

	}

	/**
	 * The methods as directors pass them on to workers.
	 */
	@RpcContract(name = "chaos.Director")
	interface OfDirector extends ChaosWork {

	}

}
