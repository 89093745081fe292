package io.rpcnet.behaviour;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.Relay;
import io.rpcnet.behaviour.HttpCaller.Response;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.ReservedPorts;
import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.cluster.OtherRegions;
import io.rpcnet.internal.forward.ForwardingClient;
import io.rpcnet.security.TestIssuer;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests how a director describes, balances and retries HTTP calls while its workers
 * change.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
class HttpDirectorTests {

	private static final String STOCK = "behaviour.Stock/v1/";

	private static final String IN_CUPS = "{\"item\":\"tea\",\"unit\":\"cups\"}";

	private static final String SHORT_WAIT = "--rpcnet.client.wait-for-worker=100ms";

	private final Ledger ledger = new Ledger();

	private final FixedRegion region = new FixedRegion(this.ledger);

	private ConfigurableApplicationContext director;

	private ConfigurableApplicationContext oldWorker;

	private ConfigurableApplicationContext newWorker;

	private HttpCaller http;

	@BeforeAll
	void startNodes() {
		this.oldWorker = this.region.start(Stock.OldApplication.class, "old", "--rpcnet.server.max-payload-size=1MB");
		this.newWorker = this.region.start(Stock.NewApplication.class, "new");
		this.director = this.region.startDirector(WebStack.MVC, "--rpcnet.client.wait-for-worker=1m");
		this.http = new HttpCaller(this.director);
	}

	@AfterEach
	void removeWorkers() {
		this.region.leaveAll();
		awaitWorkers(0);
	}

	@AfterAll
	void closeNodes() {
		this.region.close();
	}

	@Test
	void firstCallAfterANewWorkerHasJoinedMayUseItsAddedParameter() {
		join(this.oldWorker, 1);
		assertThat(this.http.post(STOCK + "count", IN_CUPS).detail()).contains("The argument 'unit' is unknown");
		join(this.newWorker, 2);
		assertThat(this.http.post(STOCK + "count", IN_CUPS).status()).isEqualTo(200);
	}

	@Test
	void oldAndNewWorkersShareTheCallsOfAMethodThatBothHave() {
		join(this.oldWorker, 1);
		join(this.newWorker, 2);
		Set<String> responses = new HashSet<>();
		await().pollInterval(Duration.ofMillis(1))
			.until(() -> responses.add(this.http.post(STOCK + "count", IN_CUPS).body()) && responses.size() == 2);
		assertThat(responses).containsOnly("\"old\"", "\"new in cups\"");
	}

	@Test
	void addedMethodIsOfferedAndReachesOnlyNewWorkers() {
		join(this.oldWorker, 1);
		assertThat(this.http.post(STOCK + "reserve", "").status()).isEqualTo(404);
		join(this.newWorker, 2);
		assertThat(Stream.generate(() -> this.http.post(STOCK + "reserve", "").body()).limit(20))
			.containsOnly("\"new\"");
	}

	@Test
	void whenNewWorkerIsRolledBackThenItsAdditionsAreRejected() {
		Node added = join(this.newWorker, 1);
		assertThat(this.http.post(STOCK + "reserve", "").status()).isEqualTo(200);
		join(this.oldWorker, 2);
		this.region.leave(added);
		awaitWorkers(1);
		assertThat(this.http.post(STOCK + "reserve", "").status()).isEqualTo(404);
		assertThat(this.http.post(STOCK + "count", IN_CUPS).status()).isEqualTo(400);
	}

	@Test
	void whileTheOnlyWorkerRestartsCallsWaitForIt() {
		join(this.oldWorker, 1);
		assertThat(this.http.post(STOCK + "count", "").status()).isEqualTo(200);
		removeWorkers();
		CompletableFuture<Response> waiting = this.http.send(STOCK + "count", "").toFuture();
		assertThat(this.http.post(STOCK + "count", "", "Rpcnet-Timeout", "100").status()).isIn(503, 504);
		join(this.oldWorker, 1);
		assertThat(waiting).succeedsWithin(SOON).extracting(Response::body).isEqualTo("\"old\"");
	}

	@Test
	void contractThatWasNeverCalledIsNotUnknownWhileItsWorkerRestarts() {
		// A director that is alone treats all contracts as unavailable
		join(this.oldWorker, 1);
		join(this.newWorker, 2);
		this.region.leave(this.region.join(this.oldWorker, "behaviour.Shop"));
		assertThat(this.http.post("behaviour.Shop/v1/find", "", "Rpcnet-Timeout", "100").status()).isEqualTo(504);
	}

	@Test
	void whenConnectionIsLostThenIdempotentCallIsRetried() throws IOException {
		String id = this.ledger.newId(Model.REQUEST_RESPONSE);
		assertThat(callAndLoseConnection("read", id).body()).isEqualTo("\"old\"");
		assertThat(this.ledger.executions(id)).hasSize(2);
	}

	@Test
	void whenConnectionIsLostThenOtherCallIs502() throws IOException {
		String id = this.ledger.newId(Model.REQUEST_RESPONSE);
		Response response = callAndLoseConnection("write", id);
		assertThat(response.status()).isEqualTo(502);
		assertThat(response.json().path("retryable").asBoolean()).isFalse();
		assertThat(this.ledger.executions(id)).hasSize(1);
	}

	private Response callAndLoseConnection(String method, String id) throws IOException {
		this.ledger.holdUntil(id,
				Mono.defer(() -> (this.ledger.executions(id).size() == 1) ? Mono.never() : Mono.empty()));
		CompletableFuture<Response> response;
		try (Relay link = new Relay()) {
			link.leadTo(this.oldWorker.getBean(RpcServer.class).address().getPort());
			this.region.join("127.0.0.1:" + link.port(), Stock.CONTRACT);
			response = this.http.send(STOCK + method, "{\"id\":\"%s\"}".formatted(id)).toFuture();
			this.ledger.awaitStart(id);
			join(this.oldWorker, 2);
		}
		return Mono.fromFuture(response).block(SOON);
	}

