package io.rpcnet.internal.connection;

import java.time.Duration;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.SocketAcceptor;
import io.rsocket.core.RSocketConnector;
import io.rsocket.core.RSocketServer;
import io.rsocket.transport.ClientTransport;
import io.rsocket.transport.netty.server.CloseableChannel;
import io.rsocket.transport.netty.server.TcpServerTransport;
import io.rsocket.util.DefaultPayload;
import org.junit.jupiter.api.Test;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.test.util.ReflectionTestUtils;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.net.EventLoops;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link StreamIds} and its runtime hints.
 * {@code RequestResponseRequesterTests} check the ids on the wire.
 */
class StreamIdsTests {

	@Test
	void requesterOfThisVersionOfRSocketGivesItsIdsOut() {
		EmbeddedWire wire = new EmbeddedWire(RpcConnectionFactory.clientLimits(1024));
		ClientTransport transport = () -> Mono.just(wire.connection());
		RSocket requester = RSocketConnector.create().connect(transport).block(SOON);
		assertThat(StreamIds.of(requester).getAsInt()).isEqualTo(1);
		requester.fireAndForget(DefaultPayload.create("next")).block(SOON);
		assertThat(wire.close()).singleElement().asString().startsWith("3:REQUEST_FNF");
	}

	@Test
	void anyOtherSideOfAConnectionHasNone() {
		assertThat(StreamIds.of(new RSocket() {
		})).isNull();
	}

	@Test
	void whenFewAreLeftThenConnectionIsToBeReplaced() {
		EventLoops loops = new EventLoops("test-client", 1);
		CloseableChannel server = RSocketServer.create(SocketAcceptor.forRequestResponse(Mono::just))
			.bindNow(TcpServerTransport.create("127.0.0.1", 0));
		ClientConnection client = TestConnections
			.factory(() -> loops, () -> null, "application/cbor", Duration.ofMillis(50), SOON, 1024 * 1024)
			.connect("127.0.0.1:" + server.address().getPort())
			.block(SOON);
		Object requester = ReflectionTestUtils.getField(client, "source");
		Object ids = ReflectionTestUtils.getField(requester, "streamIdSupplier");
		ReflectionTestUtils.setField(ids, "streamId", Integer.MAX_VALUE / 8L * 7);
		assertThat(client.requestResponse(DefaultPayload.create("echo")).map(Payload::getDataUtf8).block(SOON))
			.isEqualTo("echo");
		assertThat(client.notices().expiring().blockOptional(SOON)).isEmpty();
		client.dispose();
		server.dispose();
		loops.close();
	}

	@Test
	void methodCanBeCalledInANativeImage() {
		RuntimeHints hints = new RuntimeHints();
		new TransportRuntimeHints().registerHints(hints, null);
		assertThat(hints).matches(RuntimeHintsPredicates.reflection().onMethodInvocation(StreamIds.method()));
	}

}
