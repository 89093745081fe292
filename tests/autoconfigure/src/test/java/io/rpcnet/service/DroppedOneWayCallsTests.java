package io.rpcnet.service;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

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
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.lifecycle.RpcDrain;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the metric and the warning of one-way calls that do not reach their handler.
 */
@ExtendWith(OutputCaptureExtension.class)
class DroppedOneWayCallsTests {

	private static final String CONTRACT = "drop.Sales";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withFixedMembership();

	private ConfigurableApplicationContext server;

	private ConfigurableApplicationContext client;

	private Service service;

	private Sales start(String... arguments) {
		this.server = this.nodes.start(Server.class, arguments);
		this.service = this.server.getBean(Service.class);
		this.nodes.join("one", this.server, Map.of(), CONTRACT);
		this.client = this.nodes.start(Client.class);
		return this.client.getBean(Sales.class);
	}

	@AfterEach
	void release() {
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

	private void awaitDropped(int calls, String method, String reason) {
		Awaitility.await()
			.atMost(SOON)
			.until(() -> dropped(this.server, "side", "server", "method", method, "reason", reason) == calls);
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

	@Test
	@Tag("slow")
	void callsBeyondALimitAreCountedAndWarnedAbout(CapturedOutput output) {
		Sales sales = start("--rpcnet.server.max-concurrent-requests=1");
		occupyTheHandler(sales);
		for (int i = 0; i < 100; i++) {
			sales.hold(null);
		}
		awaitDropped(100, "hold", "resource_exhausted");
		awaitWarning(output, "'rpcnet.server.max-concurrent-requests'");
		assertThat(output.getOut().split("Dropped a one-way call")).hasSizeLessThan(10);
		this.service.release.countDown();
		this.server.close();
		assertThat(output).contains("100 one-way calls have been dropped with RESOURCE_EXHAUSTED on the server side");
	}

	@Test
	@Tag("slow")
	void callsThatExpireInTheQueueOrFindNoPlaceOrAreCutOffAreCounted(CapturedOutput output) {
		Sales sales = start("--rpcnet.server.handlers.max-threads=1", "--rpcnet.server.handlers.queue-capacity=1",
				"--rpcnet.lifecycle.drain-timeout=1ms");
		occupyTheHandler(sales);
		sales.hold(RpcContext.ofDeadlineAfter(Duration.ofMillis(500)));
		awaitDropped(1, "hold", "deadline_exceeded");
		Awaitility.await()
			.atMost(SOON)
			.until(() -> this.server.getBean(RequestLimits.class).inFlight().requests() == 1);
		sales.hold(null);
		sales.hold(null);
		awaitDropped(1, "hold", "resource_exhausted");
		this.server.getBean(RpcDrain.class).drain();
		awaitDropped(1, "hold", "cancelled");
		awaitWarning(output, "'rpcnet.lifecycle.drain-timeout'");
		assertThat(this.service.started).hasValue(1);
	}

	@Test
	@Tag("slow")
	void handlerThatADrainInterruptsDoesNotMakeWayForQueuedCalls() {
		Sales sales = start("--rpcnet.server.handlers.max-threads=1", "--rpcnet.lifecycle.drain-timeout=1ms",
				"--rpcnet.server.handlers.interrupt-on-cancel=true");
		occupyTheHandler(sales);
		for (int i = 0; i < 500; i++) {
			sales.hold(null);
		}
		Awaitility.await()
			.atMost(SOON)
			.until(() -> this.server.getBean(RequestLimits.class).inFlight().requests() == 501);
		this.server.getBean(RpcDrain.class).drain();
		awaitDropped(500, "hold", "cancelled");
		assertThat(this.service.started).hasValue(1);
	}

	@Test
	void rejectedCallsAreCountedButFailedHandlersAreNot(CapturedOutput output) {
		Sales sales = start("--rpcnet.server.max-payload-size=200KB");
		sales.fail();
		sales.count("three");
		sales.upload(new byte[300_000]);
		awaitDropped(1, "count", "invalid_argument");
		awaitDropped(1, "unknown", "resource_exhausted");
		awaitWarning(output, "'rpcnet.server.max-payload-size'");
		Awaitility.await()
			.atMost(SOON)
			.until(() -> this.server.getBean(MeterRegistry.class)
				.find("rpc.errors")
				.tag("method", "fail")
				.counter() != null);
		// The call is reported after it is counted
		Awaitility.await()
			.atMost(SOON)
			.untilAsserted(() -> assertThat(output).contains("The handler of a one-way call to 'drop.Sales.fail'"));
		assertThat(dropped(this.server)).isEqualTo(2);
	}

	@Test
	@Tag("slow")
	void callThatADirectorCannotForwardIsCounted(CapturedOutput output) {
		ConfigurableApplicationContext director = this.nodes.start(Director.class, "--rpcnet.node.role=director",
				"--rpcnet.director.forward=" + CONTRACT, "--rpcnet.client.wait-for-worker=10ms");
		Sales sales = this.nodes
			.start(Client.class, "--rpcnet.client.directors=" + director.getBean(RpcServer.class).advertisedAddress())
			.getBean(Sales.class);
		sales.fail();
		awaitWarning(output, "to 'drop.Sales.fail'");
		assertThat(dropped(director, "side", "forward", "service", CONTRACT, "reason", "unimplemented")).isOne();
		sales.fail();
		sales.fail();
		Awaitility.await().atMost(SOON).until(() -> dropped(director) == 3);
		director.close();
		assertThat(output).contains("3 one-way calls have been dropped with UNIMPLEMENTED on the forward side");
	}

	@Test
	@Tag("slow")
	void callsThatAreUnsentWhenTheConnectionIsLostAreCounted(CapturedOutput output) throws Exception {
		this.server = this.nodes.start(Server.class);
		this.client = this.nodes.start(Client.class);
		Sales sales = this.client.getBean(Sales.class);
		try (Relay link = new Relay()) {
			link.leadTo(this.server.getBean(RpcServer.class).address().getPort());
			this.nodes.membership().join(FixedMembership.node("one", "127.0.0.1:" + link.port(), Map.of(), CONTRACT));
			sales.fail();
			link.freeze();
			sales.upload(new byte[16 * 1024 * 1024]);
			sales.upload(new byte[16 * 1024 * 1024]);
		}
		awaitWarning(output, "The connection was closed before the call was sent");
		Awaitility.await()
			.atMost(SOON)
			.until(() -> dropped(this.client, "side", "client", "reason", "unavailable") == 2);
		this.client.close();
		assertThat(output).contains("2 one-way calls have been dropped with UNAVAILABLE on the client side");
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
		void fail();

		@RpcMethod(oneway = true)
		void crash();

		@RpcMethod(oneway = true)
		void count(String notANumber);

		@RpcMethod(oneway = true)
		void upload(byte[] file);

		int started();

	}

	@RpcContract(name = CONTRACT)
	interface Exported {

		@RpcMethod(oneway = true)
		void hold() throws InterruptedException;

		@RpcMethod(oneway = true)
		void fail();

		@RpcMethod(oneway = true)
		void crash();

		@RpcMethod(oneway = true)
		void count(int number);

		@RpcMethod(oneway = true)
		void upload(byte[] file);

		int started();

	}

	@RpcService
	static class Service implements Exported {

		private final AtomicInteger started = new AtomicInteger();

		private final CountDownLatch release = new CountDownLatch(1);

		@Override
		public void hold() throws InterruptedException {
			this.started.incrementAndGet();
			this.release.await();
		}

		@Override
		public void fail() {
			throw new RpcException(RpcStatus.NOT_FOUND, "No such sale");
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
