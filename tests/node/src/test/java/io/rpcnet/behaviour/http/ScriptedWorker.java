package io.rpcnet.behaviour.http;

import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.rsocket.Payload;
import io.rsocket.SocketAcceptor;
import io.rsocket.core.RSocketServer;
import io.rsocket.exceptions.CustomRSocketException;
import io.rsocket.transport.netty.server.CloseableChannel;
import io.rsocket.transport.netty.server.TcpServerTransport;
import io.rsocket.util.DefaultPayload;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcStatus;
import io.rpcnet.internal.wire.CallMetadata;

/**
 * A plain RSocket server in the place of a worker, for catalogs that the current version
 * never sends. It responds to {@code behaviour.Stock.echo} with the payload of the call.
 */
final class ScriptedWorker implements AutoCloseable {

	private final CloseableChannel server;

	private volatile Duration lastTimeout;

	/**
	 * Start the server.
	 * @param builtIn the responses of built-in services by route. Others are unknown
	 */
	ScriptedWorker(Map<String, Mono<String>> builtIn) {
		this.server = RSocketServer
			.create(SocketAcceptor
				.forRequestResponse((request) -> respond(request, builtIn).map(DefaultPayload::create)))
			.bindNow(TcpServerTransport.create("127.0.0.1", 0));
	}

	private Mono<String> respond(Payload request, Map<String, Mono<String>> builtIn) {
		CallMetadata metadata = CallMetadata.decode(request.metadata());
		if (metadata.route().equals(Stock.CONTRACT + ".echo")) {
			this.lastTimeout = metadata.remaining();
			return Mono.just(request.getDataUtf8());
		}
		return builtIn.getOrDefault(metadata.route(),
				Mono.error(new CustomRSocketException(RpcStatus.UNIMPLEMENTED.errorCode(), "{\"executed\":false}")));
	}

	/** Return a catalog whose methods have the parameters {@code a} and {@code b}. */
	static Mono<String> catalog(String... methods) {
		return Mono.just(Stream.of(methods)
			.map("""
					{"name":"%s","interaction":"request-response","parameterNames":["a","b"],"response":{},
					"request":{"type":"array","prefixItems":[{},{}]}}"""::formatted)
			.collect(Collectors.joining(",",
					"{\"contracts\":[{\"name\":\"behaviour.Stock\",\"version\":1,\"methods\":[", "]}]}")));
	}

	/** Return the time that the last call had left when it was sent. */
	Duration lastTimeout() {
		return this.lastTimeout;
	}

	String address() {
		return "127.0.0.1:" + this.server.address().getPort();
	}

	@Override
	public void close() {
		this.server.dispose();
	}

}
