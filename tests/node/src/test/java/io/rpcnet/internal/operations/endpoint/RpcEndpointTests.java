package io.rpcnet.internal.operations.endpoint;

import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import javax.management.MBeanOperationInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.ReflectionException;

import io.netty.pkitesting.X509Bundle;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.TestCertificates;
import io.rpcnet.WebEndpoints;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.lifecycle.RpcDrain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link RpcEndpoint}, as an operator asks it: of nodes that form a cluster
 * over mutual TLS, by HTTP and by JMX.
 */
class RpcEndpointTests {

	private static final String STORE_PASSWORD = "the-password-of-the-store";

	private static final String UNRESTRICTED = "management.endpoint.rpcnet.access=unrestricted";

	@RegisterExtension
	private static final NodesExtension sharedNodes = NodesExtension.withTls().webServer().properties(UNRESTRICTED);

	private static final TestCertificates certificates = new TestCertificates();

	private static final List<String> secrets = new ArrayList<>(List.of(STORE_PASSWORD));

	@TempDir
	private static Path directory;

	// Two nodes that are looked at and not changed
	private static ConfigurableApplicationContext shop;

	private static ConfigurableApplicationContext till;

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withTls().webServer().properties(UNRESTRICTED);

	@BeforeAll
	static void startShared() throws Exception {
		shop = run(sharedNodes, Shop.class, "shop", "--rpcnet.node.role=worker", "--rpcnet.node.zone=zone-a",
				"--rpcnet.node.region=eu", "--rpcnet.node.tags.gpu=true", "--rpcnet.cluster.namespace=",
				"--spring.application.version=1.2.3");
		till = run(sharedNodes, Caller.class, "till", toCall(shop));
		assertThat(till.getBean(Orders.class)).isNotNull();
		Awaitility.await().untilAsserted(() -> assertThat(get(till, "/cluster").get("members")).hasSize(2));
	}

	@Test
	void nodeSaysWhatItIsAndHasToDo() {
		JsonNode overview = get(shop, "");
		JsonNode shown = overview.get("node");
		assertThat(shown.propertyNames()).containsExactly("id", "label", "role", "zone", "region", "application",
				"applicationVersion", "rpcAddress", "gossipAddress", "weight", "tags");
		assertThat(text(shown, "label", "role", "zone", "region", "applicationVersion")).containsExactly("shop",
				"worker", "zone-a", "eu", "1.2.3");
		assertThat(shown.get("rpcAddress").asString())
			.isEqualTo("127.0.0.1:" + shop.getEnvironment().getProperty("local.rpcnet.server.port"));
		assertThat(shown.get("gossipAddress").asString())
			.isEqualTo("127.0.0.1:" + shop.getEnvironment().getProperty("local.rpcnet.cluster.port"));
		assertThat(shown.at("/tags/gpu").asString()).isEqualTo("true");
		assertThat(shown.at("/tags/zone")).isEqualTo(shown.get("zone"));
		assertThat(overview.get("state").asString()).isEqualTo("UP");
		assertThat(Instant.parse(overview.get("started").asString())).isBeforeOrEqualTo(Instant.now());
		assertThat(Duration.parse(overview.get("uptime").asString())).isBetween(Duration.ZERO, Duration.ofHours(1));
	}

	@Test
	@Tag("slow")
	void connectionsAndOpenCallsAreCounted() throws Exception {
		ConfigurableApplicationContext worker = start(Shop.class, "shop-1", "--rpcnet.node.role=worker");
		assertThat(get(worker, "").get("connections")).hasToString("{\"server\":0,\"client\":0}");
		ConfigurableApplicationContext caller = start(Caller.class, "till-1", toCall(worker));
		assertThat(caller.getBean(Orders.class)).isNotNull();
		Awaitility.await()
			.untilAsserted(
					() -> assertThat(get(caller, "").get("connections")).hasToString("{\"server\":0,\"client\":1}"));
		Awaitility.await()
			.untilAsserted(() -> assertThat(get(worker, "").get("connections").get("server").asInt()).isOne());
		var stream = caller.getBean(Orders.class).watch("tea").subscribe();
		Awaitility.await()
			.untilAsserted(() -> assertThat(get(worker, "").get("inFlight"))
				.hasToString("{\"requests\":0,\"streams\":1,\"client\":0}"));
		assertThat(get(caller, "").get("inFlight").get("client").asInt()).isOne();
		stream.dispose();
	}

