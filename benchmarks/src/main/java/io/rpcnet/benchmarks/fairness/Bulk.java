package io.rpcnet.benchmarks.fairness;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.benchmarks.echo.EchoRecord;

/**
 * Small calls, and what is carried beside them.
 */
@RpcContract(name = "benchmarks.Bulk")
interface Bulk {

	Mono<EchoRecord> record(EchoRecord value);

	Mono<byte[]> download(int bytes);

	Mono<Integer> upload(byte[] bytes);

	Flux<EchoRecord> read(int records);

	Mono<Integer> write(Flux<EchoRecord> records);

}
