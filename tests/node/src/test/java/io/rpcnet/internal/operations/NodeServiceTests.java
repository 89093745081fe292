package io.rpcnet.internal.operations;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.JsonNode;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.lifecycle.RpcDrain;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link NodeService}: operators look at a cluster and change it through its
 * director, by mutual TLS. The director has every permission, and must not lend it. It
 * does not enforce the rules of the application.
 */
class NodeServiceTests {

	private static final String OPERATOR = "operator.example.com";

	private static final String READER = "reader.example.com";

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withTls()
		.properties("rpcnet.security.directors=director.example.com",
				"rpcnet.security.identities.[director.example.com]=*",
				"rpcnet.security.identities.[worker.example.com]=rpcnet:read",
				"rpcnet.security.identities.[" + OPERATOR + "]=rpcnet:read,rpcnet:control",
				"rpcnet.security.identities.[" + READER + "]=rpcnet:read");

	private static ConfigurableApplicationContext director;

	private static ConfigurableApplicationContext worker;

	private static ConfigurableApplicationContext caller;

	private static Operations operator;

	private static Operations reader;

	@BeforeAll
	static void start() throws Exception {
		director = run(Nothing.class, "director", "director.example.com", "--rpcnet.node.role=director",
				"--rpcnet.director.forward=shop.*", "--rpcnet.security.enforce=false");
		String seeds = NodesExtension.seed(director);
		worker = run(Shop.class, "worker-1", "worker.example.com", seeds);
		run(Shop.class, "worker-2", "worker.example.com", seeds);
		Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.until(() -> director.getBean(ClusterMembership.class).nodes().all().size() == 3);
		operator = client(OPERATOR).getBean(Operations.class);
		caller = client(READER);
		reader = caller.getBean(Operations.class);
	}

	private static ConfigurableApplicationContext client(String certificate) throws Exception {
		return client(certificate, director);
	}

	private static ConfigurableApplicationContext client(String certificate, ConfigurableApplicationContext node) {
		return run(Client.class, certificate, certificate, "--rpcnet.cluster.enabled=false",
				"--rpcnet.client.directors=" + node.getBean(RpcServer.class).advertisedAddress());
	}

	private static ConfigurableApplicationContext run(Class<?> application, String label, String certificate,
			String... arguments) {
		return nodes.start(application,
				nodes.certificate(certificate).andThen((builder) -> builder.properties("rpcnet.node.label=" + label)),
				arguments);
	}

	@Test
	void oneNodeRespondsForAll() {
		assertThat(reader.views("node")).extracting((answer) -> answer.at("/view/node/label").asString())
			.containsExactly("director", "worker-1", "worker-2");
		assertThat(reader.view("node").at("/node/label").asString()).isEqualTo("director");
	}

	@Test
	void workerThatMayReadRespondsForAll() {
		assertThat(client("worker.example.com", worker).getBean(Operations.class).views("node"))
			.extracting((answer) -> answer.at("/view/node/label").asString())
			.containsExactly("director", "worker-1", "worker-2");
		assertThat(client(READER, worker).getBean(Operations.class).views("node"))
			.extracting((answer) -> answer.path("status").asString())
			.containsExactly("", "", "");
	}

	@Test
	void callsAreCountedByContractAndByCalledNode() {
		Stock stock = caller.getBean(Stock.class);
		for (int i = 0; i < 10; i++) {
			assertThat(stock.count("tea")).isEqualTo(3);
		}
		List<JsonNode> answers = reader.views("calls");
		assertThat(
				answers.subList(1, 3).stream().mapToLong((answer) -> answer.at("/view/received/0/requests").asLong()))
			.satisfies((requests) -> assertThat(requests.stream().mapToLong(Long::longValue).sum())
				.isGreaterThanOrEqualTo(10));
		assertThat(answers.get(0).at("/view/received/0/contract").asString()).as("forwarded calls")
			.isEqualTo("shop.Stock");
		assertThat(answers.get(0).at("/view/sent")).extracting((sent) -> sent.get("node").asString())
			.filteredOn((node) -> !node.equals("worker-3"))
			.containsExactly("worker-1", "worker-2");
	}