	@Test
	void servicesAreListedWithTheirMethods() {
		JsonNode contracts = get(shop, "/services").get("contracts");
		assertThat(contracts).extracting((contract) -> contract.get("name").asString())
			.containsExactly("rpcnet.Catalog", "rpcnet.Health", "rpcnet.Node", "shop.Orders");
		assertThat(contracts.get(3)).hasToString("{\"name\":\"shop.Orders\",\"version\":3,\"methods\":["
				+ "{\"name\":\"place\",\"interaction\":\"request-response\"},"
				+ "{\"name\":\"watch\",\"interaction\":\"request-stream\"}]}");
	}

	@Test
	void membersAreListedWithMetadataAndState() {
		Awaitility.await()
			.untilAsserted(() -> assertThat(get(till, "/cluster").get("workersAvailable").asInt()).isOne());
		JsonNode members = get(till, "/cluster").get("members");
		assertThat(text(members.get(0), "label", "role", "state")).containsExactly("shop", "worker", "UP");
		assertThat(members.get(0).get("contracts")).hasToString("[{\"name\":\"shop.Orders\",\"version\":3}]");
		assertThat(text(members.get(1), "label", "role", "state")).containsExactly("till", "client", "UP");
		assertThat(members.get(1).has("rpcAddress")).isFalse();
	}

	@Test
	void workersAreWhatCallsMayGoTo() {
		assertThat(get(shop, "/workers").get("workers")).isEmpty();
		Awaitility.await()
			.untilAsserted(
					() -> assertThat(get(till, "/workers").at("/workers/0/connected").asBoolean(false)).isTrue());
		JsonNode shown = get(till, "/workers").at("/workers/0");
		assertThat(shown.propertyNames()).containsExactly("id", "label", "zone", "rpcAddress", "connected", "inFlight",
				"draining", "weight", "latency", "cost");
		assertThat(text(shown, "label", "zone")).containsExactly("shop", "zone-a");
		assertThat(shown.get("weight").asInt()).isEqualTo(100);
		assertThat(shown.get("latency").asDouble()).isOne();
		assertThat(shown.get("cost").asDouble()).isOne();
		assertThat(shown.get("inFlight").asInt()).isZero();
		assertThat(shown.get("draining").asBoolean()).isFalse();
	}

	@Test
	void certificatesInUseAreListed() {
		JsonNode listed = get(shop, "/certificates").get("certificates");
		assertThat(listed).hasSize(1);
		JsonNode shown = listed.get(0);
		assertThat(shown.propertyNames()).containsExactly("bundle", "chain", "subject", "issuer", "serialNumber",
				"notBefore", "notAfter", "alternativeNames", "since");
		assertThat(text(shown, "bundle", "chain", "subject")).containsExactly("node", "node", "CN=shop");
		assertThat(Instant.parse(shown.get("notAfter").asString())).isAfter(Instant.now());
		assertThat(shown.get("alternativeNames")).hasToString("[\"DNS:localhost\",\"IP:127.0.0.1\"]");
	}

	@Test
	void snapshotIsTheMemberListWithATime() {
		JsonNode snapshot = get(till, "/snapshot");
		assertThat(snapshot.propertyNames()).containsExactly("version", "timestamp", "namespace", "nodes");
		assertThat(snapshot.get("namespace").asString()).isEqualTo("rpcnet");
		assertThat(get(shop, "/snapshot").get("namespace")).as("an empty setting stands for the default")
			.isEqualTo(snapshot.get("namespace"));
		assertThat(Instant.parse(snapshot.get("timestamp").asString())).isBeforeOrEqualTo(Instant.now());
		assertThat(snapshot.get("nodes")).isEqualTo(get(till, "/cluster").get("members"));
	}

