package io.rpcnet.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.RSocket;
import io.rsocket.core.RSocketConnector;
import io.rsocket.transport.netty.client.TcpClientTransport;
import io.rsocket.util.DefaultPayload;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.Relay;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.FixedMembership;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcBroadcast;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.RouteMetadata;
import io.rpcnet.lifecycle.RpcDrain;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for one-way calls: each runs once, or its failure is reported.
 */
@ExtendWith(OutputCaptureExtension.class)
class OneWayCallsTests {

	private static final String CONTRACT = "drop.Sales";

	/** The unanswered calls that a method may have. */
	private static final int WINDOW = 1000;

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withFixedMembership();

	private final List<RSocket> sockets = new ArrayList<>();

	private ConfigurableApplicationContext server;

	private ConfigurableApplicationContext client;

	private String[] clientArguments = {};

	private Service service;

	private Sales start(String... arguments) {
		this.server = this.nodes.start(Server.class, arguments);
		this.service = this.server.getBean(Service.class);
		this.nodes.join("one", this.server, Map.of(), CONTRACT);
		this.client = this.nodes.start(Client.class, this.clientArguments);
		return this.client.getBean(Sales.class);
	}

	@AfterEach
	void release() {
		this.sockets.forEach(RSocket::dispose);
		if (this.service != null) {
			this.service.release.countDown();
		}
	}

	private static double dropped(ConfigurableApplicationContext node, String... tags) {
		return node.getBean(MeterRegistry.class)
			.find("rpc.oneway.dropped")
			.tags(tags)
			.counters()
			.stream()
			.mapToDouble(Counter::count)
			.sum();
	}

	private static void awaitDropped(ConfigurableApplicationContext node, int calls, String method, String reason) {
		Awaitility.await().atMost(SOON).until(() -> dropped(node, "method", method, "reason", reason) == calls);
	}

	private static void awaitWarning(CapturedOutput output, String text) {
		Awaitility.await()
			.atMost(SOON)
			.untilAsserted(() -> assertThat(output.getOut().lines()).anyMatch(
					(line) -> line.contains("WARN") && line.contains("Dropped a one-way call") && line.contains(text)));
	}

	private void occupyTheHandler(Sales sales) {
		sales.hold(null);
		Awaitility.await().atMost(SOON).until(() -> this.service.started.get() == 1);
	}

	private void awaitInFlight(int calls) {
		Awaitility.await()
			.atMost(SOON)
			.until(this.server.getBean(RequestLimits.class).inFlight()::requests, (count) -> count == calls);
	}

	private void awaitStarted(int calls) {
		Awaitility.await()
			.atMost(SOON)
			.untilAtomic(this.service.started, (count) -> assertThat(count).isEqualTo(calls));
	}

	private void awaitRejections(int calls) {
		Awaitility.await()
			.atMost(SOON)
			.until(() -> this.server.getBean(MeterRegistry.class)
				.find("rpc.errors")
				.counters()
				.stream()
				.mapToDouble(Counter::count)
				.sum() >= calls);
	}

	/** Send REQUEST_FNF, as a client of another project does. */
	private void fireAndForget(ConfigurableApplicationContext node, String method, int calls) {
		RSocket socket = RSocketConnector.create()
			.metadataMimeType(CallMetadata.COMPOSITE_MIME_TYPE)
			.dataMimeType("application/json")
			.connect(TcpClientTransport.create("127.0.0.1", node.getBean(RpcServer.class).address().getPort()))
			.block(SOON);
		RouteMetadata route = new RouteMetadata(CONTRACT + "." + method, 0, null);
		for (int i = 0; i < calls; i++) {
			socket
				.fireAndForget(DefaultPayload.create(Unpooled.EMPTY_BUFFER,
						route.encode("id", RouteMetadata.ANY_TIME, Map.of())))
				.block(SOON);
		}
		this.sockets.add(socket);
	}

	private ConfigurableApplicationContext startDirector() {
		return this.nodes.start(Director.class, "--rpcnet.node.role=director", "--rpcnet.director.forward=" + CONTRACT,
				"--rpcnet.client.wait-for-worker=10ms");
	}

