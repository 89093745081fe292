package io.rpcnet.internal.server;

import io.rsocket.Payload;
import reactor.core.publisher.Flux;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.call.CallFlux;

/**
 * Decodes the items of the caller's stream. They arrive on the thread that reads frames,
 * so each signal enters the scope of the call.
 */
final class ServerRequestFlux extends CallFlux<ServerCall, Payload, Object> {

	private final ValueCodec codec;

	ServerRequestFlux(ServerCall call, ValueCodec codec, Flux<Payload> payloads) {
		super(call, ScopedFlux.of(call, payloads.onErrorMap(call::recordCallerFailure)));
		this.codec = codec;
	}

	@Override
	protected Object item(Payload payload) {
		try {
			this.call.recordRequest(payload.data());
			Object item = this.codec.decode(payload.data());
			if (item == null) {
				throw new RpcException(RpcStatus.INVALID_ARGUMENT, "An item of a stream cannot be null.");
			}
			return item;
		}
		catch (RpcException ex) {
			throw ServerFailures.logCodecFailure(this.call, ex);
		}
		finally {
			payload.release();
		}
	}

	@Override
	public Throwable failure(Throwable failure) {
		return ServerFailures.map(this.call, failure);
	}

}
