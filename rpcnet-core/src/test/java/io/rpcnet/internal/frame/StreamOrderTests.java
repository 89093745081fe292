package io.rpcnet.internal.frame;

import java.io.IOException;
import java.util.Random;
import java.util.stream.IntStream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.KeepAliveFrameCodec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.connection.TestListener;
import io.rpcnet.internal.wire.FrameAllocator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link StreamOrder}: clients may send their stream ids in any order and skip
 * any number of them, unless they make their open streams collide.
 */
class StreamOrderTests {

	private static final int MANY = 3000;

	/** Ids at this distance share a slot in each table of streams. */
	private static final int COLLIDING = 1 << 16;

	private static TestListener listener;

	private RawPeer peer;

	@BeforeAll
	static void start() {
		listener = TestListener.of(new Unresponsive());
	}

	@AfterAll
	static void stop() {
		listener.close();
	}

	@BeforeEach
	void connect() throws IOException {
		this.peer = RawPeer.connect(listener.port());
		this.peer.send(RawPeer.setup());
	}

	@AfterEach
	void disconnect() throws IOException {
		this.peer.close();
	}

	@ParameterizedTest
	@EnumSource(names = { "REQUEST_RESPONSE", "REQUEST_FNF", "REQUEST_STREAM", "REQUEST_CHANNEL" })
	void idsMayArriveLate(FrameType type) throws IOException {
		// The last id of each group of 20 overtakes the others
		send(type, IntStream.range(0, MANY).map((i) -> 2 * (i / 20 * 20 + (i + 19) % 20) + 1));
		assertOpen();
	}

	@ParameterizedTest
	@EnumSource(names = { "REQUEST_RESPONSE", "REQUEST_FNF", "REQUEST_STREAM", "REQUEST_CHANNEL" })
	void oneRequestMayOvertakeAnyBacklog(FrameType type) throws IOException {
		send(FrameType.REQUEST_RESPONSE, IntStream.of(Integer.MAX_VALUE));
		send(type, ids(MANY, 2));
		assertOpen();
	}

	@ParameterizedTest
	@EnumSource(names = { "REQUEST_RESPONSE", "REQUEST_FNF", "REQUEST_STREAM", "REQUEST_CHANNEL" })
	void mostIdsMayNeverArrive(FrameType type) throws IOException {
		Random random = new Random(1);
		send(type, IntStream.iterate(1, (id) -> id + 2 * random.nextInt(1, 100_000)).limit(MANY));
		assertOpen();
	}

	@Test
	void streamsThatHaveEndedDoNotCollide() throws IOException {
		send(FrameType.REQUEST_FNF, ids(MANY, COLLIDING));
		assertOpen();
	}

	@Test
	void whenHalfOfTheIdsArriveThenCollisionsAreNotChecked() {
		StreamOrder order = new StreamOrder(false);
		assertThat(ids(100_000, 4).filter((id) -> {
			order.received(id);
			return order.pollCollisionCheck();
		})).isEmpty();
	}

	@ParameterizedTest
	@EnumSource(names = { "REQUEST_RESPONSE", "REQUEST_STREAM", "REQUEST_CHANNEL" })
	void whenOpenStreamsCollideThenCloses(FrameType type) throws IOException {
		send(type, ids(StreamOrder.CHECK_INTERVAL, COLLIDING));
		assertClosed();
	}

	@Test
	void whenUnfinishedRequestsCollideThenCloses() throws IOException {
		send(FrameType.REQUEST_FNF, FrameHeaderCodec.FLAGS_F, ids(StreamOrder.CHECK_INTERVAL, COLLIDING));
		assertClosed();
	}

	@Test
	void whenLateIdsCollideAfterManyHarmlessRequestsThenCloses() throws IOException {
		send(FrameType.REQUEST_FNF, IntStream.concat(IntStream.of(Integer.MAX_VALUE), ids(MANY, 2)));
		send(FrameType.REQUEST_STREAM, ids(2 * StreamOrder.CHECK_INTERVAL, COLLIDING));
		assertClosed();
	}

	private static IntStream ids(int count, int distance) {
		return IntStream.range(0, count).map((i) -> i * distance + 1);
	}

	private void send(FrameType type, IntStream ids) throws IOException {
		send(type, 0, ids);
	}

	private void send(FrameType type, int flags, IntStream ids) throws IOException {
		// The first four bytes are the demand of a stream, or data
		this.peer.send(RawPeer.join(ids
			.mapToObj(
					(id) -> FrameHeaderCodec.encode(FrameAllocator.INSTANCE, id, type, flags).writeInt(1).writeZero(64))
			.map(RawPeer::framed)
			.toArray(byte[][]::new)));
	}

	private void assertOpen() throws IOException {
		this.peer
			.send(RawPeer.framed(KeepAliveFrameCodec.encode(FrameAllocator.INSTANCE, true, 0, Unpooled.EMPTY_BUFFER)));
		assertThat(this.peer.readType()).isEqualTo("0:KEEPALIVE");
	}

	private void assertClosed() throws IOException {
		ByteBuf error = this.peer.readFrame();
		assertThat(ErrorFrameCodec.dataUtf8(error)).contains("stream ids that collide");
		assertThat(this.peer.isClosedByPeer()).isTrue();
	}

	/**
	 * Leaves each stream open.
	 */
	private static final class Unresponsive implements RSocket {

		@Override
		public Mono<Void> fireAndForget(Payload payload) {
			return Mono.empty();
		}

		@Override
		public Mono<Payload> requestResponse(Payload payload) {
			return Mono.never();
		}

		@Override
		public Flux<Payload> requestStream(Payload payload) {
			return Flux.never();
		}

		@Override
		public Flux<Payload> requestChannel(Publisher<Payload> payloads) {
			return Flux.never();
		}

	}

}
