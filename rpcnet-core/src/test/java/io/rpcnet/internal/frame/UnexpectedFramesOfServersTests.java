package io.rpcnet.internal.frame;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.PayloadFrameCodec;
import io.rsocket.util.DefaultPayload;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;

import io.rpcnet.RpcStatus;
import io.rpcnet.internal.connection.ClientConnection;
import io.rpcnet.internal.connection.TestConnections;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.wire.FrameAllocator;
import io.rpcnet.internal.wire.WireErrors;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for clients that receive frames which make no sense on their stream.
 */
class UnexpectedFramesOfServersTests {

	private static EventLoops loops;

	private ServerSocket listener;

	private RawPeer server;

	private RSocket client;

	@BeforeAll
	static void start() {
		loops = new EventLoops("test-client", 1);
	}

	@AfterAll
	static void stop() {
		loops.close();
	}

	@BeforeEach
	void connect() throws IOException {
		this.listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
		CompletableFuture<ClientConnection> connecting = TestConnections
			.factory(() -> loops, () -> null, "application/cbor", Duration.ofMinutes(1), Duration.ofMinutes(2),
					1024 * 1024)
			.connect("127.0.0.1:" + this.listener.getLocalPort())
			.toFuture();
		this.server = new RawPeer(this.listener.accept());
		this.server.answerKeepalive();
		this.client = connecting.join();
	}

	@AfterEach
	void disconnect() throws IOException {
		this.client.dispose();
		this.server.close();
		this.listener.close();
	}

	@ParameterizedTest
	@MethodSource
	void whatIsOutOfPlaceIsIgnored(byte[] frame) throws IOException {
		this.server.send(frame);
		assertAnswers(1);
	}

	static Stream<Named<byte[]>> whatIsOutOfPlaceIsIgnored() {
		return Stream.of(Named.of("SETUP", RawPeer.setup()), frame(0, FrameType.LEASE, 0, 8),
				frame(0, FrameType.RESUME, 0, 100), frame(0, FrameType.PAYLOAD, FrameHeaderCodec.FLAGS_N, 8),
				frame(2, FrameType.METADATA_PUSH, FrameHeaderCodec.FLAGS_M, 8),
				frame(99, FrameType.PAYLOAD, FrameHeaderCodec.FLAGS_N, 8), frame(99, FrameType.ERROR, 0, 4));
	}

	private static Named<byte[]> frame(int streamId, FrameType type, int flags, int zeros) {
		return Named.of(type + " on " + streamId, RawPeer
			.framed(FrameHeaderCodec.encode(FrameAllocator.INSTANCE, streamId, type, flags).writeZero(zeros)));
	}

	@ParameterizedTest
	@MethodSource
	void whenNoItemsAreAskedForThenOnlyThatCallFails(BiFunction<RSocket, Payload, Publisher<Payload>> call)
			throws IOException {
		CompletableFuture<Payload> answer = Flux.from(call.apply(this.client, DefaultPayload.create("x")))
			.next()
			.toFuture();
		assertThat(this.server.readType()).startsWith("1:REQUEST_");
		this.server.send(frame(1, FrameType.REQUEST_N, 0, 4).getPayload());
		assertThat(answer).failsWithin(Duration.ofSeconds(10))
			.withThrowableThat()
			.satisfies((ex) -> assertThat(WireErrors.decode(ex.getCause(), "id", true).status())
				.isEqualTo(RpcStatus.INVALID_ARGUMENT));
		assertThat(this.server.readType()).isEqualTo("1:CANCEL");
		assertAnswers(3);
	}

	static Stream<Named<BiFunction<RSocket, Payload, Publisher<Payload>>>> whenNoItemsAreAskedForThenOnlyThatCallFails() {
		return Stream.of(Named.of("request-response", RSocket::requestResponse),
				Named.of("request-stream", RSocket::requestStream), Named.of("request-channel",
						(client, payload) -> client.requestChannel(Flux.just(payload).concatWith(Flux.never()))));
	}

	private void assertAnswers(int streamId) throws IOException {
		CompletableFuture<String> answer = this.client.requestResponse(DefaultPayload.create("x"))
			.map(Payload::getDataUtf8)
			.toFuture();
		assertThat(this.server.readType()).isEqualTo(streamId + ":REQUEST_RESPONSE");
		ByteBuf data = Unpooled.wrappedBuffer("alive".getBytes());
		this.server.send(RawPeer
			.framed(PayloadFrameCodec.encode(FrameAllocator.INSTANCE, streamId, false, true, true, null, data)));
		assertThat(answer).succeedsWithin(Duration.ofSeconds(10)).isEqualTo("alive");
	}

}
