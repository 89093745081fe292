package io.rpcnet.director;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.NodesExtension;
import io.rpcnet.Relay;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.balancer.ClientConnections;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the connections of a client to directors behind a load balancer.
 */
class SpreadConnectionsTests {

	private static final String[] DIRECTOR = { "--rpcnet.node.role=director", "--rpcnet.director.forward=other.*" };

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip();

	@RegisterExtension
	private final NodesExtension tlsNodes = NodesExtension.withTls();

	@AutoClose
	private final Relay balancer;

	SpreadConnectionsTests() throws IOException {
		this.balancer = new Relay();
	}

	@Test
	void whenASecondDirectorJoinsThenOneConnectionMovesAfterItsLastCall() {
		ConfigurableApplicationContext first = this.nodes.start(Server.class, DIRECTOR);
		Counter counter = connectTo(first);
		CounterService service = first.getBean(CounterService.class);
		List<CompletableFuture<List<Integer>>> streams = Flux.range(0, 30)
			.map((i) -> counter.numbers().collectList().toFuture())
			.collectList()
			.block();
		await(() -> service.numbers.currentSubscriberCount() == streams.size());
		long accepted = this.balancer.accepted();
		ConfigurableApplicationContext second = this.nodes.start(Server.class, DIRECTOR[0], DIRECTOR[1],
				NodesExtension.seed(first));
		// A load balancer notices a director later than the other directors do
		await(() -> this.balancer.accepted() > accepted);
		this.balancer.leadTo(port(second));
		await(() -> counter.process() == second.getBean(CounterService.class).process());
		service.numbers.tryEmitNext(1).orThrow();
		service.numbers.tryEmitComplete().orThrow();
		assertThat(streams).allSatisfy((stream) -> assertThat(stream).succeedsWithin(SOON).isEqualTo(List.of(1)));
		await(() -> connections(first) == 2 && connections(second) == 1);
	}

	@Test
	@Tag("slow")
	void connectionMovesToANewDirectorOnlyAfterTheWorkerHasAttachedToIt() throws IOException {
		try (Relay ofWorker = new Relay()) {
			ConfigurableApplicationContext first = startDirectorOfAttachedWorkers("--rpcnet.node.label=first");
			ofWorker.leadTo(port(first));
			this.balancer.leadTo(port(first));
			ConfigurableApplicationContext worker = this.tlsNodes.start(Server.class, certificate(),
					"--rpcnet.node.attach-to=127.0.0.1:" + ofWorker.port());
			await(() -> first.getBean(ClusterMembership.class).nodes().all().size() == 2);
			Counter counter = this.tlsNodes.start(Client.class, certificate(), client()).getBean(Counter.class);
			await(() -> this.balancer.accepted() >= 3 && counter.process() != 0);
			ConfigurableApplicationContext second = startDirectorOfAttachedWorkers(NodesExtension.seed(first));
			this.balancer.leadTo(port(second));
			long accepted = this.balancer.accepted();
			// A second attempt shows that the first has not moved a connection
			await(() -> counter.process() != 0 && this.balancer.accepted() >= accepted + 2);
			ofWorker.leadTo(port(second));
			await(() -> counter.process() != 0 && forwardedCalls(second) > 0);
			worker.close();
		}
	}

	@Test
	@Tag("slow")
	void callThatFindsNoWorkerIsRetriedOnTheDirectorThatHasOne() {
		ConfigurableApplicationContext first = startDirectorOfAttachedWorkers("--rpcnet.node.label=first");
		ConfigurableApplicationContext worker = this.tlsNodes.start(Server.class, certificate(),
				"--rpcnet.node.attach-to=127.0.0.1:" + port(first));
		await(() -> first.getBean(ClusterMembership.class).nodes().all().size() == 2);
		ConfigurableApplicationContext second = startDirectorOfAttachedWorkers(NodesExtension.seed(first));
		// Clients avoid a director without any worker
		this.tlsNodes.start(OtherServer.class, certificate(), NodesExtension.seed(first));
		await(() -> second.getBean(ClusterMembership.class).nodes().all().size() == 3);
		ConfigurableApplicationContext client = this.tlsNodes.start(Client.class, certificate(), client()[0],
				client()[1],
				"--rpcnet.client.directors=127.0.0.1:%d,127.0.0.1:%d".formatted(port(first), port(second)));
		Counter counter = client.getBean(Counter.class);
		await(() -> client.getBean(ClientConnections.class)
			.all()
			.stream()
			.allMatch(ClientConnections.Connection::connected));
		await(() -> counter.process() != 0 && forwardedCalls(second) > 0);
		// A director cannot reject one-way calls, so they must not go to the second
		IntStream.range(0, 100).forEach((i) -> counter.add());
		await(() -> worker.getBean(CounterService.class).added.get() == 100);
		worker.close();
	}