	@Test
	@Tag("slow")
	void listenerThatIsNoMemberShowsItself() throws Exception {
		ConfigurableApplicationContext node = start(Shop.class, "shop-1", "--rpcnet.cluster.enabled=false");
		JsonNode overview = get(node, "");
		assertThat(overview.at("/node/label").asString()).isEqualTo("shop-1");
		assertThat(overview.get("node").has("id")).isFalse();
		assertThat(overview.at("/node/rpcAddress").asString()).startsWith("127.0.0.1:");
		assertThat(overview.get("state").asString()).isEqualTo("UP");
		assertThat(get(node, "/cluster")).hasToString("{\"workersAvailable\":0,\"members\":[]}");
	}

	@Test
	void whatDoesNotExistIsNotFound() {
		assertThat(status(shop, HttpMethod.GET, "/nothing")).isEqualTo(404);
		assertThat(status(shop, HttpMethod.GET, "/cluster/members")).isEqualTo(404);
		assertThat(status(shop, HttpMethod.POST, "/nothing")).isEqualTo(404);
	}

	@Test
	void nodeIsDrainedAndResumed() throws Exception {
		ConfigurableApplicationContext node = start(DrainedShop.class, "shop-1");
		assertThat(get(node, "").get("drain").asString()).isEqualTo("ACTIVE");
		assertThat(exchange(node, HttpMethod.POST, "/drain")).isEqualTo("{\"changed\":true,\"drain\":\"DRAINING\"}");
		assertThat(exchange(node, HttpMethod.POST, "/drain")).isEqualTo("{\"changed\":false,\"drain\":\"DRAINING\"}");
		assertThat(get(node, "").get("drain").asString()).isEqualTo("DRAINING");
		assertThat(exchange(node, HttpMethod.POST, "/resume")).isEqualTo("{\"changed\":true,\"drain\":\"ACTIVE\"}");
	}

	@Test
	@Tag("slow")
	void weightAndTagsAreChanged() throws Exception {
		ConfigurableApplicationContext node = start(DrainedShop.class, "shop-1", "--rpcnet.node.tags.old=yes");
		assertThat(send(node, "/weight", "{\"weight\":5}").getBody()).contains("\"weight\":5");
		assertThat(send(node, "/tags", "{\"tags\":\"canary=yes,old=\"}").getBody())
			.contains("\"tags\":{\"canary\":\"yes\"}");
		assertThat(get(node, "").at("/node/weight").asInt()).isEqualTo(5);
		assertThat(send(node, "/weight", "{\"weight\":0}").getStatusCode().value()).isEqualTo(400);
		assertThat(send(node, "/weight", "{\"weight\":0}").getBody()).contains("'weight' is 0");
		assertThat(send(node, "/weight", "{}").getStatusCode().value()).isEqualTo(400);
		assertThat(status(node, HttpMethod.POST, "/weight")).isEqualTo(400);
		assertThat(send(node, "/nothing", "{}").getStatusCode().value()).isEqualTo(404);
	}

	@Test
	@Tag("slow")
	void memberListIsWrittenWhereAFileIsSet(@TempDir Path folder) throws Exception {
		Path file = folder.resolve("members.json");
		ConfigurableApplicationContext node = start(DrainedShop.class, "shop-1",
				"--rpcnet.cluster.snapshot.path=" + file, "--rpcnet.cluster.snapshot.interval=1d");
		assertThat(exchange(node, HttpMethod.POST, "/snapshot")).contains("members.json");
		assertThat(file).content().contains("\"label\":\"shop-1\"");
		assertThat(status(shop, HttpMethod.POST, "/snapshot")).isEqualTo(400);
		assertThat(exchange(shop, HttpMethod.POST, "/snapshot")).contains("'rpcnet.cluster.snapshot.path'");
	}

