package io.rpcnet.internal.connection;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.frame.ErrorFrameCodec;
import io.rsocket.frame.KeepAliveFrameCodec;
import io.rsocket.frame.PayloadFrameCodec;
import io.rsocket.util.EmptyPayload;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;

import io.rpcnet.internal.frame.ItemReceivers;
import io.rpcnet.internal.frame.RawPeer;
import io.rpcnet.internal.wire.FrameAllocator;
import io.rpcnet.internal.wire.ReceivedBytes;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the items that {@link RequestedStreams} passes to their calls arrive exactly
 * as those that rsocket-java decodes.
 */
class RequestedStreamsTests {

	private static final ByteBufAllocator ALLOCATOR = FrameAllocator.INSTANCE;

	private static final int MAX_PAYLOAD = 6000;

	private static final int[] SIZES = { 0, 1, 2, 100, 1024, 1024, 5000, MAX_PAYLOAD };

	@Test
	void wholeItemOfAStreamIsReadIntoItsFinalArray() {
		for (boolean direct : List.of(true, false)) {
			Client client = new Client(direct);
			client.stream(1);
			client.wire.receive(item(1, 100));
			assertThat(client.items).singleElement().matches((item) -> item.data() instanceof ReceivedBytes == direct);
			client.close();
		}
	}

	@Test
	void whenRSocketLacksTheMethodsThenItDecodesAllItems() {
		assertThat(RequestedStreams.Access.find(ClassLoader.getPlatformClassLoader())).isNull();
		assertThat(RequestedStreams.of(new RSocket() {
		})).isSameAs(ItemReceivers.NONE);
	}

	@Test
	void methodsCanBeCalledInANativeImage() {
		RuntimeHints hints = new RuntimeHints();
		new TransportRuntimeHints().registerHints(hints, null);
		RequestedStreams.Access access = RequestedStreams.Access.find(getClass().getClassLoader());
		assertThat(hints).matches(RuntimeHintsPredicates.reflection().onMethodInvocation(access.get()))
			.matches(RuntimeHintsPredicates.reflection().onFieldAccess(access.responder()));
		assertThat(access.receivers()).hasSize(3)
			.allMatch((each) -> RuntimeHintsPredicates.reflection().onMethodInvocation(each.method()).test(hints));
	}

	@Test
	void itemThatWasNotRequestedFailsItsStream() {
		assertThat(onBothPaths((client) -> {
			client.stream(1);
			client.wire.receive(RawPeer.join(item(1, 1), item(1, 2), item(1, 3)));
		})).satisfiesExactly((first) -> assertThat(first).isEqualTo("1 item"),
				(second) -> assertThat(second).contains("exceeds the number requested"));
	}

	@Test
	void itemAboveTheLimitFailsOnlyItsStream() {
		assertThat(onBothPaths((client) -> {
			client.stream(5);
			client.stream(5);
			client.wire.receive(RawPeer.join(item(1, MAX_PAYLOAD + 1), item(1, 1), item(3, MAX_PAYLOAD)));
		})).satisfiesExactly((first) -> assertThat(first).startsWith("1 failed").contains("max-payload-size"),
				(second) -> assertThat(second).isEqualTo("3 item"), (third) -> assertThat(third).contains("Closed"));
	}

	@Test
	void itemsAfterCancellationAreDropped() {
		assertThat(onBothPaths((client) -> {
			client.stream(5).afterItem = BaseSubscriber::cancel;
			client.wire.receive(RawPeer.join(item(1, 1), item(1, 2)));
		})).containsExactly("1 item");
	}

	@Test
	void fatalErrorOfASubscriberClosesTheConnection() {
		onBothPaths((client) -> {
			client.stream(5).afterItem = (call) -> {
				throw new LinkageError("fatal");
			};
			client.wire.receive(item(1, 1));
		}, (client) -> assertThat(ByteBufUtil.indexOf(Unpooled.wrappedBuffer("Unexpected error".getBytes()),
				Unpooled.wrappedBuffer(client.wire.sentBytes())))
			.isPositive());
	}

	@Test
	void frameThatIsShorterThanItsHeaderClosesTheConnection() {
		assertThat(onBothPaths((client) -> {
			client.stream(5);
			byte[] item = item(1, 0);
			item[2]--;
			client.wire.receive(item);
		})).doesNotContain("1 item");
	}

	@Test
	@Tag("slow")
	void randomFramesArriveAlike() {
		for (int i = 0; i < 100; i++) {
			long seed = i;
			assertThat(onBothPaths((client) -> play(client, new Random(seed)))).isNotEmpty();
		}
	}

