package io.rpcnet.director;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.PostExchange;
import reactor.core.publisher.Flux;

import io.rpcnet.NodesExtension;
import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.NodeAnswer;
import io.rpcnet.client.RpcBroadcast;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.security.TestIssuer;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests calls whose caller has another interface than the service.
 */
@ExtendWith(OutputCaptureExtension.class)
class CallerSignatureCallTests {

	private static final String DIRECTOR = "--rpcnet.node.role=director";

	private static final String FORWARD = "--rpcnet.director.forward=Accounts";

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership();

	@RegisterExtension
	private static final NodesExtension outside = NodesExtension.withFixedMembership();

	private static final List<String> executed = new CopyOnWriteArrayList<>();

	@AutoClose
	private static final TestIssuer issuer = new TestIssuer();

	private static String director;

	private static String bankAddress;

	private static Map<Path, ConfigurableApplicationContext> callers;

	@RegisterExtension
	private final NodesExtension secure = NodesExtension.withTls()
		.properties("rpcnet.cluster.enabled=false", "rpcnet.client.timeout=30s");

	@BeforeAll
	static void start() {
		ConfigurableApplicationContext bank = nodes.start(BankService.class,
				"--rpcnet.warnings.ignore=missing-access-rule");
		bankAddress = address(bank);
		nodes.join("bank", bank, Map.of(), "Accounts");
		nodes.join("forum", nodes.start(ForumService.class), Map.of(), "Accounts");
		nodes.join("payments", nodes.start(PaymentService.class, issuer.settings()[0], issuer.settings()[1],
				"--rpcnet.security.default-rule=permit"), Map.of(), "Payments");
		director = address(nodes.start(Plain.class, DIRECTOR, FORWARD + ",Payments"));
		String region = address(outside.start(Plain.class, DIRECTOR, FORWARD + ",Payments",
				"--rpcnet.director.overflow=Accounts,Payments", "--rpcnet.director.regions[0].name=west",
				"--rpcnet.director.regions[0].directors=" + director));
		callers = Map.of(Path.DIRECT, nodes.start(Plain.class), Path.DIRECTOR, callerOf(director), Path.REGION,
				callerOf(region));
	}

	@BeforeEach
	void forgetCalls() {
		executed.clear();
	}

	@ParameterizedTest
	@EnumSource
	void callsSkipTheNodeWithANamesake(Path path) {
		Forum.Accounts accounts = path.client(Forum.Accounts.class);
		for (int i = 0; i < 20; i++) {
			assertThat(accounts.delete(i)).isEqualTo("forum");
			assertThat(accounts.list().blockLast(SOON)).isEqualTo("forum");
			assertThat(accounts.deleteAll(Flux.just(1, 2)).blockLast(SOON)).isEqualTo("forum");
		}
		assertThat(executed).containsOnly("forum");
	}

	@Test
	void directorServesTheCallersOfBothNamesakes() {
		Bank.Accounts bank = callerOf(director).getBean(RpcClientFactory.class).create(Bank.Accounts.class);
		Forum.Accounts forum = Path.DIRECTOR.client(Forum.Accounts.class);
		for (int i = 0; i < 20; i++) {
			assertThat(List.of(bank.delete(i), forum.delete(i))).containsExactly("bank", "forum");
		}
	}

