package io.rpcnet.benchmarks.overload;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;

/**
 * Works for a known time. Idempotent, so that refused calls are sent again as far as the
 * client's budget allows.
 */
@RpcContract(name = "benchmarks.Work")
interface Work {

	@RpcMethod(idempotent = true)
	int work(int value);

}
