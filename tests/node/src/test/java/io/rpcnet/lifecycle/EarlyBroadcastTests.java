package io.rpcnet.lifecycle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.Relay;
import io.rpcnet.client.RpcBroadcast;
import io.rpcnet.client.RpcClientInterceptor;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeJoined;
import io.rpcnet.cluster.NodeRegistry;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.net.TestNameServer;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

/**
 * Tests that a broadcast from a node that is still joining reaches the whole cluster, or
 * warns.
 */
@ExtendWith(OutputCaptureExtension.class)
class EarlyBroadcastTests {

	private static final String WARNING = "calls only the nodes that are known so far";

	private static final ThreadLocal<String> tenant = new ThreadLocal<>();

	@RegisterExtension
	private static final NodesExtension cluster = NodesExtension.withGossip();

	private static ConfigurableApplicationContext seed;

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.node.label=new", "rpcnet.client.wait-for-worker=1h", "rpcnet.client.timeout=1m");

	@AutoClose
	private final Relay toSeed = new Relay();

	EarlyBroadcastTests() throws IOException {
	}

	@BeforeAll
	static void startCluster() {
		seed = cluster.start(Caches.Peer.class, "--rpcnet.node.label=a");
		cluster.start(Caches.Peer.class, "--rpcnet.node.label=b", NodesExtension.seed(seed));
		cluster.start(Caches.Peer.class, "--rpcnet.node.label=c", NodesExtension.seed(seed));
	}

	@BeforeEach
	void awaitCluster() {
		await().until(() -> seed.getBean(NodeRegistry.class).all().size() == 3);
	}

