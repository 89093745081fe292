package io.rpcnet.internal.balancer;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.net.TestNameServer;
import io.rpcnet.internal.wiring.ClientRuntime;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link DnsServers}, with servers that share a port on several loopback
 * addresses.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "Needs several loopback addresses")
@ExtendWith(OutputCaptureExtension.class)
class DnsServersTests {

	private static final String NAME = "pods.rpcnet.invalid";

	private static final String ONE = "127.0.0.2";

	private static final String TWO = "127.0.0.3";

	private static final String THREE = "127.0.0.4";

	private static final String IMPATIENT = "--rpcnet.client.wait-for-worker=300ms";

	/** Less than the time between periodic lookups. */
	private static final Duration AT_ONCE = Duration.ofSeconds(7);

	/** Longer than a call waits for a node by default. */
	private static final Duration STALE = Duration.ofSeconds(4);

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone().properties("rpcnet.client.timeout=1m");

	private final TestNameServer dns = new TestNameServer();

	private int port;

	private ConfigurableApplicationContext client;

	@AfterEach
	void stop() {
		this.nodes.close();
		this.dns.close();
	}

	@Test
	void callsAreBalancedOverTheAddressesAndFollowADrain() {
		ConfigurableApplicationContext one = server(ONE);
		servers(TWO, THREE);
		this.dns.set(NAME, ONE, TWO);
		client("dns:" + NAME);
		awaitCalled(ONE, TWO);
		this.dns.set(NAME, TWO, THREE);
		one.close();
		await().atMost(AT_ONCE).until(() -> connections().equals(addresses(TWO, THREE)));
		awaitCalled(TWO, THREE);
	}

	@Test
	@Tag("slow")
	void removedAddressIsRetiredAfterItsLastCall() throws Exception {
		Service one = server(ONE).getBean(Service.class);
		server(TWO);
		this.dns.set(NAME, ONE);
		client("dns:" + NAME);
		awaitCalled(ONE);
		CompletableFuture<String> held = pod().held().toFuture();
		await().atMost(SOON).until(() -> one.release.currentSubscriberCount() == 1);
		this.dns.set(NAME, TWO);
		await().atMost(SOON).until(() -> connections().equals(addresses(TWO)));
		// Otherwise, the only open connection could be the old one
		awaitCalled(TWO);
		one.release.tryEmitEmpty();
		assertThat(held.get(1, TimeUnit.MINUTES)).isEqualTo(ONE);
		await().atMost(SOON).until(() -> this.client.getBean(ClientRuntime.class).openConnections() == 1);
	}

	@Test
	@Tag("slow")
	void whenALookupFailsThenTheAddressesStayAndTheFailureIsLogged(CapturedOutput output) {
		server(ONE);
		this.dns.set(NAME, ONE);
		client("dns:" + NAME);
		awaitCalled(ONE);
		this.dns.remove(NAME);
		await().atMost(SOON).untilAsserted(() -> assertThat(output).contains("Cannot resolve dns:" + NAME));
		assertThat(call()).isEqualTo(ONE);
	}

	@Test
	@Tag("slow")
	void whenTheNameIsUnknownAtStartupThenCallsReportItUntilItAppears() {
		server(ONE);
		client("dns:" + NAME, IMPATIENT);
		await().atMost(SOON).until(() -> this.dns.lookups() > 1);
		assertThatExceptionOfType(RpcException.class).isThrownBy(this::call)
			.withMessageContainingAll("'" + NAME + "' cannot be resolved", "NXDOMAIN");
		this.dns.set(NAME, ONE);
		awaitCalled(ONE);
	}

	@Test
	@Tag("slow")
	void whenDnsIsStaleAfterTheLastServerHasEndedThenCallsWaitAndLookupsAreLimited() throws Exception {
		ConfigurableApplicationContext one = server(ONE);
		server(TWO);
		this.dns.set(NAME, ONE);
		client("dns:" + NAME);
		awaitCalled(ONE);
		one.close();
		int before = this.dns.lookups();
		long began = System.nanoTime();
		List<CompletableFuture<String>> calls = Stream.generate(() -> pod().address().toFuture()).limit(50).toList();
		await().atMost(SOON).during(STALE).until(() -> calls.stream().noneMatch(CompletableFuture::isDone));
		assertThat((long) this.dns.lookups() - before).isBetween(1L,
				3 + Duration.ofNanos(System.nanoTime() - began).toSeconds());
		this.dns.set(NAME, TWO);
		assertThat(calls).allSatisfy((call) -> assertThat(call).succeedsWithin(SOON).isEqualTo(TWO));
	}

