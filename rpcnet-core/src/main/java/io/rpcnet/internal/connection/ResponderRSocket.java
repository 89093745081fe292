package io.rpcnet.internal.connection;

import java.util.concurrent.TimeUnit;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.util.RSocketProxy;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.call.OneWayAnswer;
import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.frame.FrameLimits;
import io.rpcnet.internal.frame.PacedFlux;
import io.rpcnet.internal.wire.CallMetadata;

/**
 * The responder of a connection. Sends the items of streams and channels no faster than
 * the connection accepts them, and counts the memory of large requests.
 */
final class ResponderRSocket extends RSocketProxy {

	/**
	 * A subscription may have no items for hours, and its request was read long before.
	 */
	private static final long LONGEST_REQUEST = TimeUnit.SECONDS.toNanos(10);

	private final FrameConnection connection;

	ResponderRSocket(RSocket handler, FrameConnection connection) {
		super(handler);
		this.connection = connection;
	}

	@Override
	public Mono<Void> fireAndForget(Payload payload) {
		return isLarge(payload) ? counted(payload, super.fireAndForget(payload)) : super.fireAndForget(payload);
	}

	// For requests in fragments. RequestResponseResponder checks the other responses
	@Override
	public Mono<Payload> requestResponse(Payload payload) {
		return respond(payload).handle((response, sink) -> {
			Throwable refusal = this.connection.sender().refusal(response.data().readableBytes());
			if (refusal != null) {
				response.release();
				sink.error(refusal);
			}
			else {
				sink.next(response);
			}
		});
	}

	Mono<Payload> respond(Payload payload) {
		if (payload.hasMetadata() && CallMetadata.isOneWay(payload.metadata())) {
			this.connection.recordOneWayCall();
			return OneWayAnswer.to(fireAndForget(payload));
		}
		return isLarge(payload) ? counted(payload, super.requestResponse(payload)) : super.requestResponse(payload);
	}

	private static boolean isLarge(Payload payload) {
		return payload.data().readableBytes() > FrameLimits.FRAGMENT_SIZE;
	}

	private <T> Mono<T> counted(Payload request, Mono<T> response) {
		int size = request.data().readableBytes();
		return Mono.defer(() -> {
			Runnable end = this.connection.memory().use(size);
			return response.doFinally((signal) -> end.run());
		});
	}

	@Override
	public Flux<Payload> requestStream(Payload payload) {
		int streamId = this.connection.dispatcher().currentStream();
		Flux<Payload> items = super.requestStream(payload);
		return new PacedFlux(isLarge(payload) ? counted(payload, items) : items, this.connection.sender(), streamId);
	}

	private Flux<Payload> counted(Payload request, Flux<Payload> items) {
		int size = request.data().readableBytes();
		return Flux.defer(() -> {
			Runnable end = this.connection.memory().use(size);
			this.connection.timer().schedule(end, LONGEST_REQUEST);
			return items.doOnNext((item) -> end.run()).doFinally((signal) -> end.run());
		});
	}

	@Override
	public Flux<Payload> requestChannel(Publisher<Payload> payloads) {
		int streamId = this.connection.dispatcher().currentStream();
		this.connection.dispatcher().handleItems(RequestedStreams.ofResponder(payloads));
		return new PacedFlux(super.requestChannel(payloads), this.connection.sender(), streamId);
	}

}
