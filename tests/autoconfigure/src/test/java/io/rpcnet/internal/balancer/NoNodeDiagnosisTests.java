package io.rpcnet.internal.balancer;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import jakarta.annotation.PostConstruct;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.TestCertificates;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcBroadcast;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.ReservedPorts;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link NoNodeDiagnosis}: the failure of a first call in a misconfigured
 * cluster.
 */
@ExtendWith(OutputCaptureExtension.class)
class NoNodeDiagnosisTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withTls();

	private static final TestCertificates authority = new TestCertificates();

	private static ConfigurableApplicationContext server;

	@BeforeAll
	static void start() {
		server = run(Server.class, authority, "server");
	}

	@Test
	@Tag("slow")
	void whenNoSeedIsThereThenSaysWhatCameBack() throws Exception {
		assertThat(failure(authority, "--rpcnet.cluster.seeds=127.0.0.1:" + freePort())).contains("has not joined",
				"connection refused");
	}

	@Test
	@Tag("slow")
	void whenMembershipStopsBeforeTheJoinThenSaysThatTheNodeHasNotJoined() throws Exception {
		try (ServerSocket slowSeed = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
				ConfigurableApplicationContext client = run(Client.class, authority,
						"--rpcnet.cluster.seeds=127.0.0.1:" + slowSeed.getLocalPort(),
						"--rpcnet.client.wait-for-worker=100ms")) {
			((Lifecycle) client.getBean(ClusterMembership.class)).stop();
			RpcException call = catchThrowableOfType(RpcException.class, () -> client.getBean(Order.class).place());
			RpcException broadcast = catchThrowableOfType(RpcException.class,
					() -> client.getBean(RpcBroadcast.class)
						.call(Order.class, (order) -> Mono.fromSupplier(order::place))
						.blockLast(SOON));
			assertThat(List.of(call, broadcast)).allSatisfy((failure) -> {
				assertThat(failure).hasMessageContainingAll("has not joined", "127.0.0.1:" + slowSeed.getLocalPort());
				assertThat(failure.status()).isEqualTo(RpcStatus.UNAVAILABLE);
			});
		}
	}

	@Test
	@Tag("slow")
	void whenTheCallerIsItsOnlySeedThenAsksForANodeOrASeed() {
		int port = ReservedPorts.reserve();
		assertThat(failure(authority, "--rpcnet.cluster.port=" + port, "--rpcnet.cluster.seeds=127.0.0.1:" + port))
			.contains("is its last member. Start a node with this service.",
					"add its gossip address to 'rpcnet.cluster.seeds'");
	}

	@Test
	@Tag("slow")
	void whenTheSeedIsUnknownThenSaysSo() {
		assertThat(failure(authority, "--rpcnet.cluster.seeds=no-such-host.invalid:7946"))
			.contains("no-such-host.invalid:7946");
	}

	@Test
	@Tag("slow")
	void whenTheTimeIsOverBeforeThereIsANodeThenSaysWhatWasMissing() throws Exception {
		assertThat(failure(authority, "--rpcnet.client.timeout=20ms", "--rpcnet.cluster.seeds=127.0.0.1:" + freePort()))
			.contains("within 20 ms ('rpcnet.client.timeout')", "has not joined");
	}

	@Test
	@Tag("slow")
	void whenTheSeedSpeaksRpcThenNamesThePortOfGossip() {
		assertThat(failure(authority, "--rpcnet.cluster.seeds=127.0.0.1:" + port("server")))
			.contains("does not use the gossip protocol", "7946");
	}

	@Test
	@Tag("slow")
	void whenTheNamespaceIsAnotherThenNamesBoth() {
		assertThat(failure(authority, seed(), "--rpcnet.cluster.namespace=production")).contains("'rpcnet'",
				"'rpcnet.cluster.namespace'");
	}

	@Test
	void whenTheAuthorityIsAnotherThenSaysWhoRejectsWhom() {
		assertThat(failure(new TestCertificates(), seed())).contains("does not trust");
	}

	@Test
	@Tag("slow")
	void whenTheAuthorityHasTheSameNameThenSaysTheSame() {
		assertThat(failure(authority.impostor(), seed())).contains("does not trust");
	}

	@Test
	@Tag("slow")
	void whenTheCertificateIsNotValidYetThenBothSidesSayToCompareTheClocks(CapturedOutput output) {
		// The shared one may have warned of another node a moment ago
		try (ConfigurableApplicationContext seed = run(Server.class, authority, "server")) {
			List<String> arguments = new ArrayList<>(List
				.of("--rpcnet.cluster.seeds=127.0.0.1:" + port(seed, "cluster"), "--rpcnet.cluster.ssl.bundle=later"));
			for (String property : authority.write(nodes.newDirectory(), "later", authority.notYetValid("client"))) {
				arguments.add("--" + property);
			}
			assertThat(failure(authority, arguments.toArray(String[]::new))).contains("not valid yet",
					"check the clocks");
			await().atMost(Duration.ofMinutes(1))
				.untilAsserted(() -> assertThat(output)
					.contains("it has a certificate that is not valid yet: check the clocks"));
		}
	}

	@Test
	@Tag("slow")
	void whenTheSeedHasNoExpectedNameThenSaysWhichItHas() {
		assertThat(failure(authority, seed(), "--rpcnet.cluster.ssl.peer-identities=spiffe://example.com/shop/*"))
			.contains("[DNS:localhost, IP:127.0.0.1]", "'rpcnet.cluster.ssl.peer-identities'",
					"[spiffe://example.com/shop/*]");
	}

	@Test
	@Tag("slow")
	void whenOneSideSpeaksPlainTextThenAsksForTls() {
		assertThat(failure(authority, seed(), "--rpcnet.cluster.ssl.enabled=false")).contains("TLS");
	}

	@Test
	void whenNobodyExportsTheContractThenNamesTheNearest() {
		assertThat(failure(authority, seed())).isEqualTo(
				"No member of the cluster exports 'shop.Order' in version 1. The most similar exported contract is 'shop.Orders'.");
	}

	@Test
	@Tag("slow")
	void whenNoNameIsSimilarThenSuggestsNone() {
		try (ConfigurableApplicationContext client = run(Client.class, authority, seed(),
				"--rpcnet.client.wait-for-worker=100ms")) {
			assertThatExceptionOfType(RpcException.class).isThrownBy(() -> client.getBean(Stock.class).count())
				.withMessage(
						"No member of the cluster exports 'shop.Stock' in version 1. Start a node with this service.");
		}
	}

	@Test
	@Tag("slow")
	void whenABeanCallsWhileItIsMadeThenTheNodeJoinsForIt() {
		try (ConfigurableApplicationContext client = run(EagerClient.class, authority, seed())) {
			assertThat(client.getBean(Eager.class).answer).isEqualTo("placed");
		}
	}

	@Test
	void whenTheClusterIsDisabledThenAsksForAddresses() {
		assertThat(failure(authority, seed(), "--rpcnet.cluster.enabled=false"))
			.contains("'rpcnet.cluster.enabled' is false", "'rpcnet.client.contracts[shop.Order].addresses'")
			.doesNotContain("seeds");
	}

	@Test
	void whenDiscoveryIsStaticThenAsksForAddresses() {
		assertThat(failure(authority, "--rpcnet.client.discovery=static",
				"--rpcnet.client.contracts.[shop.Stock].addresses=127.0.0.1:" + port("server")))
			.contains("'rpcnet.client.discovery' is 'static'", "'rpcnet.client.contracts[shop.Order].addresses'");
	}

	private static String failure(TestCertificates issuer, String... arguments) {
		List<String> hasty = new ArrayList<>(List.of(arguments));
		hasty.add("--rpcnet.client.wait-for-worker=100ms");
		try (ConfigurableApplicationContext client = run(Client.class, issuer, hasty.toArray(String[]::new))) {
			RpcException failure = catchThrowableOfType(RpcException.class, () -> client.getBean(Order.class).place());
			return failure.getMessage();
		}
	}

	private static ConfigurableApplicationContext run(Class<?> application, TestCertificates issuer,
			String... arguments) {
		return nodes.start(application, nodes.certificate(issuer, issuer.node("node")), arguments);
	}

	private static String seed() {
		return "--rpcnet.cluster.seeds=127.0.0.1:" + port("cluster");
	}

	private static String port(String listener) {
		return port(server, listener);
	}

	private static String port(ConfigurableApplicationContext node, String listener) {
		return node.getEnvironment().getProperty("local.rpcnet." + listener + ".port");
	}

	private static int freePort() throws Exception {
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			return socket.getLocalPort();
		}
	}

	@RpcContract(name = "shop.Orders")
	interface Orders {

		String place();

	}

	@RpcContract(name = "shop.Order")
	interface Order {

		String place();

	}

	@RpcContract(name = "shop.Stock")
	interface Stock {

		int count();

	}

	@RpcService
	static class OrderService implements Orders {

		@Override
		public String place() {
			return "placed";
		}

	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	@Import(OrderService.class)
	static class Server {

	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	@ImportRpcClients(types = { Order.class, Stock.class })
	static class Client {

	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	@ImportRpcClients(types = Orders.class)
	@Import(Eager.class)
	static class EagerClient {

	}

	static class Eager {

		private final Orders orders;

		private String answer;

		Eager(Orders orders) {
			this.orders = orders;
		}

		@PostConstruct
		void call() {
			this.answer = this.orders.place();
		}

	}

}
