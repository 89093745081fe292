package io.rpcnet.internal.frame;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.KeepAliveFrameCodec;
import io.rsocket.frame.PayloadFrameCodec;
import org.junit.jupiter.api.Test;

import io.rpcnet.internal.wire.FrameAllocator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SendWindow}, with a mock clock.
 */
class SendWindowTests {

	private static final int FRAGMENT = 128 * 1024;

	private static final int KIB = 1024;

	private static final int MIB = 1024 * KIB;

	private static final Duration QUICK = Duration.ofMillis(1);

	private static final Duration SLOW = Duration.ofMillis(100);

	private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - 5);

	private final SendWindow window = SendWindow.ofFragments(this.clock::get);

	@Test
	void opensAndClosesByBytes() {
		assertThat(this.window.tryOpen()).isTrue();
		this.window.sent(512 * KIB - 1);
		assertThat(this.window.tryOpen()).isTrue();
		ByteBuf probe = this.window.probe();
		this.window.sent(1);
		assertThat(this.window.tryOpen()).isFalse();
		assertThat(this.window.receive(answer(probe))).isTrue();
		assertThat(this.window.tryOpen()).isTrue();
	}

	@Test
	void onlyWhatWasSentBeforeTheQuestionIsKnownToBeRead() {
		this.window.sent(FRAGMENT);
		ByteBuf probe = this.window.probe();
		this.window.sent(512 * KIB);
		this.window.receive(answer(probe));
		assertThat(this.window.tryOpen()).isFalse();
	}

	@Test
	void asksOneQuestionAtATimeAndNoneWithoutNeed() {
		assertThat(this.window.wantsProbe()).isFalse();
		this.window.sent(FRAGMENT);
		assertThat(this.window.wantsProbe()).isTrue();
		ByteBuf probe = this.window.probe();
		this.window.sent(FRAGMENT);
		assertThat(this.window.wantsProbe()).isFalse();
		this.window.receive(answer(probe));
		assertThat(this.window.wantsProbe()).isTrue();
		this.window.receive(answer(this.window.probe()));
		assertThat(this.window.wantsProbe()).isFalse();
	}

	@Test
	void probeIsAKeepaliveThatRequestsAResponse() {
		this.window.sent(FRAGMENT);
		ByteBuf probe = this.window.probe();
		assertThat(FrameHeaderCodec.frameType(probe)).isEqualTo(FrameType.KEEPALIVE);
		assertThat(FrameHeaderCodec.streamId(probe)).isZero();
		assertThat(KeepAliveFrameCodec.respondFlag(probe)).isTrue();
	}

	@Test
	void onlyTheMatchingResponseCounts() {
		this.window.sent(FRAGMENT);
		ByteBuf probe = this.window.probe();
		ByteBuf data = KeepAliveFrameCodec.data(probe);
		assertThat(this.window.receive(keepalive(false, Unpooled.EMPTY_BUFFER))).isFalse();
		assertThat(this.window.receive(keepalive(false, Unpooled.copyLong(data.getLong(0) + 1)))).isFalse();
		assertThat(this.window.receive(keepalive(false, Unpooled.copyLong(0, data.getLong(0))))).isFalse();
		assertThat(this.window.receive(keepalive(true, data.retainedSlice()))).isFalse();
		assertThat(this.window.receive(payload(data.getLong(0)))).isFalse();
		assertThat(this.window.receive(answer(probe))).isTrue();
	}

	@Test
	void shortestAndUnknownFramesAreNoResponses() {
		this.window.sent(FRAGMENT);
		ByteBuf probe = this.window.probe();
		ByteBuf unknown = answer(probe).setShort(Integer.BYTES, 0x3E << 10);
		assertThat(this.window.receive(Unpooled.buffer().writeZero(6))).isFalse();
		assertThat(this.window.receive(Unpooled.buffer().writeInt(1).writeShort(0x3E << 10))).isFalse();
		assertThat(unknown.readableBytes()).isEqualTo(probe.readableBytes());
	}

	@Test
	void unrequestedResponsesAreIgnored() {
		this.window.sent(FRAGMENT);
		ByteBuf answer = answer(this.window.probe());
		assertThat(this.window.receive(answer)).isTrue();
		this.window.sent(512 * KIB);
		for (int i = 0; i < 100_000; i++) {
			assertThat(this.window.receive(answer)).isFalse();
		}
		assertThat(this.window.tryOpen()).isFalse();
		this.window.probe();
		for (int i = 0; i < 100_000; i++) {
			assertThat(this.window.receive(answer)).isFalse();
		}
		assertThat(this.window.tryOpen()).isFalse();
	}

	@Test
	void growsWhileItIsFullAndResponsesAreQuick() {
		assertThat(exchange(QUICK)).isEqualTo(512 * KIB);
		int before = 0;
		for (int round = 0; round < 20; round++) {
			int size = exchange(QUICK);
			assertThat(size).isGreaterThanOrEqualTo(before);
			before = size;
		}
		assertThat(before).isEqualTo(32 * MIB);
	}

	@Test
	void doesNotGrowWhileItIsNotFull() {
		for (int round = 0; round < 20; round++) {
			this.window.sent(FRAGMENT);
			assertThat(this.window.tryOpen()).isTrue();
			ByteBuf probe = this.window.probe();
			pass(QUICK);
			this.window.receive(answer(probe));
		}
		assertThat(exchange(QUICK)).isEqualTo(512 * KIB);
	}

	@Test
	void shrinksWhileResponsesAreSlowButNotBelowTheSmallest() {
		for (int round = 0; round < 10; round++) {
			exchange(QUICK);
		}
		int before = exchange(QUICK);
		assertThat(before).isGreaterThan(4 * MIB);
		exchange(SLOW);
		assertThat(exchange(SLOW)).isLessThan(before);
		for (int round = 0; round < 50; round++) {
			exchange(SLOW);
		}
		assertThat(exchange(SLOW)).isEqualTo(256 * KIB);
	}

	@Test
	void wayThatHasBecomeLongerIsNotHeldToBeSlowForEver() {
		exchange(QUICK);
		for (int round = 0; round < 400; round++) {
			exchange(SLOW);
		}
		assertThat(exchange(SLOW)).isGreaterThan(512 * KIB);
	}

	@Test
	void peerThatNeverRespondsIsWaitedForAWhile() {
		fill();
		this.window.probe();
		pass(Duration.ofMillis(4999));
		assertThat(this.window.tryOpen()).isFalse();
		assertThat(this.window.maxWait()).isEqualTo(Duration.ofMillis(1).toNanos());
		pass(Duration.ofMillis(1));
		assertThat(this.window.tryOpen()).isTrue();
		assertThat(fill()).isEqualTo(32 * MIB);
	}

	@Test
	void lateResponseIsNotTakenForThatOfTheNextQuestion() {
		fill();
		ByteBuf late = this.window.probe();
		pass(Duration.ofSeconds(6));
		fill();
		ByteBuf next = this.window.probe();
		assertThat(this.window.receive(answer(late))).isFalse();
		assertThat(this.window.tryOpen()).isFalse();
		assertThat(this.window.receive(answer(next))).isTrue();
	}

	/**
	 * Fills the window and responds to a probe after some time; returns the bytes sent.
	 */
	private int exchange(Duration time) {
		int sent = fill();
		ByteBuf probe = this.window.probe();
		this.window.tryOpen();
		pass(time);
		assertThat(this.window.receive(answer(probe))).isTrue();
		return sent;
	}

	private int fill() {
		int sent = 0;
		while (this.window.tryOpen()) {
			this.window.sent(KIB);
			sent += KIB;
		}
		return sent;
	}

	private void pass(Duration time) {
		this.clock.addAndGet(time.toNanos());
	}

	private static ByteBuf answer(ByteBuf probe) {
		return keepalive(false, KeepAliveFrameCodec.data(probe).retainedSlice());
	}

	private static ByteBuf keepalive(boolean respond, ByteBuf data) {
		return KeepAliveFrameCodec.encode(FrameAllocator.INSTANCE, respond, 0, data);
	}

	/**
	 * As long as a response, and with the same last bytes.
	 */
	private static ByteBuf payload(long mark) {
		return PayloadFrameCodec.encode(FrameAllocator.INSTANCE, 1, false, false, true, null,
				Unpooled.copyLong(0, mark));
	}

}
