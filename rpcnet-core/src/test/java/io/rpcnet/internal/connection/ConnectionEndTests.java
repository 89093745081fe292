package io.rpcnet.internal.connection;

import java.io.IOException;
import java.time.Duration;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import io.rsocket.frame.MetadataPushFrameCodec;
import io.rsocket.frame.RequestStreamFrameCodec;
import io.rsocket.util.DefaultPayload;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.rpcnet.internal.connection.control.DrainNotice;
import io.rpcnet.internal.frame.RawPeer;
import io.rpcnet.internal.wire.FrameAllocator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ConnectionEnd} on connections that reach their maximum age.
 */
class ConnectionEndTests {

	private static final Duration AGE = Duration.ofMillis(300);

	private TestListener listener;

	@BeforeEach
	void listen() {
		ListenerLimits usual = TestListener.limits();
		this.listener = new TestListener(null, new ListenerLimits(usual.frames(), usual.maxConnections(),
				usual.handshakeTimeout(), usual.setupTimeout(), usual.idleTimeout(), AGE));
	}

	@AfterEach
	void stop() {
		this.listener.close();
	}

	@Test
	void clientThatTakesNoticesIsAskedToReplaceItAndKeepsIt() throws IOException {
		try (RawPeer peer = RawPeer.connect(this.listener.port())) {
			peer.send(RawPeer.setup(60_000,
					DefaultPayload.create(new byte[0], ByteBufUtil.getBytes(DrainNotice.encodeRequest()))));
			assertThat(DrainNotice.isExpiry(MetadataPushFrameCodec.metadata(peer.readFrame()))).isTrue();
			peer.send(RawPeer.request(1, "still here"));
			assertThat(peer.readAnswer()).isEqualTo("1:still here");
		}
	}

	@Test
	void anyOtherLosesItWhenNothingIsOpen() throws IOException {
		long begin = System.nanoTime();
		try (RawPeer peer = RawPeer.connect(this.listener.port())) {
			peer.send(RawPeer.setup());
			peer.send(RawPeer.request(1, "one"));
			assertThat(peer.readAnswer()).isEqualTo("1:one");
			assertThat(FrameHeaderCodec.frameType(peer.readFrame())).isEqualTo(FrameType.ERROR);
			assertThat(peer.isClosedByPeer()).isTrue();
			assertThat(System.nanoTime() - begin).isGreaterThan(AGE.toNanos() * 9 / 10);
		}
	}

	@Test
	void whenAStreamGoesOnThenItIsCutAtTwiceTheAge() throws IOException {
		long begin = System.nanoTime();
		try (RawPeer peer = RawPeer.connect(this.listener.port())) {
			peer.send(RawPeer.setup());
			peer.send(RawPeer.framed(RequestStreamFrameCodec.encode(FrameAllocator.INSTANCE, 1, false, 1, null,
					Unpooled.wrappedBuffer(new byte[1]))));
			assertThat(FrameHeaderCodec.frameType(peer.readFrame())).isEqualTo(FrameType.NEXT);
			assertThat(FrameHeaderCodec.frameType(peer.readFrame())).isEqualTo(FrameType.ERROR);
			assertThat(System.nanoTime() - begin).isGreaterThan(AGE.toNanos() * 18 / 10);
		}
	}

}
