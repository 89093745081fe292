package io.rpcnet.internal.frame;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.rsocket.DuplexConnection;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.SocketAcceptor;
import io.rsocket.core.RSocketServer;
import io.rsocket.frame.PayloadFrameCodec;
import io.rsocket.frame.RequestChannelFrameCodec;
import io.rsocket.frame.RequestResponseFrameCodec;
import io.rsocket.util.DefaultPayload;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mockito.AdditionalAnswers;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.internal.connection.TestListener;
import io.rpcnet.internal.wire.FrameAllocator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

/**
 * Tests for channels whose handler cancels their items in the middle of one, and keeps
 * responding. The peer then never sends the last fragment.
 */
class UnwantedItemsTests {

	private static final int FRAGMENT = 60_000;

	private final Sinks.Many<String> enough = Sinks.many().multicast().directBestEffort();

	private TestListener listener;

	private RawPeer peer;

	@BeforeEach
	void start() throws IOException {
		this.listener = TestListener.of(new Handler());
		this.peer = RawPeer.connect(this.listener.port());
		this.peer.send(RawPeer.setup());
	}

	@AfterEach
	void stop() throws IOException {
		this.peer.close();
		this.listener.close();
	}

	@Test
	void fragmentsOfCancelledItemsDoNotCount() throws IOException {
		int streamId = 1;
		for (int i = 0; i <= TestListener.frames().maxStreams(); i++) {
			cancelInTheMiddleOfAnItem(streamId, 1);
			streamId += 4;
		}
		this.peer.send(RawPeer.join(
				RawPeer
					.framed(RequestResponseFrameCodec.encode(FrameAllocator.INSTANCE, streamId, true, null, text(100))),
				part(streamId, false)));
		assertThat(next()).isEqualTo(streamId + ":NEXT_COMPLETE");
	}

	@Test
	@Tag("slow")
	void fragmentsOfCancelledItemsAreReleased() {
		EmbeddedChannel channel = new EmbeddedChannel();
		FrameConnection connection = new FrameConnection(channel, TestListener.frames());
		channel.pipeline().addLast(connection);
		List<WeakReference<byte[]>> fragments = new ArrayList<>();
		DuplexConnection observed = mock(DuplexConnection.class, AdditionalAnswers.delegatesTo(connection));
		doReturn(connection.receive()
			.doOnNext((frame) -> fragments.add(new WeakReference<>(frame.hasArray() ? frame.array() : null))))
			.when(observed)
			.receive();
		RSocketServer.create(SocketAcceptor.with(new Handler())).asConnectionAcceptor().apply(observed).subscribe();
		receive(channel, RawPeer.setup());
		receive(channel, channel(1));
		fragments.clear();
		for (int i = 0; i < 20; i++) {
			receive(channel, part(1, true));
		}
		assertThat(fragments).hasSize(20).noneMatch((fragment) -> fragment.refersTo(null));
		receive(channel, RawPeer.request(3, "enough"));
		receive(channel, RawPeer.request(5, "alive"));
		Awaitility.await().until(() -> {
			System.gc();
			return fragments.stream().limit(20).allMatch((fragment) -> fragment.refersTo(null));
		});
		channel.finishAndReleaseAll();
	}

	private static void receive(EmbeddedChannel channel, byte[] bytes) {
		channel.writeInbound(Unpooled.wrappedBuffer(bytes));
		channel.runPendingTasks();
	}

	@Test
	void lateFragmentsAreIgnored() throws IOException {
		cancelInTheMiddleOfAnItem(1, 1);
		this.peer.send(RawPeer.join(part(1, true), part(1, false), part(1, true), part(1, false), part(1, false)));
		this.peer.send(RawPeer.framed(PayloadFrameCodec.encodeComplete(FrameAllocator.INSTANCE, 1)));
		this.peer.send(RawPeer.request(5, "alive"));
		assertThat(next()).isEqualTo("5:NEXT_COMPLETE");
	}

	private void cancelInTheMiddleOfAnItem(int streamId, int fragments) throws IOException {
		this.peer.send(channel(streamId));
		for (int i = 0; i < fragments; i++) {
			this.peer.send(part(streamId, true));
		}
		this.peer.send(RawPeer.request(streamId + 2, "enough"));
		assertThat(next()).isEqualTo(streamId + ":CANCEL");
		assertThat(next()).isEqualTo(streamId + 2 + ":NEXT_COMPLETE");
	}

	private String next() throws IOException {
		String type = this.peer.readType();
		return type.endsWith(":REQUEST_N") ? next() : type;
	}

	private static byte[] channel(int streamId) {
		return RawPeer
			.framed(RequestChannelFrameCodec.encode(FrameAllocator.INSTANCE, streamId, false, false, 1, null, text(1)));
	}

	private static byte[] part(int streamId, boolean follows) {
		return RawPeer.framed(PayloadFrameCodec.encode(FrameAllocator.INSTANCE, streamId, follows, false, true, null,
				text(FRAGMENT)));
	}

	private static ByteBuf text(int length) {
		return Unpooled.copiedBuffer("x".repeat(length), StandardCharsets.US_ASCII);
	}

	private final class Handler implements RSocket {

		@Override
		public Mono<Payload> requestResponse(Payload payload) {
			UnwantedItemsTests.this.enough.tryEmitNext(payload.getDataUtf8());
			return Mono.just(DefaultPayload.create("answer"));
		}

		@Override
		public Flux<Payload> requestChannel(Publisher<Payload> payloads) {
			Flux<Payload> items = Flux.from(payloads).takeUntilOther(UnwantedItemsTests.this.enough.asFlux());
			return Flux.merge(items.ignoreElements(), Flux.never());
		}

	}

}