	@Test
	@Tag("slow")
	void whenAStaleResponseHasOnlyEndedServersThenConnectedOnesStay() {
		ConfigurableApplicationContext ended = server(ONE);
		server(TWO);
		ended.close();
		this.dns.set(NAME, TWO);
		client("dns:" + NAME);
		awaitCalled(TWO);
		this.dns.set(NAME, ONE);
		await().atMost(SOON).until(() -> connections().equals(addresses(ONE, TWO)));
		awaitCalled(TWO);
	}

	@Test
	@Tag("slow")
	void noCallFailsDuringARollingUpdateWithLaggingDns() {
		ConfigurableApplicationContext one = server(ONE);
		this.dns.set(NAME, ONE);
		client("dns:" + NAME);
		awaitCalled(ONE);
		Sinks.Empty<Void> done = Sinks.empty();
		CompletableFuture<List<String>> called = Flux.range(0, 4)
			.flatMap((caller) -> pod().address().delayElement(Duration.ofMillis(5)).repeat())
			.takeUntilOther(done.asMono())
			.distinct()
			.collectList()
			.toFuture();
		ConfigurableApplicationContext two = replace(one, TWO);
		replace(two, THREE);
		done.tryEmitEmpty();
		assertThat(called).succeedsWithin(SOON);
	}

	private ConfigurableApplicationContext replace(ConfigurableApplicationContext old, String address) {
		ConfigurableApplicationContext successor = server(address);
		old.close();
		int before = this.dns.lookups();
		await().atMost(SOON).until(() -> this.dns.lookups() > before + 1);
		this.dns.set(NAME, address);
		awaitCalled(address);
		return successor;
	}

	@Test
	@Tag("slow")
	void serverThatIsListedSeveralTimesHasOneConnection() {
		servers(ONE, TWO, THREE);
		this.dns.set(NAME, ONE, TWO);
		this.dns.set("more." + NAME, TWO);
		client("%s,%s,dns:%s,dns:///%3$s,dns:more.%3$s".formatted(ONE, THREE, NAME));
		awaitCalled(ONE, TWO, THREE);
		await().atMost(SOON).until(() -> connections().equals(addresses(ONE, TWO, THREE)));
	}

	@Test
	@Tag("slow")
	void nameMayHaveIpv6Addresses() throws Exception {
		// Netty queries AAAA records only if the machine has an IPv6 network
		Assumptions.assumeTrue(NetworkInterface.networkInterfaces()
			.flatMap(NetworkInterface::inetAddresses)
			.anyMatch((address) -> address instanceof Inet6Address && !address.isLoopbackAddress()
					&& !address.isLinkLocalAddress()));
		servers("::1", ONE);
		this.dns.set(NAME, "::1", ONE);
		client("dns:" + NAME);
		awaitCalled("::1", ONE);
	}

	@Test
	@Tag("slow")
	void whenTheApplicationIsRestartedThenTheNameIsResolvedAgain() {
		servers(ONE, TWO);
		this.dns.set(NAME, ONE);
		client("dns:" + NAME);
		awaitCalled(ONE);
		this.client.stop();
		this.dns.set(NAME, TWO);
		this.client.start();
		awaitCalled(TWO);
	}

	@Test
	@Tag("slow")
	void onlyServersWithTheNameInTheirCertificateAreCalled(CapturedOutput output) {
		this.nodes.properties("rpcnet.server.ssl.enabled=true");
		server(ONE, this.nodes.certificate(NAME));
		server(TWO, this.nodes.certificate("other.rpcnet.invalid"));
		this.dns.set(NAME, ONE, TWO);
		client("dns:" + NAME + ".", this.nodes.certificate("client"));
		await().atMost(SOON)
			.untilAsserted(() -> assertThat(output)
				.contains(TWO + ":" + this.port + " has a certificate for another host name"));
		awaitCalled(ONE);
	}

