package io.rpcnet.internal.operations;

import java.net.ConnectException;
import java.util.Iterator;
import java.util.List;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

import io.rpcnet.cluster.Node;
import io.rpcnet.internal.connection.TestConnections;
import io.rpcnet.internal.wire.NotExecutedException;

/**
 * Tests for {@link RemoteNodeClient}.
 */
class RemoteNodeClientTests {

	@Test
	void whenClosingConnectionDoesNotSendThenNewOneIsOpened() {
		Iterator<Mono<RSocket>> connections = List
			.<Mono<RSocket>>of(Mono.just(new Closing()), Mono.error(new ConnectException("refused")))
			.iterator();
		Node node = Node.builder("id", "worker").rpcAddress("127.0.0.1:1").build();
		StepVerifier
			.withVirtualTime(() -> new RemoteNodeClient((address) -> connections.next().map(TestConnections::of),
					(id) -> Mono.never())
				.ask(node, "a.B.c", new byte[0], null))
			.verifyErrorMessage("Node 'worker' cannot be reached at 127.0.0.1:1: refused");
	}

	/**
	 * A connection that takes no more requests, but whose socket is still open.
	 */
	private static final class Closing implements RSocket {

		@Override
		public Mono<Payload> requestResponse(Payload request) {
			request.release();
			return Mono.error(new NotExecutedException("The connection was lost before the call was sent.", null));
		}

	}

}
