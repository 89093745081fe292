package io.rpcnet.internal.connection.control;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.core.RSocketServer;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.KeepAliveFrameCodec;
import io.rsocket.transport.netty.server.CloseableChannel;
import io.rsocket.transport.netty.server.TcpServerTransport;
import io.rsocket.util.DefaultPayload;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.internal.connection.ClientConnection;
import io.rpcnet.internal.connection.TestConnections;
import io.rpcnet.internal.connection.TestListener;
import io.rpcnet.internal.frame.RawPeer;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.wire.FrameAllocator;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DrainNotices}, and for clients that receive any METADATA_PUSH.
 */
class DrainNoticesTests {

	@Test
	void whenServerPushesNonsenseThenConnectionGoesOnUntilItPushesANotice() {
		EventLoops loops = new EventLoops("test-client", 1);
		Sinks.One<RSocket> connected = Sinks.one();
		CloseableChannel server = RSocketServer.create((setup, requester) -> {
			connected.tryEmitValue(requester);
			return Mono.just(new RSocket() {

				@Override
				public Mono<Payload> requestResponse(Payload payload) {
					return Mono.just(payload);
				}

			});
		}).bindNow(TcpServerTransport.create("127.0.0.1", 0));
		ClientConnection client = TestConnections
			.factory(() -> loops, () -> null, "application/cbor", Duration.ofSeconds(5), Duration.ofSeconds(15),
					1024 * 1024)
			.connect("127.0.0.1:" + server.address().getPort())
			.block(SOON);
		AtomicBoolean draining = new AtomicBoolean();
		client.notices().draining().subscribe(null, null, () -> draining.set(true));
		RSocket pusher = connected.asMono().block(SOON);
		push(pusher, new byte[0]);
		push(pusher, new byte[] { 1 });
		push(pusher, ByteBufUtil.getBytes(DrainNoticeTests.entry(3)));
		// The client has read the pushed frames before this response
		assertThat(client.requestResponse(DefaultPayload.create("echo")).map(Payload::getDataUtf8).block(SOON))
			.isEqualTo("echo");
		assertThat(draining).isFalse();
		push(pusher, ByteBufUtil.getBytes(DrainNotice.encode(Duration.ofSeconds(1))));
		Awaitility.await().atMost(SOON).untilTrue(draining);
		assertThat(client.isDisposed()).isFalse();
		client.dispose();
		server.dispose();
		server.onClose().block(SOON);
		loops.close();
	}

	@Test
	void typedClientAsksForNotices() {
		EventLoops loops = new EventLoops("test-client", 1);
		try (TestListener listener = new TestListener(null)) {
			ClientConnection client = TestConnections
				.factory(() -> loops, () -> null, "application/cbor", SOON, SOON, 1024)
				.connect(listener.address())
				.block(SOON);
			listener.notices().begin(() -> SOON);
			assertThat(client.notices().draining().toFuture()).succeedsWithin(SOON);
		}
		finally {
			loops.close();
		}
	}

	@ParameterizedTest
	@MethodSource
	void onlyWhoWantsToKnowIsTold(byte[] setup, boolean told) throws IOException {
		try (TestListener listener = new TestListener(null); RawPeer early = RawPeer.connect(listener.port())) {
			early.send(setup);
			assertThat(isToldBeforeItsAnswer(early, 1)).isFalse();
			listener.notices().begin(() -> SOON);
			assertThat(isToldBeforeItsAnswer(early, 3)).isEqualTo(told);
			try (RawPeer late = RawPeer.connect(listener.port())) {
				late.send(setup);
				assertThat(isToldBeforeItsAnswer(late, 1)).isEqualTo(told);
			}
		}
	}

	@Test
	void drainWaitsUntilAClientThatIsStillSendingHasEchoedTheKeepalive() throws IOException {
		try (TestListener listener = new TestListener(null); RawPeer client = RawPeer.connect(listener.port())) {
			client.send(setUp(ByteBufUtil.getBytes(DrainNotice.encodeRequest())));
			isToldBeforeItsAnswer(client, 1);
			BooleanSupplier received = listener.notices().begin(() -> SOON);
			assertThat(next(client)).isEqualTo(FrameType.METADATA_PUSH);
			ByteBuf keepalive = client.readFrame();
			isToldBeforeItsAnswer(client, 3);
			assertThat(received.getAsBoolean()).isFalse();
			client.send(RawPeer.framed(KeepAliveFrameCodec.encode(FrameAllocator.INSTANCE, false, 0,
					KeepAliveFrameCodec.data(keepalive))));
			isToldBeforeItsAnswer(client, 5);
			assertThat(received.getAsBoolean()).isTrue();
		}
	}

	static Stream<Arguments> onlyWhoWantsToKnowIsTold() {
		byte[] keepalive = RawPeer
			.framed(KeepAliveFrameCodec.encode(FrameAllocator.INSTANCE, true, 0, Unpooled.EMPTY_BUFFER));
		byte[] plain = setUp(new byte[0]);
		return Stream.of(Arguments.of(Named.of("no metadata", plain), false),
				Arguments.of(Named.of("other metadata", setUp(new byte[] { 1 })), false),
				Arguments.of(Named.of("asks", setUp(ByteBufUtil.getBytes(DrainNotice.encodeRequest()))), true),
				Arguments.of(Named.of("asks and says more", setUp(ByteBufUtil.getBytes(DrainNoticeTests.entry(3)))),
						true),
				Arguments.of(Named.of("sends KEEPALIVE at once", RawPeer.join(plain, keepalive)), false));
	}

	private static byte[] setUp(byte[] metadata) {
		return RawPeer.setup(60_000, DefaultPayload.create(new byte[0], metadata));
	}

	private static boolean isToldBeforeItsAnswer(RawPeer peer, int streamId) throws IOException {
		peer.send(RawPeer.request(streamId, "alive"));
		boolean told = false;
		for (FrameType type = next(peer); type != FrameType.NEXT_COMPLETE; type = next(peer)) {
			told |= type == FrameType.METADATA_PUSH;
		}
		return told;
	}

	private static FrameType next(RawPeer peer) throws IOException {
		return FrameHeaderCodec.frameType(peer.readFrame());
	}

	private static void push(RSocket pusher, byte[] metadata) {
		pusher.metadataPush(DefaultPayload.create(new byte[0], metadata)).block(SOON);
	}

}