	@Test
	@Tag("slow")
	void callWaitsUntilTheFirstConnectionIsOpenOrHasFailed() throws Exception {
		try (ServerSocket unresponsive = new ServerSocket(0, 5, InetAddress.getByName(ONE))) {
			this.nodes.properties("rpcnet.server.ssl.enabled=true");
			this.port = unresponsive.getLocalPort();
			this.dns.set(NAME, ONE);
			client("dns:" + NAME, this.nodes.certificate("client"));
			await().atMost(SOON).until(() -> connections().equals(addresses(ONE)));
			assertThatExceptionOfType(RpcException.class).isThrownBy(this::call)
				.withMessageContaining("No connection for")
				.withMessageNotContaining("still being opened");
		}
	}

	@Test
	@Tag("slow")
	void whenNameServersAreDownThenTheFirstCallWaitsForTheNextOne() {
		try (TestNameServer down = new TestNameServer()) {
			down.stopResponding();
			this.dns.queryAfter(down, down);
			server(ONE);
			this.dns.set(NAME, ONE);
			client("dns:" + NAME);
			assertThat(call()).isEqualTo(ONE);
		}
	}

	@Test
	@Tag("slow")
	void serverIsAvoidedWhileItIsNotReady() {
		ConfigurableApplicationContext one = server(ONE);
		server(TWO);
		this.dns.set(NAME, ONE, TWO);
		client("dns:" + NAME);
		awaitCalled(ONE, TWO);
		AvailabilityChangeEvent.publish(one, ReadinessState.REFUSING_TRAFFIC);
		awaitCalled(TWO);
	}

	private void servers(String... addresses) {
		Stream.of(addresses).forEach(this::server);
	}

	private ConfigurableApplicationContext server(String address) {
		return server(address, (builder) -> {
		});
	}

	private ConfigurableApplicationContext server(String address, Consumer<SpringApplicationBuilder> customizer) {
		ConfigurableApplicationContext server = this.nodes.start(Server.class, customizer,
				"--rpcnet.server.address=" + address, "--rpcnet.server.port=" + this.port);
		this.port = server.getEnvironment().getRequiredProperty("local.rpcnet.server.port", Integer.class);
		return server;
	}

	private void client(String hosts, String... arguments) {
		client(hosts, (builder) -> {
		}, arguments);
	}

	private void client(String hosts, Consumer<SpringApplicationBuilder> customizer, String... arguments) {
		this.client = this.nodes.start(Client.class, customizer.andThen((builder) -> builder
			.properties("rpcnet.client.contracts.test-pod.addresses=" + String.join(",", addresses(hosts.split(","))))
			.initializers((context) -> ((GenericApplicationContext) context).registerBean("rpcEventLoops",
					EventLoops.class, this.dns::clientLoops))),
				arguments);
		// Connections are opened with the first typed client
		pod();
	}

	private List<String> addresses(String... hosts) {
		return Stream.of(hosts).map((host) -> host + ":" + this.port).toList();
	}

	private List<String> connections() {
		return this.client.getBean(NodeConnections.class)
			.all()
			.stream()
			.map((connection) -> connection.node().rpcAddress())
			.toList();
	}

	private Pod pod() {
		return this.client.getBean(Pod.class);
	}

	private String call() {
		return pod().address().block(SOON);
	}

	private void awaitCalled(String... addresses) {
		await().atMost(SOON)
			.ignoreExceptionsInstanceOf(RpcException.class)
			.untilAsserted(() -> assertThat(Stream.generate(this::call).limit(30)).containsOnly(addresses));
	}

	@RpcContract(name = "test.Pod")
	public interface Pod {

		Mono<String> address();

		Mono<String> held();

	}

	@RpcService
	static class Service implements Pod {

		private final Sinks.Empty<Void> release = Sinks.empty();

		private final String address;

		Service(@Value("${rpcnet.server.address}") String address) {
			this.address = address;
		}

		@Override
		public Mono<String> address() {
			return Mono.just(this.address);
		}

		@Override
		public Mono<String> held() {
			return this.release.asMono().then(address());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Service.class)
	static class Server {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Pod.class)
	static class Client {

	}

}
