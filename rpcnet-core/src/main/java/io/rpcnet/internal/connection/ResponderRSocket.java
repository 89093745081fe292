package io.rpcnet.internal.connection;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.util.RSocketProxy;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;

import io.rpcnet.internal.frame.FrameConnection;
import io.rpcnet.internal.frame.PacedFlux;

/**
 * The responder of a connection. Sends the items of streams and channels no faster than
 * the connection accepts them.
 */
final class ResponderRSocket extends RSocketProxy {

	private final FrameConnection connection;

	ResponderRSocket(RSocket handler, FrameConnection connection) {
		super(handler);
		this.connection = connection;
	}

	@Override
	public Flux<Payload> requestStream(Payload payload) {
		int streamId = this.connection.dispatcher().currentStream();
		return new PacedFlux(super.requestStream(payload), this.connection.sender(), streamId);
	}

	@Override
	public Flux<Payload> requestChannel(Publisher<Payload> payloads) {
		int streamId = this.connection.dispatcher().currentStream();
		this.connection.dispatcher().handleItems(RequestedStreams.ofResponder(payloads));
		return new PacedFlux(super.requestChannel(payloads), this.connection.sender(), streamId);
	}

}
