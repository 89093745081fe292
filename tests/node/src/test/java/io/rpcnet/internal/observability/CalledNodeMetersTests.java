package io.rpcnet.internal.observability;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.HistogramSnapshot;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.util.concurrent.EventExecutor;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.internal.balancer.ClientConnections;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the meters of the nodes that an application calls, over real connections.
 */
class CalledNodeMetersTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership();

	private static ConfigurableApplicationContext server;

	private static ConfigurableApplicationContext client;

	private static Work work;

	private static int joined;

	private String node;

	@BeforeAll
	static void start() {
		server = nodes.start(ServerApplication.class);
		String address = server.getBean(RpcServer.class).advertisedAddress();
		client = nodes.start(ClientApplication.class, "--rpcnet.client.contracts.[nodes.Fixed].addresses=" + address);
		work = client.getBean(Work.class);
	}

	// The same server, under a label whose meters begin with zero
	@BeforeEach
	void joinAnew() {
		nodes.membership().nodes().all().forEach(nodes.membership()::leave);
		this.node = "worker-" + ++joined;
		nodes.join(this.node, server, Map.of(), "nodes.Work");
		ClientConnections connections = client.getBean(ClientConnections.class);
		Awaitility.await()
			.atMost(SOON)
			.until(() -> connections.all()
				.stream()
				.anyMatch((connection) -> connection.connected() && connection.node().label().equals(this.node)));
	}

	@Test
	void callerWaitsForANodeThatStandsStill() {
		work.echo("abc").block(SOON);
		Gate gate = new Gate();
		CompletableFuture<String> answer;
		HistogramSnapshot before;
		long resumed;
		synchronized (gate) {
			server.getBean(EventLoops.class).group().forEach(gate::stop);
			Awaitility.await().until(() -> gate.stopped.get() == gate.loops);
			before = serverLatency().takeSnapshot();
			answer = work.echo("abc").toFuture();
			long sent = System.nanoTime();
			Awaitility.await().until(() -> System.nanoTime() - sent > TimeUnit.MILLISECONDS.toNanos(300));
			resumed = System.nanoTime();
		}
		assertThat(answer).succeedsWithin(SOON);
		awaitCount(2);
		assertThat(latency().max(TimeUnit.MILLISECONDS)).isGreaterThan(300);
		// The server's timer does not include the wait, because it starts afterwards
		Awaitility.await().atMost(SOON).until(() -> serverLatency().count() > before.count());
		assertThat(serverLatency().totalTime(TimeUnit.NANOSECONDS) - before.total(TimeUnit.NANOSECONDS))
			.isLessThan(System.nanoTime() - resumed);
	}

	@Test
	void whenNodeDoesNotRespondInTimeThenThatIsItsFailure() {
		work.never(RpcContext.ofDeadlineAfter(Duration.ofMillis(500))).onErrorComplete().block(SOON);
		awaitCount(1);
		Awaitility.await().atMost(SOON).untilAsserted(() -> {
			// The deadline counts from an earlier moment than the time of the node
			assertThat(latency().max(TimeUnit.MILLISECONDS)).isGreaterThan(100);
			assertThat(failures()).isEqualTo(1);
		});
	}

	@Test
	void whatTheHandlerSaysOfTheRequestIsNoFailureOfItsNode() {
		work.missing().onErrorComplete().block(SOON);
		awaitCount(1);
		assertThat(failures()).isZero();
	}

	@Test
	void ofAStreamTheFirstItemIsWaitedFor() {
		Flux<Integer> items = work.stream(3).concatWith(Flux.never());
		items.take(3, false).blockLast(SOON);
		assertThat(latency().count()).isEqualTo(1);
		work.stream(0).blockLast(SOON);
		awaitCount(2);
	}

	@Test
	@Tag("slow")
	void whenNoNodeIsThereThenTheWaitIsCountedForNone() {
		nodes.membership().nodes().all().forEach(nodes.membership()::leave);
		work.echo("abc").onErrorComplete().block(SOON);
		assertThat(latency().count()).isZero();
		assertThat(failures()).isZero();
	}

	@Test
	void serverAtAFixedAddressIsNamedByIt() {
		client.getBean(Fixed.class).echo("abc").block(SOON);
		this.node = server.getBean(RpcServer.class).advertisedAddress();
		awaitCount(1);
	}

	@Test
	void whenNodeHasLeftThenItsMetersGoTenMinutesLater() {
		work.echo("abc").block(SOON);
		nodes.membership().nodes().all().forEach(nodes.membership()::leave);
		client.getBean(VirtualTimeScheduler.class).advanceTimeBy(Duration.ofMinutes(9));
		assertThat(registry().find("rpc.node.latency").tag("node", this.node).timer()).isNotNull();
		client.getBean(VirtualTimeScheduler.class).advanceTimeBy(Duration.ofMinutes(1));
		assertThat(registry().find("rpc.node.latency").tag("node", this.node).timer()).isNull();
		assertThat(registry().find("rpc.node.failures").tag("node", this.node).counter()).isNull();
	}

	// A call may be counted just behind its answer
	private void awaitCount(long count) {
		Awaitility.await().atMost(SOON).untilAsserted(() -> assertThat(latency().count()).isEqualTo(count));
	}

	private Timer latency() {
		return registry().get("rpc.node.latency").tag("node", this.node).timer();
	}

	private static Timer serverLatency() {
		return server.getBean(MeterRegistry.class)
			.get("rpc.latency")
			.tags("service", "nodes.Work", "method", "echo")
			.timer();
	}

	private double failures() {
		return registry().get("rpc.node.failures").tag("node", this.node).counter().count();
	}

	private static MeterRegistry registry() {
		return client.getBean(MeterRegistry.class);
	}

	/**
	 * Lets event loops stand still while somebody else holds its monitor.
	 */
	private static final class Gate {

		private final AtomicInteger stopped = new AtomicInteger();

		private int loops;

		private void stop(EventExecutor loop) {
			this.loops++;
			loop.execute(() -> {
				this.stopped.incrementAndGet();
				pass();
			});
		}

		private synchronized void pass() {
		}

	}

	@RpcContract(name = "nodes.Work")
	interface Work {

		Mono<String> echo(String text);

		Mono<String> never(RpcContext context);

		Mono<Void> missing();

		Flux<Integer> stream(int items);

	}

	@RpcContract(name = "nodes.Fixed")
	interface Fixed {

		Mono<String> echo(String text);

	}

	@RpcService
	static class Worker implements Work {

		@Override
		public Mono<String> echo(String text) {
			return Mono.just(text);
		}

		@Override
		public Mono<String> never(RpcContext context) {
			return Mono.never();
		}

		@Override
		public Mono<Void> missing() {
			return Mono.error(new RpcException(RpcStatus.NOT_FOUND, "There is nothing"));
		}

		@Override
		public Flux<Integer> stream(int items) {
			return Flux.range(0, items);
		}

	}

	@RpcService
	static class FixedWorker implements Fixed {

		@Override
		public Mono<String> echo(String text) {
			return Mono.just(text);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Worker.class, FixedWorker.class })
	static class ServerApplication {

		@Bean
		@Primary
		SimpleMeterRegistry registry() {
			return new SimpleMeterRegistry();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = { Work.class, Fixed.class })
	static class ClientApplication {

		@Bean
		@Primary
		SimpleMeterRegistry registry() {
			return new SimpleMeterRegistry();
		}

		@Bean
		VirtualTimeScheduler time() {
			return VirtualTimeScheduler.create();
		}

		@Bean
		MeteredNodes nodes(MeterRegistry registry, VirtualTimeScheduler time) {
			return new MeteredNodes(registry, time);
		}

	}

}
