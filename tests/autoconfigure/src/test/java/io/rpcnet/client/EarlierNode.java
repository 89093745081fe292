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
 * A node whose errors do not say whether a call was executed, as in versions before this.
 * It lists one method in its catalog, and fails every call as unimplemented.
 */
final class EarlierNode implements RSocket, AutoCloseable {

	private final @Nullable String catalog;

	private final AtomicInteger calls = new AtomicInteger();

	private final CloseableChannel server;

	/**
	 * Start a node.
	 * @param contract the contract that it exports
	 * @param method the only method of the contract
	 */
	EarlierNode(String contract, String method) {
		this("""
				{"contracts": [{"name": "%s", "version": 1, "methods": [{"name": "%s", "request": {"name": "x"}}]}]}"""
			.formatted(contract, method));
	}

	/**
	 * Start a node.
	 * @param catalog its answer to who asks for its methods, or null if it has none
	 */
	EarlierNode(@Nullable String catalog) {
		this.catalog = catalog;
		this.server = RSocketServer.create((setup, socket) -> Mono.just(this))
			.bindNow(TcpServerTransport.create("127.0.0.1", 0));
	}

	String address() {
		return "127.0.0.1:" + this.server.address().getPort();
	}

	/** Return how many calls it has got, without those for its catalog. */
	int calls() {
		return this.calls.get();
	}

	@Override
	public Mono<Payload> requestResponse(Payload payload) {
		String route = CallMetadata.decodeRoute(payload.sliceMetadata());
		payload.release();
		if (route.equals("rpcnet.Catalog.services") && this.catalog != null) {
			return Mono.just(DefaultPayload.create(this.catalog));
		}
		if (!route.startsWith("rpcnet.")) {
			this.calls.incrementAndGet();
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