	@Test
	void payloadThatIsTooLargeForTheWorkerIs413() {
		join(this.oldWorker, 1);
		Response response = this.http.post(STOCK + "count", "{\"item\":\"%s\"}".formatted("x".repeat(1_100_000)));
		assertThat(response.status()).isEqualTo(413);
		assertThat(response.header("Retry-After")).isNull();
	}

	@Test
	@Tag("whole")
	void withoutAnyWorkerCallsAre503() {
		try (FixedRegion empty = new FixedRegion(this.ledger)) {
			Response response = new HttpCaller(empty.startDirector(WebStack.MVC, SHORT_WAIT)).post(STOCK + "count", "");
			assertThat(response.status()).isEqualTo(503);
			assertThat(response.header("Retry-After")).isEqualTo("1");
		}
	}

	@Test
	@Tag("whole")
	void whenCatalogIsDeniedThenCallsAre503AndTheLogNamesThePermission(CapturedOutput output) {
		try (FixedRegion strict = new FixedRegion(this.ledger); TestIssuer issuer = new TestIssuer()) {
			strict.join(strict.start(Stock.OldApplication.class, "strict", issuer.settings()[0], issuer.settings()[1],
					"--rpcnet.security.default-rule=permit",
					"--rpcnet.security.contracts.[rpcnet.Catalog].permissions=catalog:read"), Stock.CONTRACT);
			HttpCaller caller = new HttpCaller(strict.startDirector(WebStack.MVC));
			// The director does not borrow the token of a caller
			Response response = caller.post(STOCK + "count", "", "Authorization",
					"Bearer " + issuer.token("catalog:read"));
			assertThat(response.status()).isEqualTo(503);
			assertThat(output).containsPattern("Cannot read the description of 'behaviour.Stock'.*rpcnet.Catalog");
		}
	}

	@Test
	@Tag("whole")
	void whenRegionHasNoWorkerThenCallsFailOverUntilOneJoins() {
		join(this.oldWorker, 1);
		try (FixedRegion east = new FixedRegion(this.ledger)) {
			ConfigurableApplicationContext local = east.startDirector(WebStack.WEBFLUX,
					"--rpcnet.director.overflow=behaviour.*", "--rpcnet.director.regions[0].name=west",
					"--rpcnet.director.regions[0].directors="
							+ this.director.getBean(RpcServer.class).advertisedAddress());
			await().until(local.getBean(OtherRegions.class)::areConnected);
			HttpCaller caller = new HttpCaller(local);
			assertThat(caller.post(STOCK + "count", "").body()).isEqualTo("\"old\"");
			Node own = east.join(this.newWorker, Stock.CONTRACT);
			await().until(() -> caller.post(STOCK + "count", IN_CUPS).body(), "\"new in cups\""::equals);
			east.leave(own);
			await().until(() -> caller.post(STOCK + "count", "").body(), "\"old\""::equals);
		}
	}

	@Test
	@Tag("whole")
	void whileNoRegionIsConnectedContractsThatMayFailOverAre503() {
		try (FixedRegion east = new FixedRegion(this.ledger)) {
			east.join(this.oldWorker, Stock.CONTRACT);
			east.join(this.newWorker, Stock.CONTRACT);
			ConfigurableApplicationContext local = east.startDirector(WebStack.MVC,
					"--rpcnet.director.overflow=behaviour.*", "--rpcnet.director.regions[0].name=west",
					"--rpcnet.director.regions[0].directors=127.0.0.1:" + ReservedPorts.reserve());
			assertThat(new HttpCaller(local).post("behaviour.Shop/v1/find", "").status()).isEqualTo(503);
		}
	}

	@Test
	@Tag("whole")
	void workerWithoutThePeerIdentityOfAContractDoesNotDescribeIt() {
		try (TestNodes nodes = new TestNodes()) {
			List<String> arguments = new ArrayList<>(WebStack.MVC.arguments());
			arguments.add("--rpcnet.director.contracts.[behaviour.Stock].peer-identities=old.example.com");
			TestNode strict = new DirectorTopology().startDirector(nodes, arguments);
			nodes.start(Stock.OldApplication.class, "old", NodesExtension.seed(strict.context()));
			nodes.start(Stock.NewApplication.class, "new", NodesExtension.seed(strict.context()));
			HttpCaller caller = new HttpCaller(strict.context());
			await().until(() -> caller.post("behaviour.Neighbour/v1/name", "").body(), "\"new\""::equals);
			await().until(() -> caller.post(STOCK + "count", "").body(), "\"old\""::equals);
			assertThat(caller.post(STOCK + "count", IN_CUPS).status()).isEqualTo(400);
			assertThat(caller.post(STOCK + "reserve", "").detail()).contains("has no method 'reserve'");
		}
	}

	/** Add a worker, and wait until the director is connected to this many. */
	private Node join(ConfigurableApplicationContext worker, int connected) {
		Node node = this.region.join(worker, Stock.CONTRACT);
		awaitWorkers(connected);
		return node;
	}

	private void awaitWorkers(int expected) {
		await().pollInterval(Duration.ofMillis(10)).until(() -> {
			LoadBalancingSelector workers = this.director.getBean(ForwardingClient.class).workers(Stock.CONTRACT);
			return expected == ((workers != null) ? workers.connected().size() : 0);
		});
	}

}
