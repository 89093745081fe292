package io.rpcnet.benchmarks.harness;

import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;

/**
 * The reactive contract of the overload and load balancing benchmarks.
 */
@RpcContract(name = "benchmarks.Work")
public interface WorkCalls {

	Mono<Integer> work(int value);

}
