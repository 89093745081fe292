package io.rpcnet.internal.balancer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import javax.net.ssl.SSLException;

import io.netty.buffer.Unpooled;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.pkitesting.X509Bundle;
import io.rsocket.RSocket;
import io.rsocket.core.RSocketServer;
import io.rsocket.transport.netty.server.CloseableChannel;
import io.rsocket.transport.netty.server.TcpServerTransport;
import io.rsocket.util.DefaultPayload;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.Environment;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.tcp.TcpServer;

import io.rpcnet.NodesExtension;
import io.rpcnet.Relay;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.TestCertificates;
import io.rpcnet.client.FixedMembership;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcBroadcast;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.balancer.discovery.PollingMembership;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.wire.ServerInstance;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link DualStackNodes}, with servers whose IPv4 connections pass a relay.
 */
@EnabledIf("hasIpv6")
class DualStackNodesTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone().properties("rpcnet.client.timeout=1m");

	private final Disposable.Composite foreignServers = Disposables.composite();

	private Relay relay;

	private ConfigurableApplicationContext client;

	static boolean hasIpv6() throws IOException {
		return NetworkInterface.getByInetAddress(InetAddress.getByName("::1")) != null;
	}

	@BeforeEach
	void openRelay() throws IOException {
		this.relay = new Relay();
	}

	@AfterEach
	void close() throws IOException {
		this.relay.close();
		this.foreignServers.dispose();
	}

	@Test
	void broadcastReachesTheNodeOnceEvenIfIpv4IsLost() {
		connect(dualStack(server("pod")));
		assertThat(broadcast()).containsExactly("pod");
		cutIpv4(1);
		assertThat(broadcast()).containsExactly("pod");
	}

	@Test
	@Tag("slow")
	void nodeHasTheKeysOfItsIpv4AddressEvenIfThatIsLost() {
		String both = dualStack(server("pod"));
		String other = ipv4(server("other"));
		connect(ipv4(this.relay.port()), other);
		List<String> owners = ownersOfKeys();
		connect(both, other);
		assertThat(ownersOfKeys()).isEqualTo(owners);
		cutIpv4(2);
		await().atMost(SOON).until(this::ownersOfKeys, owners::equals);
	}

	@Test
	@Tag("slow")
	void whenIpv4IsUnresponsiveThenIpv6TakesOver() {
		connect(dualStack(server("pod")));
		this.relay.freeze();
		assertThat(this.client.getBean(Pod.class).name(RpcContext.builder().affinity("key").build()).block(SOON))
			.isEqualTo("pod");
		assertThat(broadcast()).containsExactly("pod");
	}

	@Test
	@Tag("slow")
	void whenAnotherProcessTakesOneAddressThenThereAreTwoNodes() {
		connect(dualStack(server("pod")));
		cutIpv4(1);
		this.relay.leadTo(server("other"));
		await().atMost(SOON).untilAsserted(() -> assertThat(broadcast()).containsExactlyInAnyOrder("pod", "other"));
	}

	@Test
	@Tag("slow")
	void nodeStaysOneWhileItsConnectionsAreReplaced() {
		connect(dualStack(server("pod", "--rpcnet.server.max-connection-age=1s")));
		await().atMost(SOON).until(() -> {
			assertThat(broadcast()).containsExactly("pod");
			return this.relay.accepted() > 3;
		});
		this.relay.cut();
		await().atMost(SOON).untilAsserted(() -> assertThat(broadcast()).containsExactly("pod"));
	}

	@Test
	@Tag("slow")
	void identityThatTwoIpv4AddressesClaimDisplacesNeither() {
		int port = server("pod");
		connect(dualStack(port), ipv4(port));
		assertThat(broadcast()).hasSize(3);
	}

	@Test
	@Tag("slow")
	void entriesOfARegistryAreMerged() {
		String[] addresses = dualStack(server("pod")).split(",");
		this.client = this.nodes.start(Client.class,
				(builder) -> builder.initializers((context) -> ((GenericApplicationContext) context)
					.registerBean(Registry.class, () -> new Registry(addresses))));
		this.client.getBean(Pod.class);
		awaitConnections(2);
		assertThat(broadcast()).containsExactly("pod");
	}

	@ParameterizedTest
	@CsvSource({ "orders, true, 1", "impostor, true, 2", "orders, false, 2" })
	@Tag("slow")
	void bothTheInstanceAndTheCertificateNamesMustMatch(String name, boolean announces, int expected)
			throws SSLException {
		TestCertificates ca = new TestCertificates();
		ServerInstance instance = announces ? ServerInstance.random() : null;
		this.nodes.properties("rpcnet.server.ssl.enabled=true", "rpcnet.client.ssl.verify-host-names=false");
		connect(this.nodes.certificate(ca, ca.named("client")),
				ipv4(foreignServer("127.0.0.1", ca.named(name), instance)),
				"[::1]:" + foreignServer("::1", ca.named("orders"), instance));
		assertThat(broadcast()).hasSize(expected);
	}

	private int foreignServer(String host, X509Bundle certificate, ServerInstance claimed) throws SSLException {
		SslContext tls = SslContextBuilder
			.forServer(certificate.getKeyPair().getPrivate(), certificate.getCertificatePath())
			.build();
		CloseableChannel server = RSocketServer.create((setup, caller) -> Mono.justOrEmpty(claimed)
			.flatMap((instance) -> caller.metadataPush(DefaultPayload.create(Unpooled.EMPTY_BUFFER, instance.encode())))
			.thenReturn(new RSocket() {
			}))
			.bindNow(TcpServerTransport.create(TcpServer.create().host(host).secure((spec) -> spec.sslContext(tls))));
		this.foreignServers.add(server);
		return server.address().getPort();
	}

	private int server(String name, String... arguments) {
		return this.nodes
			.start(Server.class,
					(builder) -> builder.properties("rpcnet.server.address=::", "rpcnet.node.label=" + name), arguments)
			.getBean(RpcServer.class)
			.address()
			.getPort();
	}

	private String dualStack(int port) {
		this.relay.leadTo(port);
		return ipv4(this.relay.port()) + ",[::1]:" + port;
	}

	private static String ipv4(int port) {
		return "127.0.0.1:" + port;
	}

	private void connect(String... addresses) {
		connect((builder) -> {
		}, addresses);
	}

	private void connect(Consumer<SpringApplicationBuilder> customizer, String... addresses) {
		String all = String.join(",", addresses);
		this.client = this.nodes.start(Client.class, customizer, "--rpcnet.client.contracts.test-pod.addresses=" + all);
		// Connections are opened with the first typed client
		this.client.getBean(Pod.class);
		awaitConnections(all.split(",").length);
	}

	private void cutIpv4(int remaining) {
		this.relay.cut();
		awaitConnections(remaining);
	}

	private void awaitConnections(int count) {
		ClientConnections connections = this.client.getBean(ClientConnections.class);
		await().atMost(SOON)
			.until(() -> connections.all().stream().filter(ClientConnections.Connection::connected).count() == count);
		// An event loop may still be handling the last change
		this.client.getBean(EventLoops.class).group().forEach((loop) -> loop.submit(() -> null).syncUninterruptibly());
	}

	private List<String> broadcast() {
		return this.client.getBean(RpcBroadcast.class)
			.call(Pod.class, (pod) -> pod.name(RpcContext.builder().affinity("key").build()))
			.map((answer) -> String.valueOf((answer.failure() != null) ? answer.failure() : answer.value()))
			.collectList()
			.block(SOON);
	}

	private List<String> ownersOfKeys() {
		Pod pod = this.client.getBean(Pod.class);
		return Flux.range(0, 100)
			.concatMap((key) -> pod.name(RpcContext.builder().affinity("key-" + key).build()))
			.collectList()
			.block(SOON);
	}

	static class Registry extends PollingMembership {

		private final Map<String, Node> entries = new HashMap<>();

		Registry(String... addresses) {
			for (String address : addresses) {
				Node node = FixedMembership.node(address, address, Map.of(), "test.Pod");
				this.entries.put(node.id(), node);
			}
			begin(Duration.ofDays(1), Duration.ZERO);
		}

		@Override
		protected void refresh() {
			replace(this.entries);
		}

	}

	@RpcContract(name = "test.Pod")
	public interface Pod {

		@RpcMethod(idempotent = true)
		Mono<String> name(RpcContext context);

	}

	@RpcService
	record Service(Environment environment) implements Pod {

		@Override
		public Mono<String> name(RpcContext context) {
			return Mono.just(this.environment.getRequiredProperty("rpcnet.node.label"));
		}

	}

	@EnableAutoConfiguration
	@Import(Service.class)
	static class Server {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Pod.class)
	static class Client {

	}

}