	@Test
	@Tag("slow")
	void oneWayCallOfANewClientWaitsForTheDirectorThatHasTheWorker() {
		ConfigurableApplicationContext first = startDirectorOfAttachedWorkers("--rpcnet.node.label=first");
		ConfigurableApplicationContext worker = this.tlsNodes.start(Server.class, certificate(),
				"--rpcnet.node.attach-to=127.0.0.1:" + port(first));
		ConfigurableApplicationContext second = startDirectorOfAttachedWorkers(NodesExtension.seed(first));
		await(() -> first.getBean(ClusterMembership.class).nodes().all().size() == 3
				&& second.getBean(ClusterMembership.class).nodes().all().size() == 2);
		this.balancer.leadTo(port(first));
		// The wait is limited, so a busy machine may need another attempt
		await(() -> {
			this.balancer.freeze();
			try (ConfigurableApplicationContext client = this.tlsNodes.start(Client.class, certificate(), client()[0],
					client()[1], client()[2] + ",127.0.0.1:" + port(second))) {
				Counter counter = client.getBean(Counter.class);
				ClientConnections connections = client.getBean(ClientConnections.class);
				await(() -> connections.all().stream().anyMatch(ClientConnections.Connection::connected));
				CompletableFuture<Void> sent = counter.addLater().toFuture();
				this.balancer.thaw();
				assertThat(sent).succeedsWithin(SOON);
			}
			return worker.getBean(CounterService.class).added.get() > 0;
		});
		worker.close();
	}

	private ConfigurableApplicationContext startDirectorOfAttachedWorkers(String argument) {
		return this.tlsNodes.start(Director.class, certificate(), "--rpcnet.node.role=director",
				"--rpcnet.director.forward=spread.Counter,spread.Other", "--rpcnet.director.attach.[*]=spread.Counter",
				"--rpcnet.director.withhold-tokens=true", argument);
	}

	private Consumer<SpringApplicationBuilder> certificate() {
		return this.tlsNodes.certificate("localhost");
	}

	private static long forwardedCalls(ConfigurableApplicationContext director) {
		return director.getBean(MeterRegistry.class)
			.getMeters()
			.stream()
			.filter((meter) -> meter instanceof Timer && "spread.Counter".equals(meter.getId().getTag("service")))
			.mapToLong((meter) -> ((Timer) meter).count())
			.sum();
	}

	private Counter connectTo(ConfigurableApplicationContext server) {
		this.balancer.leadTo(port(server));
		Counter counter = this.nodes.start(Client.class, client()).getBean(Counter.class);
		await(() -> connections(server) >= 3);
		return counter;
	}

	private String[] client() {
		return new String[] { "--rpcnet.cluster.enabled=false", "--rpcnet.client.timeout=10m",
				"--rpcnet.client.directors=127.0.0.1:" + this.balancer.port() };
	}

	private static void await(Callable<Boolean> condition) {
		Awaitility.await().atMost(SOON).pollInterval(Duration.ofMillis(20)).until(condition);
	}

	private static int port(ConfigurableApplicationContext server) {
		return server.getBean(RpcServer.class).address().getPort();
	}

	private static int connections(ConfigurableApplicationContext server) {
		return server.getBean(RpcServer.class).connections();
	}

	@RpcContract(name = "spread.Counter")
	interface Counter {

		int process();

		@RpcMethod(oneway = true)
		void add();

		@RpcMethod(oneway = true)
		Mono<Void> addLater();

		Flux<Integer> numbers();

	}

	@RpcService
	static class CounterService implements Counter {

		private final Sinks.Many<Integer> numbers = Sinks.many().replay().all();

		private final AtomicInteger added = new AtomicInteger();

		@Override
		public void add() {
			this.added.incrementAndGet();
		}

		@Override
		public Mono<Void> addLater() {
			return Mono.fromRunnable(this::add);
		}

		@Override
		public int process() {
			return System.identityHashCode(this);
		}

		@Override
		public Flux<Integer> numbers() {
			return this.numbers.asFlux();
		}

	}

	@EnableAutoConfiguration
	@Import(CounterService.class)
	static class Server {

	}

	@RpcContract(name = "spread.Other")
	interface Other {

		String name();

	}

	@EnableAutoConfiguration
	@RpcService
	static class OtherServer implements Other {

		@Override
		public String name() {
			return "other";
		}

	}

	@EnableAutoConfiguration
	static class Director {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Counter.class)
	static class Client {

	}

}
