package io.rpcnet.internal.frame;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import io.rsocket.frame.CancelFrameCodec;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.KeepAliveFrameCodec;
import io.rsocket.frame.PayloadFrameCodec;
import io.rsocket.frame.RequestResponseFrameCodec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.memory.MemoryBudget;
import io.rpcnet.internal.memory.MemoryBudget.Account;
import io.rpcnet.internal.memory.MemoryBudget.Reservation;
import io.rpcnet.internal.wire.FrameAllocator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MemoryBudget} and {@link InboundPacer}, with the connections of a node
 * whose heap has 80 fragments, and a mock clock.
 */
class ArrivingPayloadsTests {

	private static final int FRAGMENT = 128 * 1024;

	private static final int MAX = 0xFFFFFF;

	private static final AttributeKey<Boolean> BEGUN = AttributeKey.valueOf(ArrivingPayloadsTests.class, "begun");

	private final MockTicker clock = Ticker.newMockTicker();

	private final MemoryBudget memory = new MemoryBudget(320 * FRAGMENT);

	private final List<EmbeddedChannel> channels = new ArrayList<>();

	private final EmbeddedChannel peer = connect();

	@AfterEach
	void close() {
		this.channels.forEach(EmbeddedChannel::finishAndReleaseAll);
	}

	@Test
	void reservationThatDoesNotFitLeavesItsMemoryToTheOther() {
		long half = this.memory.largestPayload() / 2;
		Reservation first = this.memory.requests().reserve();
		Reservation second = this.memory.requests().reserve();
		assertThat(first.tryGrowTo(half)).isTrue();
		assertThat(second.tryGrowTo(half)).isTrue();
		assertThat(first.tryGrowTo(2 * half)).isFalse();
		assertThat(second.tryGrowTo(2 * half)).isTrue();
		assertThat(first.tryGrowTo(1)).isFalse();
	}

	@Test
	void whenMuchIsInUseThenPeersWaitWithFragmentsAndNothingElse() {
		Reservation end = this.memory.reserve(Account.LARGE_REQUESTS, 31 * FRAGMENT);
		ByteBuf probe = probe();
		receive(this.peer, probe);
		assertThat(sent(this.peer)).isEmpty();
		receive(this.peer, KeepAliveFrameCodec.encode(FrameAllocator.INSTANCE, true, 0, Unpooled.EMPTY_BUFFER));
		assertThat(sent(this.peer)).containsExactly("0:KEEPALIVE");
		end.release();
		assertThat(sent(this.peer)).containsExactly("0:KEEPALIVE");
	}

	@Test
	void whenMemoryStaysInUseThenPeersGoOnBeforeTheyLosePatience() {
		this.memory.reserve(Account.LARGE_REQUESTS, 31 * FRAGMENT);
		receive(this.peer, probe());
		pass(Duration.ofMillis(3999));
		assertThat(sent(this.peer)).isEmpty();
		pass(Duration.ofMillis(1));
		assertThat(sent(this.peer)).containsExactly("0:KEEPALIVE");
	}

	@Test
	void whenOnlyHalvesTakeTheMemoryThenOnePeerGoesOnAtOnce() {
		EmbeddedChannel other = connect();
		fragments(this.peer, 1, 16);
		fragments(other, 1, 16);
		receive(this.peer, probe());
		receive(other, probe());
		assertThat(sent(this.peer)).containsExactly("0:KEEPALIVE");
		assertThat(sent(other)).isEmpty();
		last(this.peer, 1);
		assertThat(sent(other)).containsExactly("0:KEEPALIVE");
	}

	@Test
	void whenPayloadsInUseEndThenOnePeerGoesOnThoughHalvesTakeMuch() {
		EmbeddedChannel other = connect();
		Reservation end = this.memory.reserve(Account.LARGE_REQUESTS, 12 * FRAGMENT);
		fragments(this.peer, 1, 14);
		fragments(other, 1, 13);
		receive(this.peer, probe());
		receive(other, probe());
		fragments(this.peer, 1, 5);
		assertThat(sent(this.peer)).isEmpty();
		end.release();
		assertThat(sent(this.peer)).containsExactly("0:KEEPALIVE");
		assertThat(sent(other)).isEmpty();
	}