	@Test
	@Tag("slow")
	void readOnlyAccessRejectsActions() throws Exception {
		ConfigurableApplicationContext node = start(DrainedShop.class, "shop-1",
				"--management.endpoint.rpcnet.access=read-only");
		assertThat(status(node, HttpMethod.POST, "/drain")).isEqualTo(405);
		assertThat(get(node, "").get("drain").asString()).isEqualTo("ACTIVE");
		assertThat(operations(node)).containsExactlyInAnyOrder("node", "view");
	}

	@Test
	@Tag("slow")
	void everythingIsThereOverJmxByDefault() throws Exception {
		ConfigurableApplicationContext node = start(DrainedShop.class, "shop-1",
				"--management.endpoint.rpcnet.access=");
		assertThat(operations(node)).containsExactlyInAnyOrder("node", "view", "control", "describe");
		assertThat(jmx(node, "node")).extractingByKey("node")
			.asInstanceOf(InstanceOfAssertFactories.MAP)
			.containsEntry("label", "shop-1");
		assertThat(jmx(node, "view", "cluster")).containsKey("members");
		assertThat(jmx(node, "control", "drain")).containsEntry("drain", "DRAINING");
		assertThatExceptionOfType(ReflectionException.class).isThrownBy(() -> jmx(node, "view", "nothing"))
			.havingCause()
			.withMessage("There is no view 'nothing' of this node.");
		assertThatExceptionOfType(ReflectionException.class).isThrownBy(() -> jmx(node, "control", "stop"))
			.havingCause()
			.withMessage("There is no action 'stop' on this node.");
	}

	@Test
	@Tag("slow")
	void secretsAreNowhere() throws Exception {
		ConfigurableApplicationContext node = start(DrainedShop.class, "shop-1");
		StringBuilder all = new StringBuilder();
		for (String view : List.of("", "/services", "/cluster", "/workers", "/certificates", "/snapshot")) {
			all.append(exchange(node, HttpMethod.GET, view));
		}
		all.append(exchange(node, HttpMethod.POST, "/drain")).append(jmx(node, "node"));
		assertThat(all).contains("shop-1").doesNotContainPattern("(?i)password|private|secret");
		assertThat(secrets).hasSizeGreaterThan(1).noneMatch(all.toString()::contains);
	}

	private ConfigurableApplicationContext start(Class<?> application, String label, String... arguments)
			throws Exception {
		return run(this.nodes, application, label, arguments);
	}

	private static ConfigurableApplicationContext run(NodesExtension nodes, Class<?> application, String label,
			String... arguments) throws Exception {
		String[] defaults = { "--rpcnet.node.label=" + label, "--rpcnet.server.ssl.bundle=node",
				"--spring.ssl.bundle.jks.node.keystore.location=" + keyStore(label),
				"--spring.ssl.bundle.jks.node.keystore.password=" + STORE_PASSWORD,
				"--spring.ssl.bundle.jks.node.truststore.location=" + trustStore(),
				"--spring.ssl.bundle.jks.node.truststore.password=" + STORE_PASSWORD,
				"--management.endpoints.web.exposure.include=rpcnet",
				"--management.endpoints.jmx.exposure.include=rpcnet", "--spring.jmx.enabled=true",
				"--spring.jmx.default-domain=" + label, "--spring.application.admin.enabled=false" };
		return nodes.start(application, Stream.of(defaults, arguments).flatMap(Stream::of).toArray(String[]::new));
	}

	private static String[] toCall(ConfigurableApplicationContext seed) {
		return new String[] { "--rpcnet.node.role=client", NodesExtension.seed(seed) };
	}

	private static String keyStore(String name) throws Exception {
		X509Bundle node = certificates.node(name);
		secrets.add(Base64.getEncoder().encodeToString(node.getKeyPair().getPrivate().getEncoded()));
		KeyStore store = KeyStore.getInstance("PKCS12");
		store.load(null, null);
		store.setKeyEntry("node", node.getKeyPair().getPrivate(), STORE_PASSWORD.toCharArray(),
				node.getCertificatePath());
		return write(store, name + ".p12");
	}

