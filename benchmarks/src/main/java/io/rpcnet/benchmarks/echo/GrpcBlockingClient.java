package io.rpcnet.benchmarks.echo;

import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;

import io.rpcnet.benchmarks.harness.Completion;

/**
 * A channel of Boot's gRPC starter, called as by a blocking stub that protoc generates.
 */
public final class GrpcBlockingClient extends GrpcClient {

	public GrpcBlockingClient() {
		super(false);
	}

	@Override
	public void record(EchoRecord value, Completion completion) {
		completion.succeeded(ClientCalls.blockingUnaryCall(channel(), GrpcEcho.RECORD, CallOptions.DEFAULT, value));
	}

	@Override
	public boolean isBlocking() {
		return true;
	}

}