	@Test
	void whenMemoryIsFullThenOnePayloadGoesOnAndOthersAreRejectedUnexecuted() {
		EmbeddedChannel other = connect();
		fragments(this.peer, 1, 20);
		fragments(other, 1, 19);
		fragments(this.peer, 1, 5);
		assertThat(sent(this.peer)).isEmpty();
		fragments(other, 1, 1);
		assertThat(sent(other)).singleElement().asString().startsWith("1:ERROR").contains("\"executed\":false");
		last(this.peer, 1);
		assertThat(sent(this.peer)).isEmpty();
	}

	@Test
	void payloadThatAloneNeedsMostOfTheMemoryIsRejected() {
		fragments(this.peer, 1, 49);
		assertThat(sent(this.peer)).isEmpty();
		fragments(this.peer, 1, 2);
		assertThat(sent(this.peer)).singleElement().asString().startsWith("1:ERROR");
	}

	@Test
	void whenMemoryIsShortThenPayloadsWhoseSendersHaveStoppedAreRejected() {
		fragments(this.peer, 1, 35);
		pass(Duration.ofSeconds(30));
		assertThat(sent(this.peer)).isEmpty();
		pass(Duration.ofSeconds(30));
		assertThat(sent(this.peer)).singleElement().asString().startsWith("1:ERROR").contains("\"executed\":false");
	}

	@Test
	void whenThereIsMemoryThenPayloadsMayRest() {
		fragments(this.peer, 1, 15);
		for (int i = 0; i < 10; i++) {
			pass(Duration.ofSeconds(30));
			assertThat(sent(this.peer)).isEmpty();
		}
	}

	@Test
	void lostConnectionTakesNoMemory() {
		fragments(this.peer, 1, 39);
		this.peer.close();
		EmbeddedChannel other = connect();
		fragments(other, 1, 39);
		assertThat(sent(other)).isEmpty();
	}

	@Test
	void peerThatStopsReadingLeavesRoomForTheResponsesOfOthers() {
		assertThat(respondUntilRefused()).isEqualTo(61);
		assertThat(respondUntilRefused()).isEqualTo(15);
		assertThat(respondUntilRefused()).isEqualTo(4);
	}

	@Test
	void peerThatStopsReadingLeavesRoomForTheRequestsOfOthers() {
		respondUntilRefused();
		fragments(this.peer, 1, 25);
		receive(this.peer, probe());
		last(this.peer, 1);
		assertThat(sent(this.peer)).containsExactly("0:KEEPALIVE");
		assertThat(this.memory.requests().reserve().tryGrowTo(25 * FRAGMENT)).isTrue();
		assertThat(this.memory.requests().reserve().tryGrowTo(5 * FRAGMENT)).isFalse();
	}

	@Test
	void requestsLeaveTheRoomOfUnsentResponses() {
		this.memory.reserve(Account.LARGE_REQUESTS, this.memory.largestPayload());
		assertThat(respondUntilRefused()).isEqualTo(61);
	}

	@Test
	void requestsNeverPauseResponses() {
		this.memory.reserve(Account.LARGE_REQUESTS, this.memory.largestPayload());
		EmbeddedChannel server = connect(FrameLimits.CLIENT);
		call(server, 1);
		responseFragments(server, 1, 25);
		receive(server, probe());
		last(server, 1);
		assertThat(sent(server)).containsExactly("0:KEEPALIVE");
	}

	@Test
	void lateFragmentsOfManyCancelledCallsTakeNoMemory() {
		EmbeddedChannel server = connect(FrameLimits.CLIENT);
		for (int streamId = 1; streamId < 600; streamId += 2) {
			call(server, streamId);
			server.pipeline()
				.get(FrameConnection.class)
				.sendFrame(streamId, CancelFrameCodec.encode(FrameAllocator.INSTANCE, streamId));
		}
		sent(server);
		responseFragments(server, 1, 1);
		assertThat(this.memory.used()).isZero();
	}

