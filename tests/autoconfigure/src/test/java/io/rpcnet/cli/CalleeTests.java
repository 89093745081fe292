package io.rpcnet.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;

import io.rpcnet.NodesExtension;
import io.rpcnet.Relay;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.TestCertificates;
import io.rpcnet.Timeouts;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.cluster.OtherRegions;
import io.rpcnet.lifecycle.RpcDrain;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the choice of the node that {@code call} and {@code bench} use. The western
 * region has a director, two workers and an attached worker. The eastern region has only
 * a director. Each region fails over to the other.
 */
@Tag("slow")
class CalleeTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withTls()
		.properties("rpcnet.security.identities[localhost]=rpcnet:read", "rpcnet.security.directors=localhost",
				"rpcnet.client.wait-for-worker=300ms", "rpcnet.cluster.readiness.min-workers=0");

	private static final TestCertificates certificates = new TestCertificates();

	private static Relay relay;

	@TempDir
	private static Path directory;

	private static ConfigurableApplicationContext west;

	private static ConfigurableApplicationContext east;

	private static ConfigurableApplicationContext first;

	private static ConfigurableApplicationContext second;

	private static ConfigurableApplicationContext attached;

	@BeforeAll
	static void start() throws IOException {
		certificates.write(directory, "node");
		String forward = "--rpcnet.director.forward=cli.P*,cli.Nowhere";
		String overflow = "--rpcnet.director.overflow=cli.*";
		relay = new Relay();
		west = start(Director.class, "west", "--rpcnet.node.role=director", forward, overflow,
				"--rpcnet.director.attach[shop.example.org]=cli.Place", "--rpcnet.director.withhold-tokens=true",
				"--rpcnet.director.regions[0].name=east",
				"--rpcnet.director.regions[0].directors=127.0.0.1:" + relay.port());
		east = start(Director.class, "east", "--rpcnet.node.role=director", forward, overflow,
				"--rpcnet.director.regions[0].name=west", "--rpcnet.director.regions[0].directors=" + address(west));
		relay.leadTo(east.getBean(RpcServer.class).address().getPort());
		first = start(Worker.class, "worker-1", NodesExtension.seed(west),
				"--rpcnet.lifecycle.readiness-mode=last-resort");
		second = start(Worker.class, "worker-2", NodesExtension.seed(west));
		attached = nodes.start(Worker.class, nodes.certificate(certificates, certificates.named("shop.example.org")),
				"--rpcnet.node.label=shop", "--rpcnet.node.role=worker", "--rpcnet.node.attach-to=" + address(west));
		Awaitility.await()
			.atMost(Timeouts.SOON)
			.until(() -> west.getBean(ClusterMembership.class).workers().all().size() == 3
					&& west.getBean(OtherRegions.class).areConnected()
					&& east.getBean(OtherRegions.class).areConnected());
	}

	private static ConfigurableApplicationContext start(Class<?> application, String label, String... arguments) {
		return nodes.start(application, nodes.certificate(certificates, certificates.node(label))
			.andThen((builder) -> builder.properties("rpcnet.node.label=" + label)), arguments);
	}

	@AfterEach
	void resume() {
		AvailabilityChangeEvent.publish(first, ReadinessState.ACCEPTING_TRAFFIC);
		AvailabilityChangeEvent.publish(second, ReadinessState.ACCEPTING_TRAFFIC);
		first.getBean(RpcDrain.class).resume();
	}

	@AfterAll
	static void closeRelay() throws IOException {
		relay.close();
	}

	private static String address(ConfigurableApplicationContext node) {
		return "127.0.0.1:" + node.getBean(RpcServer.class).address().getPort();
	}

	private static String[] line(String command, ConfigurableApplicationContext... to) {
		List<String> line = new ArrayList<>(List.of(command.split(" ")));
		line.addAll(List.of("--ca=" + directory.resolve("ca.pem"), "--certificate=" + directory.resolve("cert.pem"),
				"--key=" + directory.resolve("key.pem"), "--timeout=1m"));
		Stream.of(to).forEach((node) -> line.add("--to=" + address(node)));
		return line.toArray(String[]::new);
	}

	private static CommandRun run(String command, ConfigurableApplicationContext... to) {
		return CommandRun.of(line(command, to));
	}

	private static void drainFirst() {
		RpcDrain drain = first.getBean(RpcDrain.class);
		drain.drain();
		Awaitility.await().atMost(Timeouts.SOON).until(() -> drain.state() == RpcDrain.State.DRAINED);
	}

	@Test
	void strictNodeThatIsNotReadyFailsTheCheckAndIsCalledOnlyByName() {
		AvailabilityChangeEvent.publish(second, ReadinessState.REFUSING_TRAFFIC);
		assertThat(CommandRun.of(line("call cli.Place.name", second)).err()).contains("is not ready");
		assertThat(CommandRun.of(line("call cli.Place.name --node=worker-2", second)).out()).contains("worker-2");
		assertThat(CommandRun.of(line("check", second)).out()).contains("worker-2 is not ready");
		assertThat(CommandRun.of(line("why", second)).out()).containsIgnoringWhitespaces(
				"worker-2 is not ready because the application has published REFUSING_TRAFFIC",
				"'rpcnet.lifecycle.readiness-mode'");
	}

	@Test
	void nodeThatIsNotReadyIsMarkedAndCalledOnlyAsALastResort() {
		AvailabilityChangeEvent.publish(first, ReadinessState.REFUSING_TRAFFIC);
		assertThat(CommandRun.of(line("call cli.Place.name", first, second)).out()).contains("worker-2");
		assertThat(CommandRun.of(line("call cli.Place.name", first)).out()).contains("worker-1");
		Awaitility.await().atMost(Timeouts.SOON).untilAsserted(() -> {
			assertThat(CommandRun.of(line("--verbose", west)).out()).containsPattern("worker-1 +peer +NOT_READY")
				.containsPattern("worker-2 +peer +UP");
			assertThat(CommandRun.of(line("--json", west)).out()).containsOnlyOnce("\"ready\":false")
				.doesNotContain("NOT_READY");
		});
	}

	@Test
	void skipsDrainedNodeUnlessItIsNamedOrTheMethodIsBuiltIn() {
		drainFirst();
		assertThat(run("call cli.Place.name", first, second).out()).isEqualTo("worker-2\n");
		assertThat(run("call cli.Place.name", first).err()).contains("is draining, and no other queried node");
		assertThat(run("call cli.Place.name --node worker-1", first, second).err()).contains("The node is draining");
		assertThat(run("call rpcnet.Health.health", first).status()).isZero();
	}

	@Test
	void benchLeavesADrainingNodeAndReportsWhenInterrupted() throws Exception {
		FutureTask<CommandRun> bench = new FutureTask<>(
				() -> run("bench cli.Place.name --rate 20 --duration 5m --json", first, second));
		Thread thread = new Thread(bench);
		thread.start();
		try {
			awaitCallTo(first);
			drainFirst();
			awaitCallTo(second);
		}
		finally {
			thread.interrupt();
		}
		assertThat(bench.get().out()).contains("\"interrupted\":true", "\"p99\"").doesNotContain("\"succeeded\":0");
		assertThat(bench.get().err()).contains("the remaining calls go to " + address(second), "of 6000 calls");
		assertThat(bench.get().status()).isEqualTo(1);
	}

	private static void awaitCallTo(ConfigurableApplicationContext worker) {
		AtomicInteger calls = worker.getBean(Place.class).calls;
		int before = calls.get();
		Awaitility.await().atMost(Timeouts.SOON).until(() -> calls.get() > before + 1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "worker-1", "worker-2", "shop" })
	void callsTheNamedNode(String label) {
		assertThat(run("call cli.Place.name --node " + label, west)).isEqualTo(new CommandRun(0, label + "\n", ""));
	}

	@Test
	void namedNodeMayBeAnIdAndMustExist() {
		String id = second.getBean(ClusterMembership.class).self().id();
		assertThat(run("call cli.Place.name --node " + id, west).out()).isEqualTo("worker-2\n");
		assertThat(run("call cli.Place.name --node worker-9", west).err()).contains("shop, west, worker-1, worker-2");
	}

	@Test
	void explainsTheRolesOfDirectorsAndAttachedWorkers() {
		assertThat(run("call cli.Place.name --node west -v", west).err())
			.contains("west is a director, so it forwards");
		assertThat(run("call cli.Place.name --node shop", second).err()).contains("visible only on its director");
	}

	@Test
	void whenNamedAttachedWorkerIsDrainingThenThatIsTheCause() {
		attached.getBean(RpcDrain.class).drain();
		try {
			Awaitility.await()
				.atMost(Timeouts.SOON)
				.untilAsserted(() -> assertThat(run("call cli.Place.name --node shop", west).err())
					.contains("The attached worker 'shop' is draining"));
		}
		finally {
			attached.getBean(RpcDrain.class).resume();
			Awaitility.await()
				.atMost(Timeouts.SOON)
				.until(() -> run("call cli.Place.name --node shop", west).status() == 0);
		}
	}

	@Test
	void directorDoesNotRespondInPlaceOfANamedAttachedWorker() {
		assertThat(run("call rpcnet.Health.health --node shop", west).err()).contains("Node 'shop' does not have");
	}

	@Test
	void sendsMetadataAndTheRequestIdThatItShows() {
		CommandRun run = run("call cli.Place.context -H text/x.shop.tenant:Zoë:1 -v", second);
		String requestId = run.out().substring(0, run.out().indexOf(' '));
		assertThat(run.out()).endsWith(" {text/x.shop.tenant=Zoë:1}\n");
		assertThat(run.err()).contains("* Request id: " + requestId, "* Node: worker-2", "* Route: cli.Place.context",
				"* cli.Place.context: OK after ");
	}

	@Test
	void callsAStreamOfAnotherRegion() {
		assertThat(run("call cli.Place.count 2", east)).isEqualTo(new CommandRun(0, "1\n2\n", ""));
	}

	@Test
	void regionsDoNotQueryEachOtherInACircle() {
		assertThat(run("call rpcnet.Catalog.contract cli.Nowhere", east).out()).isEqualTo("{\"contracts\":[]}\n");
	}

	@Test
	void checkThroughADirectorSeesAllNodes() {
		assertThat(run("check", west).out()).contains("yes  Are all clocks synchronized?").doesNotContain("unknown");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Director {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Place.class)
	static class Worker {

	}

	@RpcService
	@RpcContract(name = "cli.Place")
	public static class Place {

		private final AtomicInteger calls = new AtomicInteger();

		private final String label;

		Place(@Value("${rpcnet.node.label}") String label) {
			this.label = label;
		}

		@RpcMethod(idempotent = true)
		public String name() {
			this.calls.incrementAndGet();
			return this.label;
		}

		public String context(RpcContext context) {
			return context.requestId() + " " + context.metadata();
		}

		public Flux<Integer> count(int last) {
			return Flux.range(1, last);
		}

	}

}