	@Test
	void whoHasNoPermissionSeesAndChangesNothing() throws Exception {
		Operations stranger = client("till.example.com").getBean(Operations.class);
		assertDenied("rpcnet:read", () -> stranger.view("node"));
		assertDenied("rpcnet:read", () -> stranger.views("node"));
		assertDenied("rpcnet:control", () -> reader.change(Map.of("action", "drain")));
		assertDenied("rpcnet:control", () -> reader.change(Map.of("action", "drain", "node", "worker-1")));
	}

	@Test
	void rulesOfTheApplicationStayAsTheyAre() {
		assertThat(caller.getBean(Stock.class).count("tea")).as("no permission is needed").isEqualTo(3);
	}

	private static void assertDenied(String permission, Runnable call) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(call::run)
			.withMessageContaining(permission)
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.PERMISSION_DENIED));
	}

	@Test
	void anotherNodeIsDrainedAndStillResponds() {
		assertThat(operator.change(Map.of("action", "drain", "node", "worker-1")).get("changed").asBoolean()).isTrue();
		assertThat(worker.getBean(RpcDrain.class).state()).isNotEqualTo(RpcDrain.State.ACTIVE);
		JsonNode drained = reader.views("node").get(1);
		assertThat(Instant.parse(drained.at("/view/drainSince").asString())).isBeforeOrEqualTo(Instant.now());
		operator.change(Map.of("action", "resume", "node", worker.getBean(ClusterMembership.class).self().id()));
		assertThat(worker.getBean(RpcDrain.class).state()).isEqualTo(RpcDrain.State.ACTIVE);
	}

	@Test
	void whatDoesNotExistIsNamed() {
		assertNotFound("'worker-9'", () -> operator.change(Map.of("action", "drain", "node", "worker-9")));
		assertNotFound("'explode'", () -> operator.change(Map.of("action", "explode")));
		assertNotFound("'explode'", () -> operator.change(Map.of("action", "explode", "node", "worker-2")));
		assertNotFound("'weather'", () -> operator.view("weather"));
	}

	private static void assertNotFound(String name, Runnable call) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(call::run)
			.withMessageContaining(name)
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.NOT_FOUND));
	}

	@Test
	@Tag("slow")
	void nodeThatDoesNotRespondIsNamed() throws Exception {
		ConfigurableApplicationContext deaf = run(Shop.class, "worker-3", "worker.example.com",
				NodesExtension.seed(director));
		Awaitility.await().until(() -> reader.views("node").size() == 4);
		((Lifecycle) deaf.getBean(RpcServer.class)).stop();
		// An open connection may still respond while it closes
		JsonNode answer = Awaitility.await().until(() -> reader.views("node").get(3), (view) -> view.has("status"));
		deaf.close();
		assertThat(answer.at("/node/label").asString()).isEqualTo("worker-3");
		assertThat(answer.get("status").asString()).isEqualTo("UNAVAILABLE");
		assertThat(answer.get("failure").asString()).startsWith("Node 'worker-3' cannot be reached at 127.0.0.1:");
		Awaitility.await().until(() -> reader.views("node").size() == 3);
	}

	@Test
	void directorDescribesWhatItForwards() {
		Catalog catalog = caller.getBean(Catalog.class);
		JsonNode count = catalog.contract("shop.Stock").at("/contracts/0/methods/0");
		assertThat(count.get("parameterNames")).hasToString("[\"item\"]");
		assertThat(count.at("/request/type").asString()).isEqualTo("string");
		assertThat(catalog.contract("shop.Unknown").get("contracts")).isEmpty();
	}

	@RpcContract(name = "rpcnet.Node")
	interface Operations {

		JsonNode view(String view);

		List<JsonNode> views(String view);

		JsonNode change(Map<String, String> change);

	}

	@RpcContract(name = "rpcnet.Catalog")
	interface Catalog {

		JsonNode contract(String name);

	}

	@RpcContract(name = "shop.Stock")
	interface Stock {

		int count(String item);

	}

	@RpcService
	static class StockService implements Stock {

		@Override
		public int count(String item) {
			return item.length();
		}

	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	static class Nothing {

	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	@Import(StockService.class)
	static class Shop {

	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	@ImportRpcClients(types = { Operations.class, Catalog.class, Stock.class })
	static class Client {

	}

}
