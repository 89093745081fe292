package io.rpcnet.internal.balancer.node;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.netty.channel.DefaultEventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.rsocket.RSocket;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.util.TestSocketUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.FixedMembership;
import io.rpcnet.client.RpcClientProperties;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.balancer.NodeConnections;
import io.rpcnet.internal.balancer.SelectionRules;
import io.rpcnet.internal.balancer.discovery.NodeDirectory;
import io.rpcnet.internal.balancer.strategy.Balancing;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.NodeMonitor;
import io.rpcnet.internal.client.settings.ClientSettings;
import io.rpcnet.internal.client.settings.RetryPolicy;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.connection.TestConnections;
import io.rpcnet.internal.contract.ListedErrors;
import io.rpcnet.internal.credentials.ClientTokens;
import io.rpcnet.internal.frame.RawPeer;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.proxy.ProxyRpcClientFactory;
import io.rpcnet.internal.settings.Refreshable;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NodeConnection}: calls while nodes come, go and die. Two workers
 * listen, and each test has a client of its own.
 */
class NodeConnectionTests {

	private static final Duration KEEPALIVE = Duration.ofMillis(200);

	private static final Duration LIFETIME = Duration.ofSeconds(3);

	/** For calls that find no node. */
	private static final Duration HASTE = Duration.ofMillis(500);

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.standalone();

	private static final List<Worker> workers = new ArrayList<>();

	private static EventLoops loops;

	private final FixedMembership membership = new FixedMembership();

	private final List<RSocket> connected = new CopyOnWriteArrayList<>();

	private NodeConnections connections;

	private Contract remote;

	private Contract hasty;

	@BeforeAll
	static void start() {
		loops = new EventLoops("test-client", 2);
		workers.add(new Worker("one"));
		workers.add(new Worker("two"));
	}

	@AfterAll
	static void stop() {
		loops.close();
	}

	@BeforeEach
	void connect() {
		connect(Balancing.PLAIN);
	}

	private void connect(Balancing balancing) {
		RpcConnectionFactory factory = TestConnections.factory(() -> loops, () -> null, "application/cbor", KEEPALIVE,
				LIFETIME, 1024 * 1024);
		this.connections = new NodeConnections(new NodeDirectory(this.membership, null),
				(address, member, fixed, trusted) -> factory.connect(address).doOnNext(this.connected::add),
				() -> loops, new AtomicInteger()::addAndGet, (label) -> NodeMonitor.NONE,
				SelectionRules.unrestricted(balancing));
		this.remote = remote(SOON);
		this.hasty = remote(HASTE);
	}

	private Contract remote(Duration waitForWorker) {
		return new ProxyRpcClientFactory(this.connections, PayloadCodecs.with(List.of()), ListedErrors.NONE,
				new Refreshable<>(
						new ClientSettings(SOON, waitForWorker, PayloadCodecs.CBOR, RetryPolicy.DEFAULT, Map.of())),
				List.of(), CallMonitor.of(List.of()), null, ClientTokens.NONE, null, (type) -> null,
				StartupWarnings.current())
			.create(Contract.class);
	}

	@AfterEach
	void disconnect() {
		workers.forEach(Worker::release);
		this.connections.close();
		workers.forEach(Worker::start);
	}

	@Test
	void killedWorkerIsOutOfChoiceWhileAnotherResponds() {
		joinBoth();
		kill(workers.get(0));
		assertThat(namesOf(50)).containsExactly("two");
	}

	@Test
	@Tag("slow")
	void whenListenerComesBackThenIsCalledAgain() {
		join(workers.get(0));
		assertThat(this.remote.name().block(SOON)).isEqualTo("one");
		kill(workers.get(0));
		StepVerifier.create(this.hasty.name()).expectErrorSatisfies(NodeConnectionTests::isUnavailable).verify(SOON);
		workers.get(0).start();
		Awaitility.await().atMost(SOON).ignoreExceptions().until(() -> "one".equals(this.remote.name().block(SOON)));
	}

	@Test
	void whenConnectionIsLostThenCallsInFlightAreAborted() {
		join(workers.get(0));
		CompletableFuture<String> once = this.remote.hang().toFuture();
		CompletableFuture<String> stream = this.remote.hangStreaming().next().toFuture();
		Awaitility.await().atMost(SOON).until(() -> workers.get(0).hanging() == 2);
		workers.get(0).kill();
		assertThat(failure(once)).satisfies((ex) -> isAborted(ex, false));
		assertThat(failure(stream)).satisfies((ex) -> isAborted(ex, false));
	}