	private void call(EmbeddedChannel server, int streamId) {
		server.pipeline()
			.get(FrameConnection.class)
			.sendFrame(streamId, RequestResponseFrameCodec.encode(FrameAllocator.INSTANCE, streamId, false, null,
					Unpooled.EMPTY_BUFFER));
		sent(server);
	}

	private void responseFragments(EmbeddedChannel server, int streamId, int count) {
		server.attr(BEGUN).set(true);
		fragments(server, streamId, count);
	}

	/** Returns how many fragments another connection can leave unsent. */
	private int respondUntilRefused() {
		Reservation responses = this.memory.reserve(Account.UNSENT_RESPONSES, 0);
		int count = 0;
		while (this.memory.hasRoomForResponse(responses.bytes())) {
			responses.add(FRAGMENT);
			count++;
		}
		return count;
	}

	private EmbeddedChannel connect() {
		return connect(FrameLimits.SERVER);
	}

	private EmbeddedChannel connect(String side) {
		EmbeddedChannel channel = EmbeddedChannel.builder().ticker(this.clock).build();
		FrameConnection connection = new FrameConnection(channel, new FrameLimits(MAX, MAX, MAX, 100, side),
				new WarningThrottle(LoggerFactory.getLogger(getClass())), this.clock::nanoTime, this.memory);
		channel.pipeline().addLast(connection);
		connection.receive()
			.filter(ArrivingPayloadsTests::isKeepalive)
			.subscribe((frame) -> connection.sendFrame(0, frame), (ex) -> {
			});
		if (side.equals(FrameLimits.SERVER)) {
			channel.writeInbound(Unpooled.wrappedBuffer(RawPeer.setup()));
		}
		this.channels.add(channel);
		return channel;
	}

	private static boolean isKeepalive(ByteBuf frame) {
		return FrameHeaderCodec.frameType(frame) == FrameType.KEEPALIVE;
	}

	private static ByteBuf probe() {
		SendWindow window = SendWindow.ofFragments(() -> 0);
		window.sent(1);
		return window.probe();
	}

	private void fragments(EmbeddedChannel channel, int streamId, int count) {
		for (int i = 0; i < count; i++) {
			ByteBuf data = Unpooled.wrappedBuffer(new byte[FRAGMENT - 1000]);
			boolean first = channel.attr(BEGUN).setIfAbsent(true) == null;
			receive(channel, first
					? RequestResponseFrameCodec.encode(FrameAllocator.INSTANCE, streamId, true, null, data)
					: PayloadFrameCodec.encode(FrameAllocator.INSTANCE, streamId, true, false, true, null, data));
		}
	}

	private void last(EmbeddedChannel channel, int streamId) {
		receive(channel, PayloadFrameCodec.encode(FrameAllocator.INSTANCE, streamId, false, false, true, null,
				Unpooled.wrappedBuffer(new byte[1])));
	}

	private void receive(EmbeddedChannel channel, ByteBuf frame) {
		channel.writeInbound(Unpooled.wrappedBuffer(RawPeer.framed(frame)));
	}

	private void pass(Duration time) {
		this.clock.advance(time.toNanos(), TimeUnit.NANOSECONDS);
	}

	/**
	 * Returns what a peer has been sent: the stream, the type and the data of errors.
	 */
	private static List<String> sent(EmbeddedChannel channel) {
		do {
			channel.runPendingTasks();
		}
		while (channel.hasPendingTasks());
		ByteBuf sent = Unpooled.buffer();
		for (ByteBuf next = channel.readOutbound(); next != null; next = channel.readOutbound()) {
			sent.writeBytes(next);
			next.release();
		}
		List<String> frames = new ArrayList<>();
		while (sent.isReadable()) {
			ByteBuf frame = sent.readSlice(sent.readUnsignedMedium());
			FrameType type = FrameHeaderCodec.frameType(frame);
			frames.add(FrameHeaderCodec.streamId(frame) + ":" + type
					+ ((type == FrameType.ERROR) ? ErrorFrameCodec.dataUtf8(frame) : ""));
		}
		return frames;
	}

}