	@ParameterizedTest
	@ValueSource(strings = { "max-concurrent-requests", "max-requests-per-connection",
			"handlers.contracts.[drop.Sales].max-concurrent-requests" })
	void callsBeyondALimitRunLaterAlsoAfterTheGeneralTimeout(String limit, CapturedOutput output) {
		this.clientArguments = new String[] { "--rpcnet.client.timeout=200ms" };
		Sales sales = start("--rpcnet.server." + limit + "=1");
		Awaitility.await().atMost(SOON).ignoreExceptions().until(sales::started, (count) -> count == 0);
		occupyTheHandler(sales);
		sales.hold(null);
		// The delays before them take over 200 ms
		awaitRejections(6);
		this.service.release.countDown();
		awaitStarted(2);
		assertThat(dropped(this.server) + dropped(this.client)).isZero();
		assertThat(output).doesNotContain("Dropped a one-way call");
	}

	@Test
	void callerWaitsAboveTheBoundAndThenFailsUnsent() {
		Sales sales = start("--rpcnet.server.handlers.max-threads=1", "--rpcnet.server.handlers.queue-capacity=2000");
		occupyTheHandler(sales);
		IntStream.range(0, WINDOW).forEach((call) -> sales.holdLater(null).block(SOON));
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> sales.holdLater(RpcContext.ofDeadlineAfter(Duration.ofMillis(100))).block(SOON))
			.matches((failure) -> failure.status() == RpcStatus.UNAVAILABLE && failure.isRetryable())
			.withMessageContaining("too many earlier calls");
		sales.holdLater(null).subscribe().dispose();
		CompletableFuture<Void> waiting = sales.holdLater(null).toFuture();
		awaitInFlight(1 + WINDOW);
		assertThat(waiting).isNotDone();
		this.service.release.countDown();
		assertThat(waiting).succeedsWithin(SOON);
		this.client.close();
		awaitInFlight(0);
		assertThat(this.service.started).hasValue(2 + WINDOW);
	}

	@Test
	void unansweredBytesAreBoundedAndALargerCallIsSentAlone() {
		Sales sales = start("--rpcnet.server.handlers.max-threads=1");
		occupyTheHandler(sales);
		sales.upload(new byte[17 << 20]);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> {
			try (RpcContext.Scope scope = RpcContext.ofDeadlineAfter(Duration.ofMillis(100)).makeCurrent()) {
				assertThat(scope).isNotNull();
				sales.upload(new byte[1]);
			}
		}).withMessageContaining("too many earlier calls");
		this.service.release.countDown();
		awaitStarted(2);
	}

	@Test
	void drainRejectsTheWaitingCallsWhichThenRunOnAnotherNode(CapturedOutput output) {
		Sales sales = start("--rpcnet.server.handlers.max-threads=1", "--rpcnet.lifecycle.drain-timeout=1ms",
				"--rpcnet.server.handlers.interrupt-on-cancel=true");
		occupyTheHandler(sales);
		IntStream.range(0, 500).forEach((call) -> sales.hold(null));
		awaitInFlight(501);
		this.server.close();
		assertThat(this.service.started).hasValue(1);
		this.server = this.nodes.start(Server.class);
		this.service = this.server.getBean(Service.class);
		this.service.release.countDown();
		this.nodes.join("two", this.server, Map.of(), CONTRACT);
		this.client.close();
		awaitStarted(500);
		assertThat(output).doesNotContain("Dropped a one-way call", "one-way calls are unanswered");
	}

	@Test
	void handlersThatQueueInTheApplicationStartNoFasterThanADrainCanFinishThem(CapturedOutput output) {
		Sales sales = start("--rpcnet.lifecycle.drain-timeout=8s");
		Service first = this.service;
		IntStream.range(0, WINDOW).forEach((call) -> sales.print());
		this.server.close();
		assertThat(first.printed).hasValue(first.started.get()).hasValueLessThan(WINDOW);
		this.server = this.nodes.start(Server.class);
		this.service = this.server.getBean(Service.class);
		this.service.release.countDown();
		this.nodes.join("two", this.server, Map.of(), CONTRACT);
		this.client.close();
		awaitStarted(WINDOW - first.printed.get());
		assertThat(output).doesNotContain("Dropped a one-way call");
	}

	@Test
	@Tag("slow")
	void whenTheCallsInTheWindowFindNoNodeThenFurtherCallsFailWithThatCause(CapturedOutput output) {
		ConfigurableApplicationContext director = startDirector();
		this.client = this.nodes.start(Client.class, "--rpcnet.client.timeout=1h",
				"--rpcnet.client.directors=" + director.getBean(RpcServer.class).advertisedAddress());
		Sales sales = this.client.getBean(Sales.class);
		IntStream.range(0, WINDOW).forEach((call) -> sales.hold(null));
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> sales.hold(null))
			.matches((failure) -> failure.status() == RpcStatus.UNAVAILABLE)
			.withMessageContaining(CONTRACT);
		assertThat(output).contains("are kept in memory");
		this.server = this.nodes.start(Server.class);
		this.service = this.server.getBean(Service.class);
		this.service.release.countDown();
		this.nodes.join("one", this.server, Map.of(), CONTRACT);
		awaitStarted(WINDOW);
		assertThat(dropped(director) + dropped(this.client)).isZero();
	}

	@Test
	@Tag("slow")
	void callsForAMissingNodeMakeWayForOthersAfterTheirTimeout() {
		start();
		this.service.release.countDown();
		this.client = this.nodes.start(Client.class, "--rpcnet.client.timeout=2s",
				"--rpcnet.client.directors=" + startDirector().getBean(RpcServer.class).advertisedAddress());
		Sales sales = this.client.getBean(Sales.class);
		Awaitility.await().atMost(SOON).ignoreExceptions().until(sales::started, (count) -> count == 0);
		IntStream.range(0, WINDOW).forEach((call) -> sales.hold(RpcContext.ofTags(Map.of("till", "gone"))));
		Awaitility.await().atMost(SOON).ignoreExceptions().untilAsserted(() -> sales.hold(null));
		awaitStarted(1);
		assertThat(dropped(this.client, "reason", "unavailable")).isPositive();
	}

	@Test
	@Tag("slow")
	void broadcastWaitsForItsNodeAlthoughAnotherHasCapacity() {
		Sales sales = start("--rpcnet.server.max-concurrent-requests=1");
		occupyTheHandler(sales);
		ConfigurableApplicationContext other = this.nodes.start(Server.class);
		other.getBean(Service.class).release.countDown();
		this.nodes.join("two", other, Map.of(), CONTRACT);
		assertThat(this.client.getBean(RpcBroadcast.class)
			.call(Sales.class, (node) -> node.holdLater(null))
			.count()
			.block(SOON)).isEqualTo(2);
		awaitRejections(2);
		this.service.release.countDown();
		awaitStarted(2);
		this.client.close();
		Awaitility.await().atMost(SOON).until(other.getBean(Service.class).started::get, (count) -> count == 1);
	}

	@Test
	void retrySendsTheBytesThatTheCallWasMadeWith() {
		Sales sales = start("--rpcnet.server.max-concurrent-requests=1");
		occupyTheHandler(sales);
		ByteBuf buffer = Unpooled.buffer().writeByte(1);
		sales.store(buffer);
		assertThat(buffer.setByte(0, 2).release()).isTrue();
		awaitRejections(1);
		this.service.release.countDown();
		assertThat(this.service.stored).succeedsWithin(SOON).isEqualTo(new byte[] { 1 });
	}

	@Test
	@Tag("slow")
	void otherCallsOvertakeABurstOnASlowLinkAndADrainWaitsForIt() throws Exception {
		try (Relay link = new Relay()) {
			Sales sales = startBehind(link);
			link.setBandwidth(500_000);
			IntStream.range(0, 200).forEach((call) -> sales.upload(new byte[20_000]));
			assertThat(sales.started()).isLessThan(100);
			this.server.close();
			assertThat(this.service.started).hasValue(200);
		}
	}

	@Test
	@Tag("slow")
	void drainWaitsForAPausedClientThatMakesOneWayCalls() throws Exception {
		try (Relay link = new Relay()) {
			Sales sales = startBehind(link);
			sales.upload(new byte[1]);
			awaitStarted(1);
			link.setRoundTrip(Duration.ofSeconds(10));
			sales.upload(new byte[1]);
			this.server.close();
			assertThat(this.service.started).hasValue(2);
		}
	}

	@Test
	@Tag("slow")
	void largeCallsThatAreStillBeingSentAfterADrainRunOnTheNextNode() throws Exception {
		try (Relay link = new Relay()) {
			Sales sales = startBehind(link, "--rpcnet.lifecycle.drain-timeout=1ms");
			sales.upload(new byte[1]);
			awaitStarted(1);
			link.setBandwidth(1_000_000);
			IntStream.range(0, 4).forEach((call) -> sales.upload(new byte[500_000]));
			this.server.close();
			int before = this.service.started.get();
			this.server = this.nodes.start(Server.class);
			this.service = this.server.getBean(Service.class);
			link.leadTo(this.server.getBean(RpcServer.class).address().getPort());
			awaitStarted(5 - before);
		}
	}

	private Sales startBehind(Relay link, String... arguments) {
		this.server = this.nodes.start(Server.class, arguments);
		this.service = this.server.getBean(Service.class);
		this.client = this.nodes.start(Client.class);
		link.leadTo(this.server.getBean(RpcServer.class).address().getPort());
		this.nodes.membership().join(FixedMembership.node("one", "127.0.0.1:" + link.port(), Map.of(), CONTRACT));
		Sales sales = this.client.getBean(Sales.class);
		sales.started();
		return sales;
	}

	@Test
	void callerReportsWhatFailsBeforeTheHandlerAndTheServerWhatFailsInIt(CapturedOutput output) {
		Sales sales = start("--rpcnet.server.max-payload-size=200KB", "--rpcnet.server.handlers.max-threads=1");
		sales.fail();
		sales.count("three");
		sales.upload(new byte[300_000]);
		awaitDropped(this.client, 1, "count", "invalid_argument");
		awaitDropped(this.client, 1, "upload", "resource_exhausted");
		awaitWarning(output, "'rpcnet.server.max-payload-size'");
		Awaitility.await()
			.atMost(SOON)
			.untilAsserted(() -> assertThat(output).contains("The handler of a one-way call to 'drop.Sales.fail'"));
		occupyTheHandler(sales);
		sales.hold(RpcContext.ofDeadlineAfter(Duration.ofSeconds(1)));
		awaitDropped(this.client, 1, "hold", "deadline_exceeded");
		assertThat(dropped(this.client)).isEqualTo(3);
		assertThat(dropped(this.server)).isZero();
	}

	@Test
	@Tag("slow")
	void lostConnectionCancelsNoCallAndCausesNoRetry(CapturedOutput output) throws Exception {
		try (Relay link = new Relay()) {
			Sales sales = startBehind(link, "--rpcnet.server.handlers.max-threads=1");
			occupyTheHandler(sales);
			sales.hold(null);
			sales.upload(new byte[1 << 20]);
			awaitInFlight(3);
		}
		this.nodes.join("two", this.server, Map.of(), CONTRACT);
		awaitDropped(this.client, 1, "hold", "aborted");
		awaitDropped(this.client, 1, "upload", "aborted");
		this.service.release.countDown();
		this.client.close();
		awaitInFlight(0);
		assertThat(this.service.started).hasValue(3);
		assertThat(output).contains("2 one-way calls have been dropped with ABORTED on the client side");
	}

	@Test
	@Tag("slow")
	void callOfADestroyMethodIsRetriedBeforeTheConnectionsClose() {
		Sales sales = start("--rpcnet.server.max-concurrent-requests=1");
		occupyTheHandler(sales);
		((DefaultSingletonBeanRegistry) this.client.getBeanFactory()).registerDisposableBean("late", () -> {
			sales.hold(null);
			awaitRejections(1);
			this.service.release.countDown();
		});
		this.client.close();
		awaitStarted(2);
	}

	@Test
	@Tag("slow")
	void fireAndForgetRequestsThatAreRejectedOrCutOffAreCountedByTheServer(CapturedOutput output) {
		start("--rpcnet.server.max-concurrent-requests=2", "--rpcnet.server.handlers.max-threads=1",
				"--rpcnet.lifecycle.drain-timeout=1ms");
		fireAndForget(this.server, "hold", 102);
		awaitDropped(this.server, 100, "hold", "resource_exhausted");
		awaitWarning(output, "'rpcnet.server.max-concurrent-requests'");
		assertThat(output.getOut().split("Dropped a one-way call")).hasSizeLessThan(10);
		awaitStarted(1);
		this.server.getBean(RpcDrain.class).drain();
		awaitDropped(this.server, 1, "hold", "cancelled");
		awaitWarning(output, "'rpcnet.lifecycle.drain-timeout'");
		this.service.release.countDown();
		this.server.close();
		assertThat(output).contains("100 one-way calls have been dropped with RESOURCE_EXHAUSTED on the server side");
	}

	@Test
	@Tag("slow")
	void fireAndForgetRequestThatADirectorCannotForwardIsCounted(CapturedOutput output) {
		ConfigurableApplicationContext director = startDirector();
		fireAndForget(director, "fail", 3);
		awaitWarning(output, "to 'drop.Sales.fail'");
		Awaitility.await()
			.atMost(SOON)
			.until(() -> dropped(director, "side", "forward", "service", CONTRACT, "reason", "unimplemented") == 3);
		director.close();
		assertThat(output).contains("3 one-way calls have been dropped with UNIMPLEMENTED on the forward side");
	}

	@Test
	@Tag("slow")
	void failuresThatOnlyACallerWouldReportAreLoggedWithTheirTotal(CapturedOutput output) {
		Sales sales = start();
		sales.fail();
		sales.fail();
		Awaitility.await()
			.atMost(SOON)
			.until(() -> output.getOut().contains("2 one-way calls have failed with NOT_FOUND on the server side"));
		assertThat(output).containsPattern("WARN.*'drop.Sales.fail'.* failed with NOT_FOUND: No such sale");
		assertThat(dropped(this.server)).isZero();
	}

	@Test
	@Tag("slow")
	void unexpectedExceptionIsLoggedOnce(CapturedOutput output) {
		Sales sales = start();
		sales.crash();
		Awaitility.await().atMost(SOON).until(() -> output.getOut().contains("The till is closed"));
		this.server.close();
		assertThat(output).containsOnlyOnce("failed with INTERNAL");
	}

	@Test
	@Tag("slow")
	void interruptedThreadSendsNothing() {
		Sales sales = start();
		this.service.release.countDown();
		sales.started();
		Thread.currentThread().interrupt();
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> sales.hold(null))
			.matches((failure) -> failure.status() == RpcStatus.CANCELLED);
		assertThatExceptionOfType(RpcException.class).isThrownBy(sales::started).withMessageContaining("was not sent");
		assertThat(Thread.interrupted()).isTrue();
		assertThat(sales.started()).isZero();
	}

	@RpcContract(name = CONTRACT)
	interface Sales {

		@RpcMethod(oneway = true)
		void hold(RpcContext context);

		@RpcMethod(oneway = true)
		Mono<Void> holdLater(RpcContext context);

		@RpcMethod(oneway = true)
		void print();

		@RpcMethod(oneway = true)
		void fail();

		@RpcMethod(oneway = true)
		void crash();

		@RpcMethod(oneway = true)
		void count(String notANumber);

		@RpcMethod(oneway = true)
		void store(ByteBuf bytes);

		@RpcMethod(oneway = true)
		void upload(byte[] file);

		int started();

	}

	@RpcContract(name = CONTRACT)
	interface Exported {

		@RpcMethod(oneway = true)
		void hold() throws InterruptedException;

		@RpcMethod(oneway = true)
		void holdLater() throws InterruptedException;

		@RpcMethod(oneway = true)
		Mono<Void> print();

		@RpcMethod(oneway = true)
		void fail();

		@RpcMethod(oneway = true)
		void crash();

		@RpcMethod(oneway = true)
		void count(int number);

		@RpcMethod(oneway = true)
		void store(byte[] bytes);

		@RpcMethod(oneway = true)
		void upload(byte[] file);

		int started();

	}

	@RpcService
	static class Service implements Exported {

		private final AtomicInteger started = new AtomicInteger();

		private final CompletableFuture<byte[]> stored = new CompletableFuture<>();

		private final CountDownLatch release = new CountDownLatch(1);

		private final AtomicInteger printed = new AtomicInteger();

		private Mono<Void> printer = Mono.empty();

		/** Prints one receipt after the other, slowly until the release. */
		@Override
		public synchronized Mono<Void> print() {
			this.started.incrementAndGet();
			this.printer = this.printer.then(Mono.delay(Duration.ofMillis(20 * this.release.getCount())))
				.then()
				.cache();
			return this.printer.doOnSuccess((none) -> this.printed.incrementAndGet());
		}

		@Override
		public void hold() throws InterruptedException {
			this.started.incrementAndGet();
			this.release.await();
		}

		@Override
		public void holdLater() throws InterruptedException {
			hold();
		}

		@Override
		public void fail() {
			throw new RpcException(RpcStatus.NOT_FOUND, "No such sale");
		}

		@Override
		public void store(byte[] bytes) {
			this.stored.complete(bytes);
		}

		@Override
		public void crash() {
			throw new IllegalStateException("The till is closed");
		}

		@Override
		public void count(int number) {
			this.started.incrementAndGet();
		}

		@Override
		public void upload(byte[] file) {
			this.started.incrementAndGet();
		}

		@Override
		public int started() {
			return this.started.get();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Service.class)
	static class Server {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Director {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Sales.class)
	static class Client {

	}

}
