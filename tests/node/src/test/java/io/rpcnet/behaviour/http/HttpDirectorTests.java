package io.rpcnet.behaviour.http;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Mono;

import io.rpcnet.Relay;
import io.rpcnet.behaviour.HttpCaller;
import io.rpcnet.behaviour.HttpCaller.Response;
import io.rpcnet.behaviour.Ledger;
import io.rpcnet.behaviour.Model;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.balancer.LoadBalancingSelector;
import io.rpcnet.internal.forward.ForwardingClient;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests how a director describes, balances and retries HTTP calls while its workers
 * change.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HttpDirectorTests {

	private static final String STOCK = "behaviour.Stock/v1/";

	private static final String IN_CUPS = "{\"item\":\"tea\",\"unit\":\"cups\"}";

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
	void numbersReachTheWorkerAsTheyWereWritten() {
		try (ScriptedWorker worker = new ScriptedWorker(
				Map.of("rpcnet.Catalog.contract", ScriptedWorker.catalog("echo")))) {
			this.region.join(worker.address(), Stock.CONTRACT);
			awaitWorkers(1);
			assertThat(this.http.post(STOCK + "echo", "{\"b\":1.10,\"a\":1e400}").body()).isEqualTo("[1e400,1.10]");
		}
	}

	@Test
	void invalidCatalogOfOneWorkerIsIgnored() {
		try (ScriptedWorker invalid = new ScriptedWorker(
				Map.of("rpcnet.Catalog.contract", ScriptedWorker.catalog("echo", "a.b")))) {
			this.region.join(invalid.address(), Stock.CONTRACT);
			join(this.newWorker, 2);
			assertThat(this.http.post(STOCK + "reserve", "").status()).isEqualTo(200);
			assertThat(this.http.post(STOCK + "echo", "").status()).isEqualTo(404);
		}
	}

	@Test
	void firstCallWaitsForTheWorkerThatHasItsMethod() {
		Mono<String> slow = ScriptedWorker.catalog("echo").delaySubscription(Duration.ofMillis(300));
		try (ScriptedWorker worker = new ScriptedWorker(Map.of("rpcnet.Catalog.contract", slow))) {
			this.region.join(worker.address(), Stock.CONTRACT);
			join(this.oldWorker, 2);
			assertThat(this.http.post(STOCK + "echo", "").status()).isEqualTo(200);
		}
	}

	@Test
	void workerThatDoesNotSendItsCatalogDoesNotDelayCalls() {
		try (ScriptedWorker worker = new ScriptedWorker(Map.of("rpcnet.Catalog.contract", Mono.never()))) {
			this.region.join(worker.address(), Stock.CONTRACT);
			join(this.newWorker, 2);
			// The request for a catalog has a timeout of 10 s
			assertThat(this.http.post(STOCK + "reserve", "", "Rpcnet-Timeout", "9000").status()).isEqualTo(200);
		}
	}

	@Test
	void waitForTheDescriptionCountsTowardsTheDeadline() {
		Mono<String> slow = ScriptedWorker.catalog("echo").delaySubscription(Duration.ofMillis(300));
		try (ScriptedWorker worker = new ScriptedWorker(Map.of("rpcnet.Catalog.contract", slow))) {
			this.region.join(worker.address(), Stock.CONTRACT);
			awaitWorkers(1);
			this.http.post(STOCK + "echo", "", "Rpcnet-Timeout", "60000");
			assertThat(worker.lastTimeout()).isLessThanOrEqualTo(Duration.ofMillis(59_700));
		}
	}

	@Test
	void rejectionsDoNotWaitForTheRetryOfAFailedCatalog() {
		AtomicInteger requests = new AtomicInteger();
		Mono<String> broken = Mono.defer(() -> (requests.incrementAndGet() == 1) ? Mono.just("[") : Mono.never());
		try (ScriptedWorker worker = new ScriptedWorker(Map.of("rpcnet.Catalog.contract", broken))) {
			this.region.join(worker.address(), Stock.CONTRACT);
			join(this.oldWorker, 2);
			await().until(() -> {
				assertThat(this.http.post(STOCK + "reserve", "", "Rpcnet-Timeout", "9000").status()).isEqualTo(404);
				return requests.get() > 1;
			});
		}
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
