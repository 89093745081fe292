package io.rpcnet.internal.connection;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.SocketAcceptor;
import io.rsocket.core.RSocketServer;
import io.rsocket.frame.CancelFrameCodec;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.frame.KeepAliveFrameCodec;
import io.rsocket.frame.PayloadFrameCodec;
import io.rsocket.frame.RequestChannelFrameCodec;
import io.rsocket.frame.RequestNFrameCodec;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import org.slf4j.MDC;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

import io.rpcnet.internal.frame.FrameLimits;
import io.rpcnet.internal.frame.PacedFlux;
import io.rpcnet.internal.frame.RawPeer;
import io.rpcnet.internal.frame.RequestResponseResponder;
import io.rpcnet.internal.wire.FrameAllocator;
import io.rpcnet.internal.wire.FramePayloads;
import io.rpcnet.internal.wire.OwnedPayload;
import io.rpcnet.internal.wire.ReceivedBytes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.spy;

/**
 * Tests that the items of channels that bypass the frames of rsocket-java are sent and
 * received exactly as its own.
 */
class ChannelItemsTests {

	private static final ByteBufAllocator ALLOCATOR = FrameAllocator.INSTANCE;

	private static final int MAX_PAYLOAD = 6000;

	private static final int[] SIZES = { 0, 1, 100, 5000, MAX_PAYLOAD };

	@Test
	void serverReadsAndWritesItemsDirectly() {
		Server server = new Server(true);
		server.open(1, 5);
		server.wire.receive(item(1, 100));
		server.channels.get(0).emit(7);
		assertThat(server.channels.get(0).last).isInstanceOf(ReceivedBytes.class);
		assertThat(server.throughRSocket).isZero();
		assertThat(server.wire.close()).endsWith("1:NEXT:" + "07".repeat(7));
	}

	@Test
	void itemDoesNotSeeTheMdcKeysOfOtherCode() {
		Server server = new Server(true);
		server.open(1, 5);
		MDC.put("user", "alice");
		server.wire.receive(item(1, 1));
		assertThat(server.channels.get(0).user).isNull();
		server.wire.close();
	}

	@Test
	void itemThatWasNotRequestedFailsItsChannel() {
		assertThat(onBothPaths((server) -> {
			server.open(1, 2);
			server.wire.receive(RawPeer.join(item(1, 1), item(1, 2)));
		})).last().asString().contains("exceeds the number requested");
	}

	@Test
	void randomChannelsOfAServerBehaveAlike() {
		for (int i = 0; i < 50; i++) {
			long seed = i;
			assertThat(onBothPaths((server) -> play(server, new Random(seed)))).isNotEmpty();
		}
	}

	@Test
	void callerSendsEachItemOnItsOwnStream() {
		Client client = new Client();
		Channel first = client.open();
		client.wire.receive(RequestNFrameCodec.encode(ALLOCATOR, 1, 5));
		// The second channel begins while a frame of the first one is handled
		List<Channel> second = new ArrayList<>();
		first.afterItem = () -> second.add(client.open());
		client.wire.receive(PayloadFrameCodec.encode(ALLOCATOR, 1, false, false, true, Unpooled.copyInt(1), bytes(1)));
		client.wire.receive(RequestNFrameCodec.encode(ALLOCATOR, 3, 5));
		second.get(0).emit(2);
		first.emit(3);
		assertThat(client.wire.close()).filteredOn((frame) -> frame.contains(":NEXT:"))
			.containsExactly("3:NEXT:0202", "1:NEXT:030303");
	}

	@Test
	void callerReadsAndWritesItemsDirectly() {
		Client client = new Client();
		Channel channel = client.open();
		client.wire.receive(RequestNFrameCodec.encode(ALLOCATOR, 1, 5));
		client.wire.receive(item(1, 100));
		ByteBuf data = spy(bytes(2));
		channel.items.tryEmitNext(OwnedPayload.of(data));
		// A frame would retain it
		then(data).should(never()).retain();
		assertThat(channel.last).isInstanceOf(ReceivedBytes.class);
		assertThat(client.wire.close()).endsWith("1:NEXT:0202");
	}

	private static void play(Server server, Random random) {
		IntStream.of(1, 3, 5).forEach((streamId) -> server.open(streamId, 1 + random.nextInt(30)));
		for (int step = 0; step < 40; step++) {
			int streamId = (random.nextInt(10) == 0) ? 1 + random.nextInt(8) : 1 + 2 * random.nextInt(3);
			Channel channel = server.channels.get(random.nextInt(3));
			int size = (random.nextInt(60) == 0) ? MAX_PAYLOAD + 1 : SIZES[random.nextInt(SIZES.length)];
			switch (random.nextInt(50)) {
				case 0 -> server.wire.receive(PayloadFrameCodec.encodeComplete(ALLOCATOR, streamId));
				case 1 -> server.wire.receive(CancelFrameCodec.encode(ALLOCATOR, streamId));
				case 2 -> server.wire.receive(ErrorFrameCodec.encode(ALLOCATOR, streamId, new IllegalStateException()));
				case 3 -> channel.cancel();
				case 4 -> channel.items.tryEmitComplete();
				case 5 -> channel.items.tryEmitError(new IllegalStateException("failed"));
				case 6, 7 -> server.wire.receive(RequestNFrameCodec.encode(ALLOCATOR, streamId, 3));
				case 8, 9 -> server.wire
					.receive(PayloadFrameCodec.encode(ALLOCATOR, streamId, true, false, true, null, bytes(size)));
				case 10, 11, 12 -> server.wire.offLoop(() -> channel.emit(size));
				case 13, 14, 15, 16, 17, 18, 19, 20, 21, 22 -> channel.emit(size);
				default -> server.wire.receive(RawPeer.join(item(streamId, size), item(streamId, 1)));
			}
		}
	}

