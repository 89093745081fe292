package io.rpcnet.internal.frame;

import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.exceptions.RejectedSetupException;
import io.rsocket.frame.CancelFrameCodec;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.PayloadFrameCodec;
import io.rsocket.frame.RequestChannelFrameCodec;
import io.rsocket.frame.RequestFireAndForgetFrameCodec;
import io.rsocket.frame.RequestResponseFrameCodec;
import io.rsocket.frame.RequestStreamFrameCodec;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.connection.TestListener;
import io.rpcnet.internal.wire.FrameAllocator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for servers that receive frames which make no sense on their stream.
 *
 * @see "RSocket protocol 1.0, Handling the Unexpected"
 */
class UnexpectedFramesTests {

	private static final String ALIVE = "alive";

	private final List<String> seen = new CopyOnWriteArrayList<>();

	private TestListener listener;

	private RawPeer peer;

	@BeforeEach
	void start() throws IOException {
		this.listener = TestListener.of(new Open());
		this.peer = RawPeer.connect(this.listener.port());
		this.peer.send(RawPeer.setup());
	}

	@AfterEach
	void stop() throws IOException {
		this.peer.close();
		this.listener.close();
	}

	@ParameterizedTest
	@MethodSource("framesOutOfPlace")
	void whatIsOutOfPlaceIsIgnored(byte[] frame) throws IOException {
		this.peer.send(frame);
		assertAnswers(3);
		assertThat(this.seen).containsExactly(ALIVE);
	}

	@ParameterizedTest
	@MethodSource("framesOutOfPlace")
	void peerThatGoesOnIsDisconnected(byte[] frame) throws IOException {
		try {
			for (int i = 0; i <= InboundLimits.MAX_UNEXPECTED_FRAMES; i++) {
				this.peer.send(frame);
			}
		}
		catch (SocketException ex) {
			// Closed, as expected
		}
		assertThat(this.peer.isClosedByPeer()).isTrue();
	}

	static Stream<Named<byte[]>> framesOutOfPlace() {
		return Stream.of(Named.of("second SETUP", RawPeer.setup()), frame(0, FrameType.LEASE, 0, 8),
				frame(0, FrameType.RESUME_OK, 0, 8), frame(0, FrameType.CANCEL, 0, 0),
				frame(0, FrameType.PAYLOAD, FrameHeaderCodec.FLAGS_N, 8), frame(0, FrameType.REQUEST_RESPONSE, 0, 8),
				frame(0, FrameType.REQUEST_N, 0, 4), frame(1, FrameType.METADATA_PUSH, FrameHeaderCodec.FLAGS_M, 8),
				frame(1, FrameType.KEEPALIVE, 0, 8), frame(1, FrameType.SETUP, 0, 100),
				frame(2, FrameType.REQUEST_RESPONSE, 0, 8), frame(2, FrameType.PAYLOAD, FrameHeaderCodec.FLAGS_N, 8),
				Named.of("ERROR of SETUP", RawPeer.framed(
						ErrorFrameCodec.encode(FrameAllocator.INSTANCE, 0, new RejectedSetupException("rejected")))));
	}

	private static Named<byte[]> frame(int streamId, FrameType type, int flags, int zeros) {
		return Named.of(type + " on " + streamId, RawPeer
			.framed(FrameHeaderCodec.encode(FrameAllocator.INSTANCE, streamId, type, flags).writeZero(zeros)));
	}

	@ParameterizedTest
	@EnumSource(names = { "REQUEST_RESPONSE", "REQUEST_STREAM", "REQUEST_CHANNEL" })
	void whenStreamIsInUseThenRequestOnItIsIgnored(FrameType first) throws IOException {
		for (boolean fragmented : new boolean[] { false, true }) {
			int streamId = fragmented ? 5 : 1;
			this.peer.send(request(first, streamId, fragmented, 1));
			if (fragmented) {
				this.peer.send(RawPeer.framed(PayloadFrameCodec.encode(FrameAllocator.INSTANCE, streamId, false, false,
						true, null, text("", 1))));
			}
			for (FrameType second : List.of(FrameType.REQUEST_RESPONSE, FrameType.REQUEST_STREAM,
					FrameType.REQUEST_CHANNEL, FrameType.REQUEST_FNF)) {
				this.peer.send(request(second, streamId, false, 1));
				this.peer.send(request(second, streamId, true, 1));
			}
			assertAnswers(streamId + 2);
			assertThat(this.seen).containsExactly(first.toString(), ALIVE);
			this.seen.clear();
		}
	}

	@Test
	void whenStreamIsOverThenItsIdMayBeUsedAgain() throws IOException {
		assertAnswers(5);
		for (FrameType type : List.of(FrameType.REQUEST_STREAM, FrameType.REQUEST_CHANNEL,
				FrameType.REQUEST_RESPONSE)) {
			this.seen.clear();
			this.peer.send(request(type, 3, false, 1));
			this.peer.send(RawPeer.framed(CancelFrameCodec.encode(FrameAllocator.INSTANCE, 3)));
			assertAnswers(3);
			assertThat(this.seen).containsExactly(type.toString(), "cancelled", ALIVE);
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "REQUEST_RESPONSE", "REQUEST_STREAM", "REQUEST_CHANNEL" })
	void whenNoItemsAreAskedForThenOnlyThatStreamEnds(FrameType type) throws IOException {
		this.peer.send(request(type, 1, false, 1));
		this.peer.send(RawPeer.framed(demand(1, 0)));
		assertInvalid(1);
		assertAnswers(3);
		Awaitility.await().until(() -> this.seen.contains("cancelled"));
	}