	private static String trustStore() throws Exception {
		Path pem = Files.writeString(directory.resolve("ca.pem"), certificates.authorityPem());
		KeyStore store = KeyStore.getInstance("PKCS12");
		store.load(null, null);
		try (var in = Files.newInputStream(pem)) {
			store.setCertificateEntry("ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
		}
		return write(store, "trust.p12");
	}

	private static String write(KeyStore store, String name) throws Exception {
		Path file = directory.resolve(name);
		try (OutputStream out = Files.newOutputStream(file)) {
			store.store(out, STORE_PASSWORD.toCharArray());
		}
		return file.toUri().toString();
	}

	private static JsonNode get(ConfigurableApplicationContext node, String view) {
		return JsonMapper.shared().readTree(exchange(node, HttpMethod.GET, view));
	}

	private static String exchange(ConfigurableApplicationContext node, HttpMethod method, String path) {
		String body = entity(node, method, path).getBody();
		return (body != null) ? body : "";
	}

	private static ResponseEntity<String> send(ConfigurableApplicationContext node, String path, String json) {
		return WebEndpoints.client(node)
			.post()
			.uri("/actuator/rpcnet" + path)
			.contentType(MediaType.APPLICATION_JSON)
			.body(json)
			.retrieve()
			.toEntity(String.class);
	}

	private static int status(ConfigurableApplicationContext node, HttpMethod method, String path) {
		return entity(node, method, path).getStatusCode().value();
	}

	private static ResponseEntity<String> entity(ConfigurableApplicationContext node, HttpMethod method, String path) {
		return WebEndpoints.client(node)
			.method(method)
			.uri("/actuator/rpcnet" + path)
			.retrieve()
			.toEntity(String.class);
	}

	private static List<String> text(JsonNode node, String... names) {
		return Stream.of(names).map((name) -> node.get(name).asString()).toList();
	}

	private static List<String> operations(ConfigurableApplicationContext node) throws Exception {
		return Stream.of(server().getMBeanInfo(name(node)).getOperations()).map(MBeanOperationInfo::getName).toList();
	}

	@SuppressWarnings("unchecked")
	private static Map<String, Object> jmx(ConfigurableApplicationContext node, String operation, String... parameters)
			throws Exception {
		return (Map<String, Object>) server().invoke(name(node), operation, parameters,
				Stream.of(parameters).map((parameter) -> String.class.getName()).toArray(String[]::new));
	}

	private static ObjectName name(ConfigurableApplicationContext node) throws Exception {
		return new ObjectName(node.getEnvironment().getProperty("rpcnet.node.label") + ":type=Endpoint,name=Rpcnet");
	}

	private static MBeanServer server() {
		return ManagementFactory.getPlatformMBeanServer();
	}

	@RpcContract(name = "shop.Orders", version = 3)
	interface Orders {

		Mono<String> place(String article);

		Flux<String> watch(String article);

	}

	@RpcService
	static class OrderService implements Orders {

		@Override
		public Mono<String> place(String article) {
			return Mono.just(article);
		}

		@Override
		public Flux<String> watch(String article) {
			return Flux.never();
		}

	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	@Import(OrderService.class)
	static class Shop {

	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	@Import(OrderService.class)
	static class DrainedShop {

		@Bean
		RpcDrain drain() {
			return new SwitchedDrain();
		}

	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	@ImportRpcClients(types = Orders.class)
	static class Caller {

	}

	/**
	 * Drains nothing, so that its state is the test's.
	 */
	static final class SwitchedDrain implements RpcDrain {

		private volatile State state = State.ACTIVE;

		@Override
		public boolean drain() {
			return change(State.DRAINING);
		}

		@Override
		public boolean resume() {
			return change(State.ACTIVE);
		}

		private boolean change(State to) {
			boolean changed = this.state != to;
			this.state = to;
			return changed;
		}

		@Override
		public State state() {
			return this.state;
		}

	}

}