	@Test
	void callsGoToTheWorkerWithTheFewestInFlight() {
		this.connections.close();
		// With the other strategy, a worker that was slow before gets fewer calls
		connect(Balancing.of(RpcClientProperties.LoadBalancing.Strategy.LEAST_CONNECTIONS, Duration.ZERO, null));
		joinBoth();
		List<CompletableFuture<String>> calls = IntStream.range(0, 20)
			.mapToObj((number) -> this.remote.hang().toFuture())
			.toList();
		Awaitility.await().atMost(SOON).until(() -> workers.stream().mapToInt(Worker::hanging).sum() == 20);
		assertThat(workers).extracting(Worker::hanging).containsExactly(10, 10);
		workers.get(1).release();
		Awaitility.await().atMost(SOON).until(() -> calls.stream().filter(CompletableFuture::isDone).count() == 10);
		assertThat(namesOf(20)).containsExactly("two");
	}

	@Test
	void whenANodeFailsEachCallAtOnceThenTheOtherGetsThem() {
		joinBoth();
		long failed = IntStream.range(0, 50)
			.filter((i) -> "".equals(this.remote.failInOne().onErrorReturn("").block(SOON)))
			.count();
		assertThat(failed).isLessThan(10);
	}

	@Test
	void whenAConnectionIsReplacedThenItsSuccessorKnowsTheFaultsOfTheNode() {
		NodeConnection connection = new NodeConnection(workers.get(0).node(), (address) -> Mono.never(),
				loops.group().next(), () -> {
				}, NodeMonitor.NONE, null);
		connection.load().failed(System.nanoTime());
		NodeConnection successor = connection.afterDrain();
		successor.retire();
		assertThat(successor.load().failures()).isPositive();
	}

	@Test
	void callsWithOneKeyGoToOneNode() {
		joinBoth();
		IntStream.range(0, 10).forEach((key) -> assertThat(namesOf(10, "customer-" + key)).hasSize(1));
		assertThat(IntStream.range(0, 20).mapToObj((key) -> namesOf(1, "customer-" + key)).distinct()).hasSize(2);
	}

	@Test
	void whenNodeLeavesThenItsCallFinishesBeforeItsConnectionCloses() {
		Node one = join(workers.get(0));
		CompletableFuture<String> call = this.remote.hang().toFuture();
		Awaitility.await().atMost(SOON).until(() -> workers.get(0).hanging() == 1);
		join(workers.get(1));
		this.membership.leave(one);
		assertThat(namesOf(20)).containsExactly("two");
		assertThat(this.connected.get(0).isDisposed()).isFalse();
		workers.get(0).release();
		assertThat(call.join()).isEqualTo("one");
		Awaitility.await().atMost(SOON).until(() -> this.connected.get(0).isDisposed());
		assertThat(this.connected.get(1).isDisposed()).isFalse();
	}

	@Test
	void whenNodeLeavesWhileItIsConnectedToThenConnectionCloses() {
		this.membership.leave(join(workers.get(0)));
		Awaitility.await().atMost(SOON).until(() -> this.connected.size() == 1 && this.connected.get(0).isDisposed());
	}

	@Test
	void whenConnectionIsRetiredThenNoCallBegins() {
		NodeConnection connection = new NodeConnection(workers.get(0).node(),
				(address) -> Mono.just(TestConnections.of(new RSocket() {
				})), loops.group().next(), () -> {
				}, NodeMonitor.NONE, null);
		connection.start();
		assertThat(connection.begin()).isNotNull();
		connection.end();
		connection.retire();
		assertThat(connection.begin()).isNull();
		assertThat(connection.inFlight()).isZero();
	}

	@Test
	void callWaitsForANodeThatJoinsLate() {
		CompletableFuture<String> call = this.remote.name().toFuture();
		join(workers.get(1));
		assertThat(call.join()).isEqualTo("two");
	}

	@Test
	void whenNoNodeCanBeReachedInTimeThenCallIsUnavailable() {
		this.membership.join(node("gone", "127.0.0.1:" + TestSocketUtils.findAvailableTcpPort()));
		StepVerifier.create(this.hasty.name()).expectErrorSatisfies(NodeConnectionTests::isUnavailable).verify(SOON);
	}

	@Test
	void whenANodesAddressIsNonsenseThenOthersAreCalled() {
		this.membership.join(node("confused", "nowhere"));
		joinBoth();
	}