	@ParameterizedTest
	@EnumSource(names = { "REQUEST_STREAM", "REQUEST_CHANNEL" })
	void whenRequestAsksForNoItemsThenItFails(FrameType type) throws IOException {
		this.peer.send(request(type, 1, false, 0));
		assertInvalid(1);
		assertAnswers(3);
		assertThat(this.seen).containsExactly(ALIVE);
	}

	@Test
	void peerThatBreaksTheProtocolGetsItsResponsesAndAnError() throws IOException {
		this.peer.send(RawPeer.join(RawPeer.request(1, ALIVE), frame(0, FrameType.KEEPALIVE, 0, 7).getPayload(),
				RawPeer.request(3, "late")));
		assertThat(this.peer.readType()).isEqualTo("1:NEXT_COMPLETE");
		ByteBuf error = this.peer.readFrame();
		assertThat(FrameHeaderCodec.streamId(error)).isZero();
		assertThat(ErrorFrameCodec.errorCode(error)).isEqualTo(0x101);
		assertThat(ErrorFrameCodec.dataUtf8(error)).contains("KEEPALIVE");
		assertThat(this.peer.isClosedByPeer()).isTrue();
		assertThat(this.seen).containsExactly(ALIVE);
	}

	@Test
	void peerThatDoesNotBeginWithSetupGetsAnError() throws IOException {
		try (RawPeer other = RawPeer.connect(this.listener.port())) {
			other.send(RawPeer.request(1, ALIVE));
			ByteBuf error = other.readFrame();
			assertThat(FrameHeaderCodec.streamId(error)).isZero();
			assertThat(ErrorFrameCodec.errorCode(error)).isEqualTo(0x1);
			assertThat(other.isClosedByPeer()).isTrue();
		}
	}

	private void assertInvalid(int streamId) throws IOException {
		ByteBuf error = next();
		assertThat(FrameHeaderCodec.streamId(error)).isEqualTo(streamId);
		assertThat(ErrorFrameCodec.errorCode(error)).isEqualTo(0x301);
		assertThat(ErrorFrameCodec.dataUtf8(error)).contains("REQUEST_");
	}

	private void assertAnswers(int streamId) throws IOException {
		this.peer.send(RawPeer.request(streamId, ALIVE));
		ByteBuf answer = next();
		assertThat(FrameHeaderCodec.frameType(answer)).isEqualTo(FrameType.NEXT_COMPLETE);
		assertThat(FrameHeaderCodec.streamId(answer)).isEqualTo(streamId);
	}

	private ByteBuf next() throws IOException {
		ByteBuf frame = this.peer.readFrame();
		return (FrameHeaderCodec.frameType(frame) == FrameType.REQUEST_N) ? next() : frame;
	}

	private static ByteBuf demand(int streamId, int items) {
		// rsocket-java's own codec refuses to write less than one
		return FrameHeaderCodec.encode(FrameAllocator.INSTANCE, streamId, FrameType.REQUEST_N, 0).writeInt(items);
	}

	private static byte[] request(FrameType type, int streamId, boolean follows, int demand) {
		ByteBuf data = text(type.toString(), 100);
		ByteBuf frame = switch (type) {
			case REQUEST_RESPONSE ->
				RequestResponseFrameCodec.encode(FrameAllocator.INSTANCE, streamId, follows, null, data);
			case REQUEST_FNF ->
				RequestFireAndForgetFrameCodec.encode(FrameAllocator.INSTANCE, streamId, follows, null, data);
			case REQUEST_STREAM ->
				RequestStreamFrameCodec.encode(FrameAllocator.INSTANCE, streamId, follows, 1, null, data);
			default ->
				RequestChannelFrameCodec.encode(FrameAllocator.INSTANCE, streamId, follows, false, 1, null, data);
		};
		if (type.hasInitialRequestN()) {
			frame.setInt(FrameShape.HEADER, demand);
		}
		return RawPeer.framed(frame);
	}

	private static ByteBuf text(String text, int length) {
		return Unpooled.copiedBuffer(text + " ".repeat(length), StandardCharsets.US_ASCII);
	}

	/**
	 * Records its requests, and responds only to {@link #ALIVE}.
	 */
	private final class Open implements RSocket {

		private void see(Payload payload) {
			UnexpectedFramesTests.this.seen.add(payload.getDataUtf8().strip());
		}

		@Override
		public Mono<Void> fireAndForget(Payload payload) {
			see(payload);
			return Mono.empty();
		}

		@Override
		public Mono<Payload> requestResponse(Payload payload) {
			see(payload);
			return payload.getDataUtf8().equals(ALIVE) ? Mono.just(payload) : Mono.from(open());
		}

		@Override
		public Flux<Payload> requestStream(Payload payload) {
			see(payload);
			return open();
		}

		@Override
		public Flux<Payload> requestChannel(Publisher<Payload> payloads) {
			return Flux.merge(Flux.from(payloads).doOnNext(this::see).ignoreElements().onErrorComplete(), open());
		}

		private Flux<Payload> open() {
			return Flux.<Payload>never().doOnCancel(() -> UnexpectedFramesTests.this.seen.add("cancelled"));
		}

	}

}
