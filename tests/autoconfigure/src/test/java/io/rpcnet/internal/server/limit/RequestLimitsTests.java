package io.rpcnet.internal.server.limit;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.RSocketErrorException;
import io.rsocket.core.DefaultConnectionSetupPayload;
import io.rsocket.frame.SetupFrameCodec;
import io.rsocket.util.EmptyPayload;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.server.RpcConnectionAcceptor;
import io.rpcnet.internal.server.ServerRuntime;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.OwnedPayload;
import io.rpcnet.internal.wire.RouteMetadata;
import io.rpcnet.internal.wire.RouteMetadata.Destination;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RequestLimits}: one request too many is refused, and no slot is lost
 * or given back twice, however calls end.
 */
class RequestLimitsTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.standalone();

	private static ConfigurableApplicationContext node;

	private final Pending pending = node.getBean(Pending.class);

	@BeforeAll
	static void start() {
		node = nodes.start(Server.class);
	}

	@AfterEach
	void endCalls() {
		this.pending.complete();
		this.pending.opened.set(0);
	}

	private static RSocket connect(RequestLimits limits) {
		ByteBuf setup = SetupFrameCodec.encode(UnpooledByteBufAllocator.DEFAULT, false, 1000, 1000,
				CallMetadata.COMPOSITE_MIME_TYPE, "application/json", EmptyPayload.INSTANCE);
		try {
			return new RpcConnectionAcceptor(node.getBean(ServerRuntime.class), limits)
				.accept(new DefaultConnectionSetupPayload(setup),
						new RpcPeer(InetSocketAddress.createUnresolved("caller", 1), null, Runnable::run))
				.block();
		}
		finally {
			setup.release();
		}
	}

	@Test
	void whenConnectionHasTooManyThenOneMoreIsRejectedUntilOneEnds() {
		RSocket connection = connect(new RequestLimits(3, null, new InFlightCalls()));
		connection.requestResponse(request("a.B.c")).subscribe();
		Disposable stream = connection.requestStream(request("a.B.stream")).subscribe();
		connection.requestChannel(Flux.just(request("a.B.channel"))).subscribe();
		Flux.range(0, 3).flatMap((call) -> connection.fireAndForget(request("a.B.c"))).subscribe();
		assertFull(connection, "'rpcnet.server.max-requests-per-connection'");
		stream.dispose();
		connection.requestStream(request("a.B.stream")).subscribe();
		assertRefused(connection.requestStream(request("a.B.stream")));
		assertThat(this.pending.opened).hasValue(7);
	}

	@Test
	void oneWayCallsLeaveTheSlotsOfOtherCallsFree() {
		RSocket connection = connect(new RequestLimits(1, null, new InFlightCalls()));
		connection.requestResponse(request("a.B.c", Destination.THIS_REGION_ONE_WAY)).subscribe();
		assertRefused(connection.requestResponse(request("a.B.c", Destination.THIS_REGION_ONE_WAY)));
		connection.requestResponse(request("a.B.c")).subscribe();
		assertThat(this.pending.opened).hasValue(2);
	}

	private void assertFull(RSocket connection, String message) {
		assertRefused(connection.requestResponse(request("a.B.c")), message);
		assertRefused(connection.requestStream(request("a.B.stream")), message);
		assertRefused(connection.requestChannel(Flux.just(request("a.B.channel"))), message);
		StepVerifier.create(connection.fireAndForget(request("a.B.c"))).verifyComplete();
	}

	@Test
	void otherConnectionsHaveSlotsOfTheirOwn() {
		RequestLimits limits = new RequestLimits(1, null, new InFlightCalls());
		RSocket connection = connect(limits);
		connection.requestResponse(request("a.B.c")).subscribe();
		assertRefused(connection.requestResponse(request("a.B.c")));
		connect(limits).requestResponse(request("a.B.c")).subscribe();
		assertThat(this.pending.opened).hasValue(2);
	}

	@Test
	void whenAllHaveTooManyThenOneMoreRequestIsRejected() {
		RequestLimits limits = new RequestLimits(100, 2, new InFlightCalls());
		connect(limits).requestResponse(request("a.B.c")).subscribe();
		connect(limits).fireAndForget(request("a.B.c")).subscribe();
		RSocket connection = connect(limits);
		assertRefused(connection.requestResponse(request("a.B.c")), "'rpcnet.server.max-concurrent-requests'");
		StepVerifier.create(connection.fireAndForget(request("a.B.c"))).verifyComplete();
		assertThat(this.pending.opened).hasValue(2);
		this.pending.complete();
		connection.requestResponse(request("a.B.c")).subscribe();
		assertThat(this.pending.opened).hasValue(3);
	}

	@Test
	void streamsDoNotCountForAllConnections() {
		RSocket connection = connect(new RequestLimits(100, 1, new InFlightCalls()));
		connection.requestStream(request("a.B.stream")).subscribe();
		connection.requestChannel(Flux.just(request("a.B.channel"))).subscribe();
		connection.requestResponse(request("a.B.c")).subscribe();
		connection.requestStream(request("a.B.stream")).subscribe();
		assertThat(this.pending.opened).hasValue(4);
	}

	@ParameterizedTest
	@ValueSource(strings = { "rpcnet.Health.health", "rpcnet.Catalog.services" })
	void builtInServicesAreAlwaysServed(String route) {
		RSocket connection = connect(new RequestLimits(100, 1, new InFlightCalls()));
		connection.requestResponse(request("a.B.c")).subscribe();
		StepVerifier.create(connection.requestResponse(request(route)))
			.expectNextCount(1)
			.expectComplete()
			.verify(SOON);
	}

	@ParameterizedTest
	@ValueSource(strings = { "rpcnet.call", "rpcnetwork.A.b", "A.rpcnet.b" })
	void otherServicesWithSuchANameCount(String route) {
		RSocket connection = connect(new RequestLimits(100, 1, new InFlightCalls()));
		connection.requestResponse(request("a.B.c")).subscribe();
		assertRefused(connection.requestResponse(request(route)));
	}

	@ParameterizedTest
	@ValueSource(strings = { "a.B.reactive", "a.B.blocking", "a.B.thrown" })
	void callerWithAResponseMayCallAgain(String route) {
		RSocket connection = connect(new RequestLimits(1, 1, new InFlightCalls()));
		Mono.defer(() -> connection.requestResponse(request(route)))
			.onErrorComplete((failure) -> failure.getMessage().contains("NOT_FOUND"))
			.repeat(99)
			.blockLast(SOON);
		assertThat(this.pending.opened).hasValue(100);
	}

	@Test
	@Tag("slow")
	void noSlotIsLostOrGivenBackTwiceHoweverCallsEnd() throws Exception {
		int size = 16;
		RequestLimits limits = new RequestLimits(size, size, new InFlightCalls());
		RSocket connection = connect(limits);
		ExecutorService threads = Executors.newFixedThreadPool(8);
		for (int round = 0; round < 3000; round++) {
			race(threads, connection, round);
			if (this.pending.open.get() > size) {
				throw new AssertionError(this.pending.open + " calls are open");
			}
		}
		threads.shutdown();
		assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
		this.pending.complete();
		this.pending.opened.set(0);
		for (int i = 0; i < size; i++) {
			connection.requestResponse(request("a.B.c")).subscribe();
		}
		assertThat(this.pending.opened).hasValue(size);
		assertRefused(connection.requestResponse(request("a.B.c")));
	}

	@Test
	void callsBeginAndEndBesideStreamsThatStayOpen() {
		InFlightCalls open = new InFlightCalls();
		RSocket connection = connect(new RequestLimits(100, null, open));
		Flux.range(0, 4).subscribe((call) -> connection.requestResponse(request("a.B.c")).subscribe());
		Sinks.One<String> calls = this.pending.next;
		this.pending.next = Sinks.one();
		Flux.range(0, 8).subscribe((stream) -> connection.requestStream(request("a.B.stream")).subscribe());
		calls.tryEmitEmpty();
		for (int i = 0; i < 100; i++) {
			connection.requestResponse(request("a.B.c")).subscribe().dispose();
		}
		assertThat(open.requests()).isZero();
		assertThat(open.streams()).isEqualTo(8);
	}

	@Test
	@Tag("slow")
	void callsThatBeginAtOnceAreAllCounted() throws Exception {
		InFlightCalls open = new InFlightCalls();
		RSocket connection = connect(new RequestLimits(10_000, null, open));
		ExecutorService threads = Executors.newFixedThreadPool(8);
		for (int i = 0; i < 8; i++) {
			threads.execute(() -> {
				for (int call = 0; call < 1000; call++) {
					connection.requestResponse(request("a.B.c")).subscribe();
				}
			});
		}
		threads.shutdown();
		assertThat(threads.awaitTermination(10, TimeUnit.SECONDS)).isTrue();
		assertThat(open.requests()).isEqualTo(8000);
	}

	private void race(ExecutorService threads, RSocket connection, int round) throws InterruptedException {
		CountDownLatch done = new CountDownLatch(3);
		Sinks.One<String> answer = Sinks.one();
		this.pending.next = answer;
		Disposable call = (round % 3 == 0) ? connection.requestStream(request("a.B.stream")).subscribe((item) -> {
		}, (ex) -> {
		}) : connection.requestResponse(request("a.B.c")).subscribe((item) -> {
		}, (ex) -> {
		});
		List<Runnable> ends = List.of(call::dispose, () -> answer.tryEmitValue("answer"),
				() -> answer.tryEmitError(new RpcException(RpcStatus.NOT_FOUND, "Failed")));
		for (Runnable end : ends) {
			threads.execute(() -> {
				if (ThreadLocalRandom.current().nextBoolean()) {
					Thread.yield();
				}
				end.run();
				done.countDown();
			});
		}
		assertThat(done.await(1, TimeUnit.MINUTES)).isTrue();
	}

	@Test
	void slotsAreNeverTakenTwice() throws Exception {
		RequestLimits.Slots slots = new RequestLimits.Slots(3);
		AtomicInteger taken = new AtomicInteger();
		AtomicInteger most = new AtomicInteger();
		ExecutorService threads = Executors.newFixedThreadPool(8);
		for (int i = 0; i < 8; i++) {
			threads.execute(() -> {
				for (int round = 0; round < 20_000; round++) {
					if (slots.take()) {
						most.accumulateAndGet(taken.incrementAndGet(), Math::max);
						taken.decrementAndGet();
						slots.giveBack();
					}
				}
			});
		}
		threads.shutdown();
		assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
		assertThat(most.get()).isBetween(1, 3);
		assertThat(List.of(slots.take(), slots.take(), slots.take(), slots.take())).containsExactly(true, true, true,
				false);
	}

	private static void assertRefused(Publisher<Payload> answer) {
		assertRefused(answer, "");
	}

	private static void assertRefused(Publisher<Payload> answer, String part) {
		StepVerifier.create(answer).expectErrorSatisfies((ex) -> {
			assertThat(((RSocketErrorException) ex).errorCode()).isEqualTo(0x307);
			JsonNode error = JsonMapper.shared().readTree(ex.getMessage());
			assertThat(error.get("retryable").asBoolean()).isTrue();
			assertThat(error.get("message").asString()).contains(part);
		}).verify(SOON);
	}

	private static Payload request(String route) {
		return request(route, Destination.THIS_REGION);
	}

	private static Payload request(String route, Destination destination) {
		return OwnedPayload.of(Unpooled.EMPTY_BUFFER, new RouteMetadata(route, 0, null).encode("id",
				RouteMetadata.ANY_TIME, null, Map.of(), Map.of(), null, destination));
	}

	@RpcContract(name = "a.B")
	interface Calls {

		Mono<String> c();

		Flux<String> stream();

		Flux<String> channel(Flux<String> items);

		Mono<Integer> reactive();

		int blocking();

		Mono<Integer> thrown();

	}

	/** Responds when the test says so. */
	@RpcService
	static class Pending implements Calls {

		private final AtomicInteger opened = new AtomicInteger();

		private final AtomicInteger open = new AtomicInteger();

		private volatile Sinks.One<String> next = Sinks.one();

		private void complete() {
			this.next.tryEmitValue("answer");
			this.next = Sinks.one();
		}

		@Override
		public Mono<String> c() {
			this.opened.incrementAndGet();
			this.open.incrementAndGet();
			return this.next.asMono().doFinally((signal) -> this.open.decrementAndGet());
		}

		@Override
		public Flux<String> stream() {
			return c().flux();
		}

		@Override
		public Flux<String> channel(Flux<String> items) {
			return stream();
		}

		@Override
		public Mono<Integer> reactive() {
			return Mono.just(blocking());
		}

		@Override
		public int blocking() {
			return this.opened.incrementAndGet();
		}

		@Override
		public Mono<Integer> thrown() {
			throw new RpcException(RpcStatus.NOT_FOUND, "Call " + blocking());
		}

	}

	@EnableAutoConfiguration
	@Import(Pending.class)
	static class Server {

	}

}