	@Test
	@Tag("slow")
	void whenKeepaliveGetsNoResponseThenConnectionIsLost() throws Exception {
		try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			this.membership.join(node("frozen", "127.0.0.1:" + listener.getLocalPort()));
			try (RawPeer peer = new RawPeer(listener.accept())) {
				peer.answerKeepalive();
				CompletableFuture<String> call = this.remote.name().toFuture();
				assertThat(failure(call)).satisfies((ex) -> isAborted(ex, false));
				assertThat(peer.isClosedByPeer()).isTrue();
			}
		}
	}

	@Test
	void serverThatClosesEachConnectionIsAskedLessAndLess() {
		Delays delays = new Delays();
		RSocket closed = new RSocket() {
			@Override
			public Mono<Void> onClose() {
				return Mono.empty();
			}
		};
		NodeConnection connection = new NodeConnection(FixedMembership.node("closing", "127.0.0.1:1", Map.of()),
				(address) -> Mono.just(TestConnections.of(closed)), delays, () -> {
				}, NodeMonitor.NONE, null);
		connection.start();
		Awaitility.await().atMost(SOON).until(() -> delays.millis.size() > 5);
		connection.retire();
		delays.shutdownGracefully(0, 0, TimeUnit.SECONDS);
		assertThat(delays.millis.get(0)).isLessThanOrEqualTo(50);
		assertThat(delays.millis.get(5)).isGreaterThanOrEqualTo(800);
	}

	private void joinBoth() {
		workers.forEach(this::join);
		Awaitility.await().atMost(SOON).until(() -> namesOf(10).size() == 2);
	}

	private Node join(Worker worker) {
		Node node = worker.node();
		this.membership.join(node);
		return node;
	}

	private void kill(Worker worker) {
		worker.kill();
		// A call that is sent before the client notices the lost connection is aborted
		Awaitility.await().atMost(SOON).until(() -> this.connected.stream().anyMatch(RSocket::isDisposed));
	}

	private Set<String> namesOf(int calls) {
		Set<String> names = new HashSet<>();
		for (int i = 0; i < calls; i++) {
			names.add(this.remote.name().block(SOON));
		}
		return names;
	}

	private Set<String> namesOf(int calls, String key) {
		RpcContext own = RpcContext.builder().affinity(key).build();
		return IntStream.range(0, calls)
			.mapToObj((i) -> this.remote.name().contextWrite(own::putInto).block(SOON))
			.collect(Collectors.toSet());
	}

	private static Node node(String label, String address) {
		return FixedMembership.node(label, address, Map.of(), "test.Worker");
	}

	private static @Nullable Throwable failure(CompletableFuture<?> call) {
		return call.handle((value, failure) -> failure).orTimeout(SOON.toSeconds(), TimeUnit.SECONDS).join();
	}

	private static void isUnavailable(Throwable failure) {
		assertThat(((RpcException) failure).status()).isEqualTo(RpcStatus.UNAVAILABLE);
		assertThat(((RpcException) failure).isRetryable()).isTrue();
	}

	private static void isAborted(Throwable failure, boolean retryable) {
		assertThat(((RpcException) failure).status()).isEqualTo(RpcStatus.ABORTED);
		assertThat(((RpcException) failure).isRetryable()).isEqualTo(retryable);
	}

	@RpcContract(name = "test.Worker")
	interface Contract {

		Mono<String> name();

		Mono<String> failInOne();

		Mono<String> hang();

		Flux<String> hangStreaming();

	}

	@RpcService
	static class Service implements Contract {

		private final Queue<Sinks.One<String>> hanging = new ConcurrentLinkedQueue<>();

		private final String name;

		Service(@Value("${test.name}") String name) {
			this.name = name;
		}

		@Override
		public Mono<String> name() {
			return Mono.just(this.name);
		}

		@Override
		public Mono<String> failInOne() {
			return "one".equals(this.name) ? Mono.error(new IllegalStateException("broken")) : name();
		}

		@Override
		public Mono<String> hang() {
			Sinks.One<String> answer = Sinks.one();
			this.hanging.add(answer);
			return answer.asMono();
		}

		@Override
		public Flux<String> hangStreaming() {
			return hang().flux();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Service.class)
	static class Application {

	}

	/**
	 * A worker with a port of its own, whose listener can be killed and started.
	 */
	private static final class Worker {

		private final int port = TestSocketUtils.findAvailableTcpPort();

		private final String name;

		private final ConfigurableApplicationContext context;

		private Worker(String name) {
			this.name = name;
			this.context = nodes.start(Application.class, "--test.name=" + name, "--rpcnet.server.port=" + this.port);
		}

		private Node node() {
			return NodeConnectionTests.node(this.name, "127.0.0.1:" + this.port);
		}

		private int hanging() {
			return this.context.getBean(Service.class).hanging.size();
		}

		private void release() {
			Queue<Sinks.One<String>> hanging = this.context.getBean(Service.class).hanging;
			for (Sinks.One<String> next = hanging.poll(); next != null; next = hanging.poll()) {
				next.tryEmitValue(this.name);
			}
		}

		private void kill() {
			listener().stop();
		}

		private void start() {
			listener().start();
		}

		private Lifecycle listener() {
			return (Lifecycle) this.context.getBean(RpcServer.class);
		}

	}

	/** Records delays and runs the tasks at once. */
	private static final class Delays extends DefaultEventLoop {

		private final List<Long> millis = new CopyOnWriteArrayList<>();

		@Override
		public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
			this.millis.add(unit.toMillis(delay));
			return super.schedule(command, 0, unit);
		}

	}

}
