package io.rpcnet.security;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.Search;
import io.rsocket.Payload;
import io.rsocket.util.RSocketProxy;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import reactor.core.publisher.Mono;

import io.rpcnet.CallIdentity;
import io.rpcnet.NodesExtension;
import io.rpcnet.Relay;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.NodeAnswer;
import io.rpcnet.client.RpcBroadcast;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.cluster.WorkerRegistry;
import io.rpcnet.internal.connection.ConnectionAcceptor;
import io.rpcnet.internal.export.Catalog;
import io.rpcnet.internal.export.Health;
import io.rpcnet.lifecycle.RpcDrain;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for two applications that export the same contract.
 */
@ExtendWith(OutputCaptureExtension.class)
class ContractOwnersTests {

	private static final String PROPERTY = "rpcnet.client.contracts[owners.Users].peer-identities";

	private static final String ONLY_SHOP = "--" + PROPERTY + "=shop.example.com";

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withTls()
		.properties("rpcnet.client.timeout=1m", "rpcnet.node.role=client");

	private static ConfigurableApplicationContext shop;

	private static ConfigurableApplicationContext payroll;

	@BeforeAll
	static void start() {
		shop = startWorker("shop");
		payroll = startWorker("payroll", NodesExtension.seed(shop));
	}

	private static ConfigurableApplicationContext startWorker(String name, String... arguments) {
		return nodes.start(Worker.class, nodes.certificate(name + ".example.com")
			.andThen((builder) -> builder.properties("spring.application.name=" + name, "rpcnet.node.role=worker")),
				arguments);
	}

	private static ConfigurableApplicationContext startCaller(String... arguments) {
		return nodes.start(Caller.class, nodes.certificate("caller.example.com")
			.andThen((builder) -> builder.properties(NodesExtension.seed(shop).substring(2))), arguments);
	}

	@Test
	void callerWarnsOnceAndNamesBothApplicationsAndTheProperty(CapturedOutput output) {
		try (ConfigurableApplicationContext caller = startCaller()) {
			Awaitility.await().atMost(SOON).until(caller.getBean(Users.class)::owner, "payroll"::equals);
			Awaitility.await().atMost(SOON).until(caller.getBean(Users.class)::owner, "shop"::equals);
			caller.getBean(RpcClientFactory.class).create(ReactiveUsers.class);
			assertThat(output.getOut())
				.containsOnlyOnce("The applications [payroll, shop] all export the contract 'owners.Users'")
				.contains(PROPERTY);
		}
	}

	@Test
	void excludedNodeGetsTheTokenOnlyWithCallsThatItMayServe() {
		try (ConfigurableApplicationContext both = nodes.start(WorkerOfBoth.class,
				nodes.certificate("both.example.com"), "--rpcnet.node.role=worker", "--spring.application.name=payroll",
				NodesExtension.seed(shop));
				ConfigurableApplicationContext caller = startCaller(ONLY_SHOP, "--rpcnet.client.token.value=secret",
						"--rpcnet.client.wait-for-worker=1m")) {
			assertThat(caller.getBean(Users.class).owner()).isEqualTo("shop");
			Awaitility.await().atMost(SOON).until(() -> !both.getBean(WorkerOfBoth.class).setups.isEmpty());
			assertThat(caller.getBean(RpcClientFactory.class).create(Tokens.class).token()).isEqualTo("secret");
			assertThat(both.getBean(WorkerOfBoth.class).setups).noneMatch((setup) -> setup.contains("secret"));
		}
	}

