package io.rpcnet.client;

import java.util.concurrent.atomic.AtomicInteger;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.core.RSocketServer;
import io.rsocket.exceptions.CustomRSocketException;
import io.rsocket.transport.netty.server.CloseableChannel;
import io.rsocket.transport.netty.server.TcpServerTransport;
import io.rsocket.util.DefaultPayload;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.wire.CallMetadata;

/**
 * A plain RSocket server with a given catalog, which counts one-way calls.
 */
final class ForeignServer implements RSocket, AutoCloseable {

	private final @Nullable String catalog;

	private final AtomicInteger calls = new AtomicInteger();

	private final CloseableChannel server;

	/**
	 * Start a server.
	 * @param catalog the response of {@code rpcnet.Catalog.methods}, or null for none
	 */
	ForeignServer(@Nullable String catalog) {
		this.catalog = catalog;
		this.server = RSocketServer.create((setup, socket) -> Mono.just(this))
			.bindNow(TcpServerTransport.create("127.0.0.1", 0));
	}

	String address() {
		return "127.0.0.1:" + this.server.address().getPort();
	}

	/** Return the number of one-way calls that have arrived. */
	int calls() {
		return this.calls.get();
	}

	@Override
	public Mono<Payload> requestResponse(Payload payload) {
		String route = CallMetadata.decodeRoute(payload.sliceMetadata());
		payload.release();
		if (route.equals("rpcnet.Catalog.methods") && this.catalog != null) {
			return Mono.just(DefaultPayload.create(this.catalog));
		}
		return Mono.error(new CustomRSocketException(0x305,
				"""
						{"status":"UNIMPLEMENTED","message":"No such route","type":"rpcnet/unimplemented","retryable":true}"""));
	}

	@Override
	public Mono<Void> fireAndForget(Payload payload) {
		payload.release();
		this.calls.incrementAndGet();
		return Mono.empty();
	}

	@Override
	public void close() {
		this.server.dispose();
	}

}