	private static void play(Client client, Random random) {
		client.stream(Long.MAX_VALUE);
		client.stream(1 + random.nextInt(5));
		client.stream(Long.MAX_VALUE);
		client.subscribe(client.requester.requestChannel(Flux.just(EmptyPayload.INSTANCE)), Long.MAX_VALUE);
		client.subscribe(client.requester.requestResponse(EmptyPayload.INSTANCE), 1);
		byte[] unsent = {};
		for (int step = 0; step < 30; step++) {
			unsent = RawPeer.join(unsent, randomFrame(random), randomFrame(random));
			int read = random.nextBoolean() ? unsent.length : 1 + random.nextInt(unsent.length);
			client.wire.receive(Arrays.copyOf(unsent, read));
			unsent = Arrays.copyOfRange(unsent, read, unsent.length);
			Call call = client.calls.get(random.nextInt(client.calls.size()));
			if (random.nextInt(20) == 0) {
				call.cancel();
			}
			call.request(1);
		}
	}

	private static byte[] randomFrame(Random random) {
		int streamId = (random.nextInt(10) == 0) ? random.nextInt(14) : 1 + 2 * random.nextInt(5);
		byte[] bytes = new byte[(random.nextInt(60) == 0) ? MAX_PAYLOAD + 1 : SIZES[random.nextInt(SIZES.length)]];
		random.nextBytes(bytes);
		ByteBuf data = Unpooled.wrappedBuffer(bytes);
		return RawPeer.framed(switch ((streamId != 0) ? random.nextInt(50) : -1) {
			case 0 -> PayloadFrameCodec.encodeComplete(ALLOCATOR, streamId);
			case 1 -> PayloadFrameCodec.encode(ALLOCATOR, streamId, false, true, true, null, data);
			case 2 -> ErrorFrameCodec.encode(ALLOCATOR, streamId, new IllegalStateException("failed"));
			case 3, 4 -> PayloadFrameCodec.encode(ALLOCATOR, streamId, true, false, true, null, data);
			case 5, 6 -> PayloadFrameCodec.encode(ALLOCATOR, streamId, false, false, true, Unpooled.copyInt(1), data);
			default -> PayloadFrameCodec.encode(ALLOCATOR, streamId, false, false, true, null, data);
		});
	}

	private static byte[] item(int streamId, int size) {
		return RawPeer.framed(PayloadFrameCodec.encode(ALLOCATOR, streamId, false, false, true, null,
				Unpooled.wrappedBuffer(new byte[size])));
	}

	private static List<String> onBothPaths(Consumer<Client> script) {
		return onBothPaths(script, (client) -> {
		});
	}

	private static List<String> onBothPaths(Consumer<Client> script, Consumer<Client> afterClose) {
		Client general = new Client(false);
		Client direct = new Client(true);
		for (Client client : List.of(general, direct)) {
			script.accept(client);
			client.close();
			afterClose.accept(client);
		}
		assertThat(direct.signals).isEqualTo(general.signals);
		assertThat(direct.items.stream().map(Payload::data))
			.containsExactlyElementsOf(general.items.stream().map(Payload::data).toList());
		assertThat(direct.wire.sentBytes()).isEqualTo(general.wire.sentBytes());
		return direct.signals;
	}

	private static final class Client {

		private static final Duration NEVER = Duration.ofHours(1);

		private final EmbeddedWire wire = new EmbeddedWire(RpcConnectionFactory.clientLimits(MAX_PAYLOAD));

		private final RSocket requester;

		private final List<Call> calls = new ArrayList<>();

		private final List<String> signals = new ArrayList<>();

		private final List<Payload> items = new ArrayList<>();

		private Client(boolean direct) {
			CompletableFuture<ClientConnection> connecting = TestConnections
				.factory(() -> null, () -> null, "application/cbor", NEVER, NEVER, MAX_PAYLOAD)
				.setUp(this.wire.connection(), "application/cbor", null)
				.toFuture();
			this.wire.receive(KeepAliveFrameCodec.encode(ALLOCATOR, false, 0, Unpooled.EMPTY_BUFFER));
			this.requester = connecting.join();
			if (!direct) {
				this.wire.connection().dispatcher().handleItems(ItemReceivers.NONE);
			}
		}

		private Call stream(long demand) {
			return subscribe(this.requester.requestStream(EmptyPayload.INSTANCE), demand);
		}

		private Call subscribe(Publisher<Payload> responses, long demand) {
			Call call = new Call(this, 2 * this.calls.size() + 1);
			this.calls.add(call);
			responses.subscribe(call);
			call.request(demand);
			return call;
		}

		private void close() {
			this.wire.close();
		}

	}

	private static final class Call extends BaseSubscriber<Payload> {

		private final Client client;

		private final int streamId;

		private Consumer<Call> afterItem = (call) -> {
		};

		private Call(Client client, int streamId) {
			this.client = client;
			this.streamId = streamId;
		}

		@Override
		protected void hookOnSubscribe(Subscription subscription) {
		}

		@Override
		protected void hookOnNext(Payload item) {
			this.client.items.add(item.retain());
			this.client.signals.add(this.streamId + (item.hasMetadata() ? " item with metadata" : " item"));
			this.afterItem.accept(this);
		}

		@Override
		protected void hookOnComplete() {
			this.client.signals.add(this.streamId + " completed");
		}

		@Override
		protected void hookOnError(Throwable failure) {
			this.client.signals.add(this.streamId + " failed: " + failure);
		}

	}

}
