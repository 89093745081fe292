package io.rpcnet.lifecycle;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.RpcBroadcast;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.cluster.WorkerRegistry;
import io.rpcnet.internal.balancer.ClientConnections;
import io.rpcnet.internal.export.Health;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that calls respect Spring Boot's readiness state.
 */
class ReadinessTests {

	private static final String LAST_RESORT = "--rpcnet.lifecycle.readiness-mode=last-resort";

	private static final String ONE_CALL = "--rpcnet.server.handlers.contracts.test-names.max-concurrent-requests=1";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.client.timeout=1m", "rpcnet.client.wait-for-worker=1m");

	@Test
	void nodeGetsNoCallsUntilItsRunnerHasReturned() {
		ConfigurableApplicationContext warm = server("warm");
		ConfigurableApplicationContext caller = this.nodes.start(Names.Caller.class, NodesExtension.seed(warm));
		ConfigurableApplicationContext cold = startWithRunner((starting) -> {
			awaitConnections(caller, 2);
			assertThat(called(caller)).containsOnly("warm");
			assertThat(gauge(starting)).isZero();
			assertThat(caller.getBean(WorkerRegistry.class).all()).extracting(Node::state)
				.containsExactly(NodeState.UP, NodeState.UP);
		}, NodesExtension.seed(warm));
		await().until(() -> called(caller).contains("cold"));
		assertThat(gauge(cold)).isOne();
	}

	@Test
	void callThatWouldFailGoesToAStartingNodeButNotToOneThatHasWithdrawn() {
		ConfigurableApplicationContext warm = server("warm", ONE_CALL);
		ConfigurableApplicationContext withdrawn = refusing(server("withdrawn", LAST_RESORT));
		startWithRunner((starting) -> {
			ConfigurableApplicationContext caller = external("contracts.test-names.addresses", warm, withdrawn,
					starting);
			awaitConnections(caller, 3);
			assertThat(occupy(caller, 2)).containsExactly("warm", "cold");
			assertAtCapacity(caller);
		}, ONE_CALL, LAST_RESORT);
	}

	@Test
	@Tag("slow")
	void callGoesToAStartingNodeAfterItsLastAttemptOnReadyNodes() {
		List<ConfigurableApplicationContext> warm = Stream.generate(() -> server("warm", ONE_CALL)).limit(4).toList();
		warm.forEach((node) -> occupy(external("contracts.test-names.addresses", node), 1));
		startWithRunner((starting) -> {
			ConfigurableApplicationContext caller = external("contracts.test-names.addresses",
					Stream.concat(warm.stream(), Stream.of(starting)).toArray(ConfigurableApplicationContext[]::new));
			awaitConnections(caller, 5);
			assertThat(called(caller)).containsOnly("cold");
		}, LAST_RESORT);
	}

	@Test
	@Tag("slow")
	void directorPassesRejectedCallsToAStartingWorkerUntilItRefusesTraffic() {
		ConfigurableApplicationContext director = director();
		server("warm", NodesExtension.seed(director), ONE_CALL);
		startWithRunner((starting) -> {
			awaitConnections(director, 2);
			ConfigurableApplicationContext caller = external("directors", director);
			assertThat(occupy(caller, 2)).containsExactly("warm", "cold");
			refusing(starting);
			await().untilAsserted(() -> assertAtCapacity(caller));
		}, NodesExtension.seed(director), LAST_RESORT);
	}

	@Test
	void runnerCanCallItsOwnService() {
		startWithRunner((starting) -> assertThat(starting.getBean(RpcClientFactory.class).create(Names.class).name())
			.isEqualTo("cold"));
	}

	@Test
	@Tag("slow")
	void runnerReachesItsOwnNodeAmongOthersThatAreNotReady() {
		ConfigurableApplicationContext other = refusing(server("other"));
		startWithRunner((starting) -> {
			Names names = starting.getBean(RpcClientFactory.class).create(Names.class);
			await().until(() -> connections(starting).count() == 2);
			assertThat(Stream.generate(names::name).limit(100)).containsOnly("cold");
		}, NodesExtension.seed(other));
	}

