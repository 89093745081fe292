package io.rpcnet.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;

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
 * A node that returns the responses that a test defines.
 */
final class StubCluster implements RSocket, AutoCloseable {

	private final BiFunction<String, String, @Nullable String> responses;

	private final List<String> requests = new CopyOnWriteArrayList<>();

	private final CloseableChannel server;

	/**
	 * Start a node.
	 * @param responses returns the response to a route and its argument, or null if the
	 * node does not have the route
	 */
	StubCluster(BiFunction<String, String, @Nullable String> responses) {
		this.responses = responses;
		this.server = RSocketServer.create((setup, socket) -> Mono.just(this))
			.bindNow(TcpServerTransport.create("127.0.0.1", 0));
	}

	CommandRun run(String... arguments) {
		return CommandRun.of(arguments(arguments).toArray(String[]::new));
	}

	/** Return a command line that queries this node. */
	List<String> arguments(String... arguments) {
		List<String> all = new ArrayList<>(List.of(arguments));
		all.addAll(List.of("--plain", "--to", "127.0.0.1:" + this.server.address().getPort()));
		return all;
	}

	/** Return the routes and arguments that it has got. */
	List<String> requests() {
		return this.requests;
	}

	@Override
	public Mono<Payload> requestResponse(Payload payload) {
		String route = CallMetadata.decodeRoute(payload.sliceMetadata());
		String argument = payload.getDataUtf8();
		payload.release();
		this.requests.add(route + " " + argument);
		String response = this.responses.apply(route, argument);
		return (response != null) ? Mono.just(DefaultPayload.create(response))
				: Mono.error(new CustomRSocketException(0x305,
						"{\"status\":\"UNIMPLEMENTED\",\"message\":\"Route '%s' does not exist\"}".formatted(route)));
	}

	@Override
	public void close() {
		this.server.dispose();
	}

}