	@Test
	void whenOnlyNamesakesExistThenTheCallFailsWithTheFix() {
		Accounts other = callerOf(director).getBean(RpcClientFactory.class).create(Accounts.class);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> other.delete(1))
			.withMessageContaining("@RpcContract(name = \"Accounts\")")
			.returns(RpcStatus.UNIMPLEMENTED, RpcException::status);
		assertThat(executed).isEmpty();
	}

	@Test
	void namedHttpInterfaceCallsAControllerWithAnotherInterface() {
		AccountClient client = outside
			.start(Teller.class, "--rpcnet.client.contracts.Accounts.addresses=" + bankAddress)
			.getBean(AccountClient.class);
		assertThat(client.delete(1)).isEqualTo("bank");
	}

	@Test
	void broadcastReportsTheNamesake() {
		RpcBroadcast broadcast = callers.get(Path.DIRECT).getBean(RpcBroadcast.class);
		List<NodeAnswer<String>> answers = broadcast.call(Forum.Accounts.class, Forum.Accounts::list)
			.collectList()
			.block(SOON);
		assertThat(answers).map((answer) -> (answer.failure() != null) ? answer.failure().status() : answer.value())
			.containsExactlyInAnyOrder(RpcStatus.UNIMPLEMENTED, "forum");
	}

	@ParameterizedTest
	@EnumSource
	void swappedParametersAreRejectedInEachModel(Path path) {
		Swapped swapped = path.client(Swapped.class);
		List<Runnable> calls = List.of(() -> swapped.pay("Bob", "Ada"),
				() -> swapped.stream("Bob", "Ada").blockLast(SOON),
				() -> swapped.channel("Bob", "Ada", Flux.just(1)).blockLast(SOON));
		assertThat(calls).allSatisfy((call) -> assertThatExceptionOfType(RpcException.class).isThrownBy(call::run)
			.withMessageContaining("in the order (from, to)")
			.returns(RpcStatus.INVALID_ARGUMENT, RpcException::status));
		assertThat(executed).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void removedAndInsertedParametersAreRejected(Path path) {
		Shifted shifted = path.client(Shifted.class);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> shifted.pay("acme", "Ada", "Bob"))
			.withMessageContaining("'from' has moved")
			.returns(RpcStatus.INVALID_ARGUMENT, RpcException::status);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> shifted.stream("Bob").blockLast(SOON))
			.withMessageContaining("'to' has moved")
			.returns(RpcStatus.INVALID_ARGUMENT, RpcException::status);
		assertThat(executed).isEmpty();
	}

	@Test
	void rejectedOneWayCallIsLogged(CapturedOutput output) {
		Path.DIRECTOR.client(Swapped.class).oneWay("Bob", "Ada");
		await().atMost(SOON).untilAsserted(() -> assertThat(output).contains("other parameters for 'Payments.oneWay'"));
		assertThat(executed).isEmpty();
	}

	@Test
	void callerWithoutPermissionDoesNotLearnTheParameters() {
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> Path.DIRECT.client(Swapped.class).refund("Bob", "Ada"))
			.returns(RpcStatus.UNAUTHENTICATED, RpcException::status);
	}

	@Test
	void swappedParametersAreRejectedAfterATokenIsVerified() {
		String server = address(
				this.secure.start(PaymentService.class, this.secure.certificate("payments"), issuer.settings()));
		Swapped swapped = this.secure
			.start(Payer.class, this.secure.certificate("shop"),
					"--rpcnet.client.contracts.Payments.token.value=" + issuer.token("refund"),
					"--rpcnet.client.contracts.Payments.addresses=" + server)
			.getBean(RpcClientFactory.class)
			.create(Swapped.class);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> swapped.refund("Bob", "Ada"))
			.withMessageContaining("in the order (from, to)");
		assertThat(executed).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void renamedAndAppendedParametersWork(Path path) {
		assertThat(path.client(Renamed.class).pay("Ada", "Bob", "tea")).isEqualTo("Ada pays Bob");
	}

	private static ConfigurableApplicationContext callerOf(String director) {
		return outside.start(Plain.class, "--rpcnet.client.directors=" + director);
	}

	private static String address(ConfigurableApplicationContext server) {
		return server.getBean(RpcServer.class).advertisedAddress();
	}

	private static String execute(String result) {
		executed.add(result);
		return result;
	}

	enum Path {

		DIRECT, DIRECTOR, REGION;

		<T> T client(Class<T> contract) {
			return callers.get(this).getBean(RpcClientFactory.class).create(contract);
		}

	}

	@EnableAutoConfiguration
	static class Plain {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Swapped.class)
	static class Payer {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = AccountClient.class)
	static class Teller {

	}

	interface Accounts {

		String delete(int id);

	}

	@RpcContract(name = "Accounts")
	interface AccountClient {

		@PostExchange("/delete")
		String delete(@RequestParam int id);

	}

	interface Listing extends Accounts {

		Flux<String> list();

		Flux<String> deleteAll(Flux<Integer> ids);

	}

	static class Bank {

		interface Accounts extends Listing {

		}

	}

	static class Forum {

		interface Accounts extends Listing {

		}

	}

	@RpcService
	@Controller
	@EnableAutoConfiguration
	static class BankService implements Bank.Accounts {

		@Override
		public String delete(int id) {
			return execute("bank");
		}

		@Override
		public Flux<String> list() {
			return Flux.just(execute("bank"));
		}

		@Override
		public Flux<String> deleteAll(Flux<Integer> ids) {
			return ids.map(this::delete);
		}

	}

	@RpcService
	@EnableAutoConfiguration
	static class ForumService implements Forum.Accounts {

		@Override
		public String delete(int id) {
			return execute("forum");
		}

		@Override
		public Flux<String> list() {
			return Flux.just(execute("forum"));
		}

		@Override
		public Flux<String> deleteAll(Flux<Integer> ids) {
			return ids.map(this::delete);
		}

	}

	interface Payments {

		String pay(String from, String to);

		String refund(String from, String to);

		@RpcMethod(oneway = true)
		void oneWay(String from, String to);

		Flux<String> stream(String from, String to);

		Flux<String> channel(String from, String to, Flux<Integer> amounts);

	}

	@RpcContract(name = "Payments")
	interface Swapped {

		String pay(String to, String from);

		String refund(String to, String from);

		@RpcMethod(oneway = true)
		void oneWay(String to, String from);

		Flux<String> stream(String to, String from);

		Flux<String> channel(String to, String from, Flux<Integer> amounts);

	}

	@RpcContract(name = "Payments")
	interface Shifted {

		String pay(String tenant, String from, String to);

		Flux<String> stream(String to);

	}

	@RpcContract(name = "Payments")
	interface Renamed {

		String pay(String payer, String to, String note);

	}

	@RpcService
	@EnableAutoConfiguration
	static class PaymentService implements Payments {

		@Override
		public String pay(String from, String to) {
			return execute(from + " pays " + to);
		}

		@Override
		@RequiresPermission("refund")
		public String refund(String from, String to) {
			return pay(to, from);
		}

		@Override
		public void oneWay(String from, String to) {
			pay(from, to);
		}

		@Override
		public Flux<String> stream(String from, String to) {
			return Flux.just(pay(from, to));
		}

		@Override
		public Flux<String> channel(String from, String to, Flux<Integer> amounts) {
			return stream(from, to);
		}

	}

}