	private static List<String> onBothPaths(Consumer<Server> script) {
		Server general = new Server(false);
		Server direct = new Server(true);
		script.accept(general);
		script.accept(direct);
		List<String> signals = List.copyOf(direct.signals);
		assertThat(signals).isEqualTo(general.signals);
		assertThat(direct.wire.close()).isEqualTo(general.wire.close());
		return signals;
	}

	private static byte[] item(int streamId, int size) {
		return RawPeer.framed(PayloadFrameCodec.encode(ALLOCATOR, streamId, false, false, true, null, bytes(size)));
	}

	/** Return bytes that each have the value of their number. */
	private static ByteBuf bytes(int size) {
		ByteBuf data = Unpooled.buffer(size + 1);
		IntStream.range(0, size).forEach((index) -> data.writeByte(size));
		return data;
	}

	private static final class Server {

		private final EmbeddedWire wire;

		private final List<Channel> channels = new ArrayList<>();

		private final List<String> signals = new ArrayList<>();

		private int throughRSocket;

		private Server(boolean direct) {
			FrameLimits limits = new FrameLimits(TestListener.MAX_FRAME, MAX_PAYLOAD, MAX_PAYLOAD, 10,
					FrameLimits.SERVER);
			this.wire = new EmbeddedWire(limits);
			RSocket handler = new RSocket() {

				@Override
				public Flux<Payload> requestChannel(Publisher<Payload> payloads) {
					Channel channel = new Channel(Server.this.signals);
					Server.this.channels.add(channel);
					payloads.subscribe(channel);
					return channel.items.asFlux();
				}

			};
			this.wire.connection()
				.dispatcher()
				.handleStreams(new RequestResponseResponder(this.wire.connection().sender(), handler::requestResponse,
						limits.fragmentSize()));
			RSocketServer.create(SocketAcceptor.forRequestChannel((payloads) -> respond(handler, payloads, direct)))
				.fragment(limits.fragmentSize())
				.payloadDecoder(FramePayloads.DECODER)
				.asConnectionAcceptor()
				.apply(this.wire.connection())
				.subscribe();
			this.wire.receive(RawPeer.setup());
		}

		private Flux<Payload> respond(RSocket handler, Publisher<Payload> payloads, boolean direct) {
			Flux<Payload> items = direct
					? new ResponderRSocket(handler, this.wire.connection()).requestChannel(payloads)
					: new PacedFlux(handler.requestChannel(payloads), this.wire.connection().sender());
			return items.doOnNext((item) -> this.throughRSocket++);
		}

		private void open(int streamId, int demand) {
			this.wire.receive(RequestChannelFrameCodec.encode(ALLOCATOR, streamId, false, false, 5, null, bytes(0)));
			this.channels.get(this.channels.size() - 1).request(demand);
		}

	}

	private static final class Client {

		private static final Duration NEVER = Duration.ofHours(1);

		private final EmbeddedWire wire = new EmbeddedWire(RpcConnectionFactory.clientLimits(MAX_PAYLOAD));

		private final RSocket requester;

		private Client() {
			CompletableFuture<ClientConnection> connecting = TestConnections
				.factory(() -> null, () -> null, "application/cbor", NEVER, NEVER, MAX_PAYLOAD)
				.setUp(this.wire.connection(), "application/cbor", null)
				.toFuture();
			this.wire.receive(KeepAliveFrameCodec.encode(ALLOCATOR, false, 0, Unpooled.EMPTY_BUFFER));
			this.requester = connecting.join();
		}

		private Channel open() {
			Channel channel = new Channel(new ArrayList<>());
			channel.emit(1);
			this.requester.requestChannel(channel.items.asFlux()).subscribe(channel);
			channel.request(5);
			return channel;
		}

	}

	/** One end of a channel. */
	private static final class Channel extends BaseSubscriber<Payload> {

		private final Sinks.Many<Payload> items = Sinks.many().unicast().onBackpressureBuffer();

		private final List<String> signals;

		private Runnable afterItem = () -> {
		};

		private ByteBuf last;

		private String user;

		private Channel(List<String> signals) {
			this.signals = signals;
		}

		private void emit(int size) {
			this.items.tryEmitNext(OwnedPayload.of(bytes(size)));
		}

		@Override
		protected void hookOnSubscribe(Subscription subscription) {
		}

		@Override
		protected void hookOnNext(Payload item) {
			this.last = item.data();
			this.user = MDC.get("user");
			this.signals.add(ByteBufUtil.hexDump(item.data()));
			this.afterItem.run();
		}

		@Override
		protected void hookOnComplete() {
			this.signals.add("completed");
		}

		@Override
		protected void hookOnError(Throwable failure) {
			this.signals.add("failed: " + failure);
		}

	}

}