	@Test
	void strictNodeGetsOnlyBroadcastsAndCallsToBuiltInServices() {
		ConfigurableApplicationContext strict = refusing(server("strict"));
		ConfigurableApplicationContext caller = this.nodes.start(Names.Caller.class, NodesExtension.seed(strict),
				"--rpcnet.node.role=client", "--rpcnet.client.wait-for-worker=10ms");
		awaitConnections(caller, 1);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> called(caller))
			.withMessageContainingAll("not ready on strict", "'rpcnet.lifecycle.readiness-mode'");
		assertThat(caller.getBean(RpcBroadcast.class).call(Names.class, Names::nameLater).blockLast(SOON).value())
			.isEqualTo("strict");
		assertThat(caller.getBean(RpcClientFactory.class).create(Health.class).health().block(SOON).healthy()).isTrue();
	}

	@Test
	@Tag("slow")
	void callToAFixedAddressWaitsUntilAStrictNodeIsReady() {
		ConfigurableApplicationContext strict = refusing(server("strict"));
		ConfigurableApplicationContext caller = external("contracts.test-names.addresses", strict);
		awaitConnections(caller, 1);
		CompletableFuture<String> call = caller.getBean(Names.class).nameLater().toFuture();
		await().during(Duration.ofMillis(300)).until(() -> !call.isDone());
		AvailabilityChangeEvent.publish(strict, ReadinessState.ACCEPTING_TRAFFIC);
		assertThat(call).succeedsWithin(SOON).isEqualTo("strict");
	}

	@Test
	@Tag("slow")
	void whenTheModeIsOffThenTheNodeCountsAsReady() {
		ConfigurableApplicationContext caller = external("contracts.test-names.addresses", refusing(server("cold")),
				// YAML reads "off" as false
				refusing(server("off", "--rpcnet.lifecycle.readiness-mode=false")));
		awaitConnections(caller, 2);
		assertThat(called(caller)).containsOnly("off");
	}

	@Test
	void endOfADrainDoesNotMakeTheApplicationReady() {
		ConfigurableApplicationContext cold = refusing(server("cold"));
		List<Object> states = new CopyOnWriteArrayList<>();
		cold.addApplicationListener(ApplicationListener.<Object>forPayload(states::add));
		cold.getBean(RpcDrain.class).drain();
		cold.getBean(RpcDrain.class).resume();
		await().untilAsserted(() -> assertThat(states).filteredOn(ReadinessState.class::isInstance)
			.containsExactly(ReadinessState.REFUSING_TRAFFIC, ReadinessState.REFUSING_TRAFFIC));
		assertThat(gauge(cold)).isZero();
	}

	@Test
	@Tag("slow")
	void clientAvoidsADirectorWhileNoneOfItsWorkersIsReady() {
		ConfigurableApplicationContext served = director();
		ConfigurableApplicationContext waiting = director();
		server("warm", NodesExtension.seed(served));
		ConfigurableApplicationContext caller = external("directors", served, waiting);
		awaitConnections(caller, 4);
		await().until(() -> connections(caller).anyMatch(ClientConnections.Connection::ready));
		assertThat(called(caller)).containsOnly("warm");
		ConfigurableApplicationContext cold = startWithRunner((starting) -> {
			awaitConnections(waiting, 1);
			assertThat(called(caller)).containsOnly("warm");
		}, NodesExtension.seed(waiting));
		await().until(() -> called(caller).contains("cold"));
		refusing(cold);
		await().until(() -> connections(caller).filter(ClientConnections.Connection::ready).count() == 2);
		assertThat(called(caller)).containsOnly("warm");
	}

	private ConfigurableApplicationContext server(String label, String... arguments) {
		return this.nodes.start(Names.Server.class, (builder) -> builder.properties("rpcnet.node.label=" + label),
				arguments);
	}

	private ConfigurableApplicationContext startWithRunner(Consumer<ConfigurableApplicationContext> runner,
			String... arguments) {
		return this.nodes.start(
				Names.Server.class, (
						builder) -> builder.properties("rpcnet.node.label=cold")
							.initializers((context) -> ((GenericApplicationContext) context)
								.registerBean(ApplicationRunner.class, () -> (ignored) -> runner.accept(context))),
				arguments);
	}

	private ConfigurableApplicationContext director() {
		return this.nodes.start(Names.Caller.class, "--rpcnet.node.role=director", "--rpcnet.director.forward=test.*");
	}

	private ConfigurableApplicationContext external(String property, ConfigurableApplicationContext... servers) {
		return this.nodes.start(Names.Caller.class, "--rpcnet.cluster.enabled=false",
				"--rpcnet.client.%s=%s".formatted(property,
						Stream.of(servers)
							.map((server) -> server.getBean(RpcServer.class).advertisedAddress())
							.collect(Collectors.joining(","))));
	}

	private static ConfigurableApplicationContext refusing(ConfigurableApplicationContext node) {
		AvailabilityChangeEvent.publish(node, ReadinessState.REFUSING_TRAFFIC);
		return node;
	}

	private static List<String> called(ConfigurableApplicationContext caller) {
		return Stream.generate(caller.getBean(Names.class)::name).limit(100).toList();
	}

	/** Open streams that never end, one after the other, and return their nodes. */
	private static List<String> occupy(ConfigurableApplicationContext caller, int streams) {
		return Stream.generate(() -> caller.getBean(Names.class).endless().cache().blockFirst(SOON))
			.limit(streams)
			.toList();
	}

	private static void assertAtCapacity(ConfigurableApplicationContext caller) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(caller.getBean(Names.class)::name)
			.extracting(RpcException::status)
			.isEqualTo(RpcStatus.RESOURCE_EXHAUSTED);
	}

	private static double gauge(ConfigurableApplicationContext node) {
		return node.getBean(MeterRegistry.class).get("rpc.node.ready").gauge().value();
	}

	private static void awaitConnections(ConfigurableApplicationContext caller, int count) {
		// Connections are opened with the first typed client
		caller.getBean(Names.class);
		await().until(() -> connections(caller).count() == count);
	}

	private static Stream<ClientConnections.Connection> connections(ConfigurableApplicationContext caller) {
		return caller.getBean(ClientConnections.class).all().stream().filter(ClientConnections.Connection::connected);
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(SOON).pollInterval(Duration.ofMillis(10));
	}

}
