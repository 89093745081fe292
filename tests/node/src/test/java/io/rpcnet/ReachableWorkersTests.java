package io.rpcnet;

import io.micrometer.core.instrument.MeterRegistry;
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
import reactor.core.publisher.Mono;

import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.WorkerRegistry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests for readiness when gossip reaches a worker and calls do not. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class ReachableWorkersTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip()
		.webServer()
		.properties("management.endpoint.health.show-details=always",
				"management.endpoints.web.exposure.include=health,rpcnet");

	@Test
	void whenAWorkerIsSeenButNotConnectedThenItsCallerIsNotReadyAndSaysWhy(CapturedOutput output) throws Exception {
		try (Relay relay = new Relay()) {
			ConfigurableApplicationContext worker = this.nodes.start(Worker.class, "--rpcnet.node.role=worker",
					"--rpcnet.node.label=till-worker", "--rpcnet.server.advertised-port=" + relay.port());
			relay.leadTo(port(worker, "rpcnet.server"));
			ConfigurableApplicationContext director = this.nodes.start(Director.class, "--rpcnet.node.role=director",
					"--rpcnet.cluster.readiness.damping=0s", NodesExtension.seed(worker));
			assertThat(director.getBean(Left.class).name().block()).isEqualTo("left");
			awaitHealth(director, "UP");
			assertThat(healthyWorkers(director)).isOne();
			relay.cut();
			awaitHealth(director, "OUT_OF_SERVICE");
			assertThat(get(director, "health/rpcnetCluster"))
				.contains("\"unreachable\":1", "'rpcnet.cluster.readiness.min-workers'")
				.doesNotContain("till-worker", String.valueOf(relay.port()));
			assertThat(healthyWorkers(director)).isZero();
			assertThat(get(director, "rpcnet/cluster")).startsWith("{\"workersAvailable\":0,")
				.contains("\"unreachable\":[{\"id\":",
						"\"label\":\"till-worker\",\"reason\":\"127.0.0.1:" + relay.port());
			assertThat(director.getBean(WorkerRegistry.class).all()).hasSize(1);
			relay.leadTo(port(worker, "rpcnet.server"));
			awaitHealth(director, "UP");
			assertThat(output).contains("Ready again")
				.containsOnlyOnce(
						"Not ready: Available workers: 0, but 'rpcnet.cluster.readiness.min-workers' requires "
								+ "1. Nodes without a connection: 1. till-worker at 127.0.0.1:" + relay.port());
		}
	}

	@Test
	void whenAWorkerCrashesThenItIsNamedUntilOneWithItsLabelJoins() throws Exception {
		String[] label = { "--rpcnet.node.role=worker", "--rpcnet.node.label=till-worker" };
		ConfigurableApplicationContext director = this.nodes.start(Director.class, "--rpcnet.node.role=director",
				"--rpcnet.cluster.enabled=true");
		ConfigurableApplicationContext worker = this.nodes.start(Worker.class, label[0], label[1],
				NodesExtension.seed(director));
		String id = worker.getBean(ClusterMembership.class).self().id();
		awaitHealth(director, "UP");
		assertThat(get(director, "rpcnet/cluster")).doesNotContain("\"failed\"");
		// Without telling the other nodes
		((AutoCloseable) worker.getBean(ClusterMembership.class)).close();
		awaitCluster(director, "\"failed\":[{\"id\":\"" + id + "\",\"label\":\"till-worker\",\"role\":\"worker\"");
		this.nodes.start(Worker.class, label[0], label[1], NodesExtension.seed(director));
		await().untilAsserted(() -> assertThat(get(director, "rpcnet/cluster")).doesNotContain("\"failed\""));
	}

	private static void awaitCluster(ConfigurableApplicationContext node, String shown) {
		await().untilAsserted(() -> assertThat(get(node, "rpcnet/cluster")).contains(shown));
	}

	@Test
	void directorsThatNeedEachOtherBecomeReady() {
		String[] needs = { "--rpcnet.node.role=director", "--rpcnet.cluster.readiness.min-workers=0",
				"--rpcnet.cluster.readiness.required-contracts=test.Left,test.Right" };
		ConfigurableApplicationContext left = this.nodes.start(LeftDirector.class, needs);
		assertThat(get(left, "health/readiness")).contains("OUT_OF_SERVICE");
		ConfigurableApplicationContext right = this.nodes.start(RightDirector.class, needs[0], needs[1], needs[2],
				NodesExtension.seed(left));
		awaitHealth(left, "UP");
		awaitHealth(right, "UP");
		assertThat(left.getBean(Right.class).name().block()).isEqualTo("right");
		assertThat(right.getBean(Left.class).name().block()).isEqualTo("left");
	}

	private static void awaitHealth(ConfigurableApplicationContext node, String status) {
		await().untilAsserted(() -> assertThat(get(node, "health/readiness")).as(() -> get(node, "rpcnet/cluster"))
			.startsWith("{\"status\":\"" + status + "\""));
	}

	private static double healthyWorkers(ConfigurableApplicationContext node) {
		return node.getBean(MeterRegistry.class).get("cluster.healthy.workers").gauge().value();
	}

	private static String get(ConfigurableApplicationContext node, String path) {
		return String.valueOf(WebEndpoints.client(node).get().uri("/actuator/" + path).retrieve().body(String.class));
	}

	private static int port(ConfigurableApplicationContext node, String listener) {
		return node.getEnvironment().getRequiredProperty("local." + listener + ".port", Integer.class);
	}

	@RpcContract(name = "test.Left")
	interface Left {

		Mono<String> name();

	}

	@RpcContract(name = "test.Right")
	interface Right {

		Mono<String> name();

	}

	@RpcService
	static class LeftService implements Left {

		@Override
		public Mono<String> name() {
			return Mono.just("left");
		}

	}

	@RpcService
	static class RightService implements Right {

		@Override
		public Mono<String> name() {
			return Mono.just("right");
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(LeftService.class)
	static class Worker {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Left.class)
	static class Director {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(LeftService.class)
	@ImportRpcClients(types = Right.class)
	static class LeftDirector {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(RightService.class)
	@ImportRpcClients(types = Left.class)
	static class RightDirector {

	}

}