	@Test
	@Tag("slow")
	void excludedNodeThatIsConnectedForABuiltInContractGetsNoToken() {
		try (ConfigurableApplicationContext both = nodes.start(WorkerOfBoth.class,
				nodes.certificate("both.example.com"), "--rpcnet.node.role=worker", "--spring.application.name=payroll",
				NodesExtension.seed(shop));
				ConfigurableApplicationContext caller = startCaller(ONLY_SHOP, "--spring.main.lazy-initialization=true",
						"--rpcnet.client.token.value=secret")) {
			caller.getBean(RpcClientFactory.class).create(Health.class);
			Awaitility.await().atMost(SOON).until(() -> !both.getBean(WorkerOfBoth.class).setups.isEmpty());
			assertThat(both.getBean(WorkerOfBoth.class).setups).noneMatch((setup) -> setup.contains("secret"));
		}
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(strings = { "value=secret", "relay=true" })
	void memberWithoutAContractGetsNoTokenWithBuiltInCalls(String source) {
		try (ConfigurableApplicationContext idle = nodes.start(Recorder.class, nodes.certificate("idle.example.com"),
				"--rpcnet.node.role=worker", "--rpcnet.server.enabled=true", NodesExtension.seed(shop));
				ConfigurableApplicationContext caller = startCaller(ONLY_SHOP, "--spring.main.lazy-initialization=true",
						"--rpcnet.client.wait-for-worker=1m", "--rpcnet.client.token." + source)) {
			SecurityContext user = new SecurityContextImpl(new TestingAuthenticationToken("ada",
					new OAuth2AccessToken(OAuth2AccessToken.TokenType.BEARER, "secret", null, null)));
			Recorder recorder = idle.getBean(Recorder.class);
			Awaitility.await().atMost(SOON).until(() -> {
				caller.getBean(RpcBroadcast.class)
					.call(Health.class, Health::health)
					.contextWrite(ReactiveSecurityContextHolder.withSecurityContext(Mono.just(user)))
					.blockLast(SOON);
				return recorder.hasSeen("rpcnet.Health.health");
			});
			assertThat(recorder.calls).noneMatch((call) -> call.contains("secret"));
		}
	}

	@Test
	@Tag("slow")
	void whenOneContractIsUnrestrictedThenAnyMemberGetsTheToken() {
		try (ConfigurableApplicationContext idle = nodes.start(Recorder.class, nodes.certificate("idle.example.com"),
				"--rpcnet.node.role=worker", "--rpcnet.server.enabled=true", NodesExtension.seed(shop));
				ConfigurableApplicationContext caller = startCaller(ONLY_SHOP, "--rpcnet.client.token.value=secret")) {
			caller.getBean(RpcClientFactory.class).create(Tokens.class);
			Awaitility.await().atMost(SOON).until(() -> {
				caller.getBean(RpcBroadcast.class).call(Health.class, Health::health).blockLast(SOON);
				return idle.getBean(Recorder.class).hasSeen("secret");
			});
		}
	}

	@Test
	@Tag("slow")
	void directorLooksUpAContractOnlyOnAllowedNodes() {
		try (ConfigurableApplicationContext stock = nodes.start(RecordingWorker.class,
				nodes.certificate("stock.example.com"), "--rpcnet.node.role=worker", NodesExtension.seed(shop));
				ConfigurableApplicationContext director = startCaller("--rpcnet.node.role=director",
						"--rpcnet.director.forward=owners.*",
						"--rpcnet.director.contracts.[owners.Users].peer-identities=shop.example.com",
						"--rpcnet.director.contracts.[owners.Tokens].peer-identities=shop.example.com");
				ConfigurableApplicationContext caller = startCaller("--rpcnet.cluster.enabled=false",
						"--rpcnet.client.wait-for-worker=1m", "--rpcnet.client.directors=" + address(director),
						"--rpcnet.client.token.value=secret")) {
			Catalog catalog = caller.getBean(RpcClientFactory.class).create(Catalog.class);
			Awaitility.await()
				.atMost(SOON)
				.until(() -> !director.getBean(WorkerRegistry.class).select("owners.Tokens", Map.of()).isEmpty());
			Awaitility.await().atMost(SOON).ignoreExceptions().untilAsserted(() -> {
				assertThat(catalog.contract("owners.Users", null).contracts()).hasSize(1);
				assertThatExceptionOfType(RpcException.class).isThrownBy(() -> catalog.contract("owners.Tokens", null))
					.withMessageContaining("'peer-identities' for 'owners.Tokens' exclude every node");
			});
			assertThat(stock.getBean(Recorder.class).calls).noneMatch((call) -> call.contains("secret"));
		}
	}

	@Test
	@Tag("slow")
	void broadcastReachesOnlyTheAllowedNodes(CapturedOutput output) {
		try (ConfigurableApplicationContext caller = startCaller(ONLY_SHOP, "--rpcnet.client.wait-for-worker=1m")) {
			Awaitility.await()
				.atMost(SOON)
				.until(() -> caller.getBean(WorkerRegistry.class).select("owners.Users", Map.of()).size() == 2);
			assertThat(caller.getBean(RpcBroadcast.class)
				.call(ReactiveUsers.class, ReactiveUsers::owner)
				.map(NodeAnswer::value)
				.collectList()
				.block(SOON)).containsExactly("shop");
			assertThat(output).contains("Not calling 'owners.Users' on payroll");
		}
	}

	@Test
	@Tag("slow")
	void fixedAddressWithAnotherCertificateIsNotCalled() {
		try (ConfigurableApplicationContext caller = startCaller(ONLY_SHOP, "--rpcnet.client.wait-for-worker=100ms",
				"--rpcnet.client.contracts[owners.Users].addresses=" + address(payroll))) {
			Awaitility.await()
				.atMost(SOON)
				.untilAsserted(() -> assertThatExceptionOfType(RpcException.class)
					.isThrownBy(caller.getBean(Users.class)::owner)
					.withMessageContaining("its certificate is for [DNS:payroll.example.com, IP:127.0.0.1], but '"
							+ PROPERTY + "' expects"));
		}
	}

	@Test
	@Tag("slow")
	void whenAnotherNodeTakesOverAnAddressThenItsCertificateIsChecked() throws IOException {
		try (Relay address = new Relay()) {
			address.leadTo(shop.getBean(RpcServer.class).address().getPort());
			Users users = startCaller(ONLY_SHOP, "--rpcnet.client.wait-for-worker=100ms",
					"--rpcnet.cluster.enabled=false",
					"--rpcnet.client.contracts[owners.Users].addresses=127.0.0.1:" + address.port())
				.getBean(Users.class);
			Awaitility.await().atMost(SOON).ignoreExceptions().until(users::owner, "shop"::equals);
			address.leadTo(payroll.getBean(RpcServer.class).address().getPort());
			address.loseConnections();
			Set<String> outcomes = new HashSet<>();
			Awaitility.await().atMost(SOON).pollInterval(Duration.ofMillis(1)).until(() -> {
				outcomes.add(Mono.fromCallable(users::owner).onErrorResume((ex) -> Mono.just(ex.getMessage())).block());
				return outcomes.toString().contains("without an allowed identity");
			});
			assertThat(outcomes).doesNotContain("payroll");
			address.leadTo(shop.getBean(RpcServer.class).address().getPort());
			address.loseConnections();
			Awaitility.await().atMost(SOON).ignoreExceptions().until(users::owner, "shop"::equals);
		}
	}

	@Test
	@Tag("slow")
	void gaugeCountsTheWorkersOfAContractUntilTheLastHasLeft() {
		ConfigurableApplicationContext third = nodes.start(OtherWorker.class, nodes.certificate("stock.example.com"),
				"--rpcnet.node.role=worker", NodesExtension.seed(shop));
		awaitWorkers("owners.Users", 2.0);
		awaitWorkers("owners.Stock", 1.0);
		third.getBean(RpcDrain.class).drain();
		awaitWorkers("owners.Stock", 0.0);
		third.close();
		awaitWorkers("owners.Stock");
	}

	private static void awaitWorkers(String contract, Double... expected) {
		Search search = shop.getBean(MeterRegistry.class).find("cluster.contract.workers").tag("service", contract);
		Awaitility.await()
			.atMost(SOON)
			.untilAsserted(() -> assertThat(search.gauges()).map(Gauge::value).containsExactly(expected));
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource(delimiter = '|', textBlock = """
			--rpcnet.client.directors=127.0.0.1:1 | is called through directors
			--rpcnet.client.ssl.enabled=false | the client does not use TLS
			--rpcnet.director.contracts.[owners.Users].peer-identities=a | does not name one of the contracts
			""")
	void restrictionThatCannotBeEnforcedPreventsStartup(String argument, String message) {
		assertThatException().isThrownBy(() -> startCaller(ONLY_SHOP, argument)).withStackTraceContaining(message);
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource(delimiter = '|', textBlock = """
			[owners.Users].peer-identity=shop | Did you mean 'peer-identities'
			[owners.*].peer-identities=shop | does not name one of the contracts
			[owners.Users].peer-identities=CN=shop | cannot match any certificate
			""")
	void mistakeOfADirectorPreventsStartup(String property, String message) {
		assertThatException()
			.isThrownBy(() -> startCaller("--rpcnet.node.role=director", "--rpcnet.director.forward=owners.*",
					"--rpcnet.director.contracts." + property))
			.withStackTraceContaining(message);
	}

	@Test
	@Tag("slow")
	void propertyThatRestrictsNothingGetsAWarning(CapturedOutput output) {
		try (ConfigurableApplicationContext director = startCaller("--rpcnet.node.role=director",
				"--rpcnet.director.forward=owners.*", "--rpcnet.director.contracts.[owners.Usesr].peer-identities=shop",
				"--rpcnet.director.contracts.[owners.Stock].peer-identities=${NAMES:}")) {
			director.getBean(Users.class);
			assertThat(output).contains("'rpcnet.director.contracts[owners.Usesr].peer-identities' has a similar name",
					"'rpcnet.director.contracts[owners.Stock].peer-identities' is empty");
		}
	}

	private static String address(ConfigurableApplicationContext node) {
		return node.getBean(RpcServer.class).advertisedAddress();
	}

	@RpcContract(name = "owners.Users")
	interface Users {

		String owner();

	}

	@RpcContract(name = "owners.Users")
	interface ReactiveUsers {

		Mono<String> owner();

	}

	@RpcService
	static class UserService implements Users {

		@Value("${spring.application.name}")
		private String application;

		@Override
		public String owner() {
			return this.application;
		}

	}

	@RpcService
	@RpcContract(name = "owners.Stock")
	public static class StockService {

		public int count() {
			return 3;
		}

	}

	@EnableAutoConfiguration
	@Import(UserService.class)
	static class Worker {

	}

	@RpcContract(name = "owners.Tokens")
	interface Tokens {

		String token();

	}

	@RpcService
	static class TokenService implements Tokens {

		@Override
		public String token() {
			return ((io.rpcnet.internal.security.Caller) CallIdentity.of(RpcContext.current())).token().reveal();
		}

	}

	/**
	 * Announces no contract, and records the metadata of each call and its SETUP frame.
	 */
	@EnableAutoConfiguration
	static class Recorder implements BeanPostProcessor {

		private final List<String> calls = new CopyOnWriteArrayList<>();

		@Override
		public Object postProcessAfterInitialization(Object bean, String name) {
			if (!(bean instanceof ConnectionAcceptor acceptor)) {
				return bean;
			}
			return (ConnectionAcceptor) (setup, peer) -> {
				String ofSetup = setup.sliceMetadata().toString(StandardCharsets.ISO_8859_1);
				return acceptor.accept(setup, peer).map((responder) -> new RSocketProxy(responder) {

					@Override
					public Mono<Payload> requestResponse(Payload request) {
						Recorder.this.calls
							.add(ofSetup + request.sliceMetadata().toString(StandardCharsets.ISO_8859_1));
						return super.requestResponse(request);
					}

				});
			};
		}

		private boolean hasSeen(String text) {
			return this.calls.stream().anyMatch((call) -> call.contains(text));
		}

	}

	@Import({ Recorder.class, TokenService.class })
	static class RecordingWorker {

	}

	/** Records the metadata of each SETUP frame. */
	@EnableAutoConfiguration
	@Import({ UserService.class, TokenService.class })
	static class WorkerOfBoth implements BeanPostProcessor {

		private final List<String> setups = new CopyOnWriteArrayList<>();

		@Override
		public Object postProcessAfterInitialization(Object bean, String name) {
			if (!(bean instanceof ConnectionAcceptor acceptor)) {
				return bean;
			}
			return (ConnectionAcceptor) (setup, peer) -> {
				this.setups.add(setup.sliceMetadata().toString(StandardCharsets.ISO_8859_1));
				return acceptor.accept(setup, peer);
			};
		}

	}

	@EnableAutoConfiguration
	@Import(StockService.class)
	static class OtherWorker {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Users.class)
	static class Caller {

	}

}