	@Test
	void runnerReachesAllNodes(CapturedOutput output) {
		ConfigurableApplicationContext job = this.nodes.start(Job.class, NodesExtension.seed(seed));
		assertThat(job.getBean(Job.class).cleared).containsExactly("a", "b", "c", "new");
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	@Tag("slow")
	void beanThatIsBeingCreatedReachesAllOtherNodes() {
		ConfigurableApplicationContext job = this.nodes.start(EagerJob.class, NodesExtension.seed(seed));
		assertThat(job.getBean(EagerJob.class).cleared).containsExactly("a", "b", "c");
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(classes = { Caches.Caller.class, Caches.Peer.class })
	void whenSeedRespondsLateThenAllNodesAreReached(Class<?> application) {
		CompletableFuture<List<String>> cleared = Caches.clearAll(startWithoutSeed(application)).toFuture();
		connectSeed();
		assertThat(Mono.fromFuture(cleared).block(SOON)).contains("a", "b", "c");
	}

	@Test
	@Tag("slow")
	void workerInDevelopmentModeCallsWhileItsBeansAreCreated(@TempDir Path directory) throws IOException {
		ConfigurableApplicationContext job = this.nodes.start(EagerJob.class, NodesExtension.seed(seed),
				"--rpcnet.dev.enabled=true", "--rpcnet.dev.directory=" + directory);
		assertThat(job.getBean(EagerJob.class).cleared).containsExactly("a", "b", "c");
		try (Stream<Path> files = Files.list(directory.resolve("nodes"))) {
			assertThat(files.filter((file) -> file.toString().endsWith(".node")).findAny().orElseThrow()).content()
				.contains(job.getBean(RpcServer.class).advertisedAddress());
		}
	}

	@Test
	@Tag("slow")
	void whenEarlyJoinFailsThenABroadcastFailsWithTheReason() {
		assertThatException()
			.isThrownBy(() -> this.nodes.start(EagerJob.class, NodesExtension.seed(seed),
					"--rpcnet.cluster.port=" + this.toSeed.port(), "--rpcnet.client.wait-for-worker=10ms"))
			.withStackTraceContaining("The gossip listener cannot listen");
	}

	@Test
	@Tag("slow")
	void onlySeedWaitsForMembersThatAreAlreadyRunning() throws IOException {
		int port = this.toSeed.port();
		startWithoutSeed(Caches.Peer.class, "--rpcnet.node.label=member");
		this.toSeed.close();
		assertThat(startWithoutSeed(Job.class, "--rpcnet.cluster.port=" + port).getBean(Job.class).cleared)
			.containsExactly("member", "new");
	}

	@Test
	@Tag("slow")
	void restartedNodeWaitsForItsNewJoin() {
		ConfigurableApplicationContext job = this.nodes.start(Job.class, NodesExtension.seed(seed));
		job.restart();
		assertThat(Caches.clearAll(job).block(SOON)).containsExactly("a", "b", "c", "new");
	}

	@Test
	void whenSeedDoesNotRespondThenKnownNodesAreCalledWithAWarning(CapturedOutput output) {
		ConfigurableApplicationContext peer = startWithoutSeed(Caches.Peer.class, "--rpcnet.client.wait-for-worker=2s");
		assertThat(Caches.clearAll(peer).block(SOON)).containsExactly("new");
		assertThat(output).containsPattern(WARNING + ".*127.0.0.1:" + this.toSeed.port());
		CompletableFuture<?> next = peer.getBean(RpcBroadcast.class)
			.call(Caches.Cache.class, Mono::just)
			.single()
			.toFuture();
		assertThat(next).as("the next broadcast does not wait").isCompleted();
	}

	@Test
	void nodeWithoutSeedsDoesNotWait(CapturedOutput output) {
		assertThat(Caches.clearAll(this.nodes.start(Caches.Peer.class)).toFuture()).succeedsWithin(SOON)
			.isEqualTo(List.of("new"));
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	@Tag("slow")
	void listenerThatBlocksOnABroadcastDoesNotStopTheJoin(CapturedOutput output) {
		ConfigurableApplicationContext peer = startWithoutSeed(Caches.Peer.class);
		List<List<String>> cleared = new CopyOnWriteArrayList<>();
		peer.getBean(ClusterMembership.class)
			.events()
			.ofType(NodeJoined.class)
			.subscribe((joined) -> cleared.add(Caches.clearAll(peer).block(SOON)));
		connectSeed();
		await().untilAsserted(() -> assertThat(cleared).contains(List.of("a", "b", "c", "new")));
		assertThat(output).contains("until a listener for cluster events returns");
	}

	@Test
	@Tag("slow")
	void interceptorsSeeThePlainThreadLocalsOfARunnerDuringTheJoin() {
		tenant.set("ada");
		try {
			ConfigurableApplicationContext job = this.nodes.start(Job.class,
					(builder) -> builder.sources(Intercepting.class), NodesExtension.seed(seed));
			assertThat(job.getBean(Job.class).cleared).containsExactly("a:ada", "b:ada", "c:ada", "new:ada");
		}
		finally {
			tenant.remove();
		}
	}

	@Test
	@Tag("slow")
	void whenSeedIsDownThenTheTimeoutOfBlockStillApplies() {
		Mono<List<String>> broadcast = Caches.clearAll(startWithoutSeed(Intercepting.class));
		await().untilAsserted(
				() -> assertThatIllegalStateException().isThrownBy(() -> broadcast.block(Duration.ofMillis(50)))
					.withMessageContaining("Timeout on blocking read"));
	}

	@Test
	@Tag("slow")
	void interceptorsSeeThePlainThreadLocalsOfABlockedSubscriber() {
		ConfigurableApplicationContext peer = startWithoutSeed(Intercepting.class);
		Mono<List<String>> broadcast = Caches.clearAll(peer);
		FutureTask<List<String>> cleared = new FutureTask<>(() -> {
			tenant.set("ada");
			return broadcast.block();
		});
		Thread subscriber = new Thread(cleared);
		subscriber.start();
		await().until(() -> subscriber.getState() == Thread.State.WAITING);
		connectSeed();
		assertThat(cleared).succeedsWithin(SOON).isEqualTo(List.of("a:ada", "b:ada", "c:ada", "new:ada"));
	}

	@Test
	@Tag("slow")
	void timeoutOperatorReleasesTheWaitingThread() {
		Mono<List<String>> broadcast = Caches.clearAll(startWithoutSeed(Intercepting.class));
		await().until(() -> broadcast.timeout(Duration.ofMillis(50), Mono.empty()).block() == null);
	}

	@Test
	@Tag("slow")
	void whenOneOfSeveralNamesIsNotResolvedThenABroadcastWarns(CapturedOutput output) {
		try (TestNameServer names = new TestNameServer()) {
			names.set("known.test", "127.0.0.1");
			ConfigurableApplicationContext caller = this.nodes.start(Caches.Caller.class,
					(builder) -> builder.initializers((GenericApplicationContext context) -> context
						.registerBean("rpcEventLoops", EventLoops.class, names::clientLoops)),
					"--rpcnet.client.contracts.[lifecycle.Cache].addresses=dns:unknown.test:1,dns:known.test:"
							+ seed.getBean(RpcServer.class).address().getPort());
			assertThat(Caches.clearAll(caller).block(SOON)).containsExactly("a");
			assertThat(output).containsPattern(WARNING + ".*'unknown.test' cannot be resolved");
		}
	}

	private ConfigurableApplicationContext startWithoutSeed(Class<?> application, String... arguments) {
		return this.nodes.start(application,
				(builder) -> builder.properties("rpcnet.cluster.seeds=127.0.0.1:" + this.toSeed.port()), arguments);
	}

	private void connectSeed() {
		this.toSeed.leadTo(seed.getEnvironment().getRequiredProperty("local.rpcnet.cluster.port", Integer.class));
	}

	static class Job extends Caches.Peer {

		private List<String> cleared;

		@Bean
		ApplicationRunner clearCaches(ApplicationContext application) {
			return (arguments) -> this.cleared = Caches.clearAll(application).block(SOON);
		}

	}

	static class EagerJob extends Caches.Peer {

		private final List<String> cleared;

		EagerJob(ApplicationContext application) {
			this.cleared = Caches.clearAll(application).block(SOON);
		}

	}

	static class Intercepting extends Caches.Peer {

		@Bean
		RpcClientInterceptor appendTenant() {
			return (call, chain) -> {
				String seen = tenant.get();
				return chain.proceed(call.context()).map((label) -> label + ":" + seen);
			};
		}

	}

}
