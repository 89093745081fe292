package io.rpcnet.internal.server;

import java.util.concurrent.atomic.AtomicLong;

import io.netty.buffer.ByteBuf;
import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Operators;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.call.CallFlux;
import io.rpcnet.internal.contract.KotlinElements;
import io.rpcnet.internal.memory.MemoryBudget;
import io.rpcnet.internal.memory.MemoryBudget.Reservation;

/**
 * Decodes the items of the caller's stream. They arrive on the thread that reads frames,
 * so each signal enters the scope of the call. A large item counts for the
 * {@link MemoryBudget} until the handler has requested another one.
 */
final class ServerRequestFlux extends CallFlux<ServerCall, Payload, Object> {

	private final ValueCodec codec;

	private final AtomicLong requested;

	private long received;

	ServerRequestFlux(ServerCall call, ValueCodec codec, Flux<Payload> payloads) {
		this(call, codec, payloads, new AtomicLong());
	}

	private ServerRequestFlux(ServerCall call, ValueCodec codec, Flux<Payload> payloads, AtomicLong requested) {
		super(call, ScopedFlux.of(call, payloads.onErrorMap(call::recordCallerFailure).doOnRequest((count) -> {
			requested.accumulateAndGet(count, Operators::addCap);
			call.permits().releaseItem();
		})));
		this.codec = codec;
		this.requested = requested;
	}

	@Override
	protected Object item(Payload payload) {
		try {
			this.call.recordRequest(payload.data());
			this.received++;
			Object item = MemoryBudget.countsValues(this.codec, payload.data()) ? decodeLarge(payload.data())
					: this.codec.decode(payload.data());
			if (item == null) {
				throw new RpcException(RpcStatus.INVALID_ARGUMENT, "An item of a stream cannot be null.");
			}
			KotlinElements elements = ServerCall.opened(this.call.serviceMethod().contractMethod().stream()).elements();
			if (elements != null && !elements.accepts(item)) {
				throw new RpcException(RpcStatus.INVALID_ARGUMENT, "An item of the stream must not contain null.");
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

	private @Nullable Object decodeLarge(ByteBuf data) {
		this.call.permits().releaseItem();
		Reservation memory = MemoryBudget.OF_PROCESS.tryReserveValues(this.codec, data);
		if (memory == null) {
			throw new RpcException(RpcStatus.RESOURCE_EXHAUSTED,
					"The node has no memory left to decode an item: try again later, or on another node.",
					RpcStatus.RESOURCE_EXHAUSTED.type(), true, null, null);
		}
		try {
			return this.codec.decode(data);
		}
		finally {
			memory.decoded();
			this.call.permits().keepItem(memory);
			// A request writes and releases in the opposite order
			if (this.requested.get() > this.received) {
				memory.release();
			}
		}
	}

	@Override
	public Throwable failure(Throwable failure) {
		return ServerFailures.map(this.call, failure);
	}

}
