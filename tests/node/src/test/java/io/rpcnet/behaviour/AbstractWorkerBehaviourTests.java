package io.rpcnet.behaviour;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.availability.ReadinessState;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.Bottleneck;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.cluster.ClusterEvent;
import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeDescription;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.server.limit.HiddenQueue;
import io.rpcnet.internal.server.limit.HiddenQueues;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.lifecycle.RpcDrain;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * The guarantee that holds for every kind of worker: each call is executed exactly once
 * and none fails, unless it is in flight on a connection that is lost. A subclass
 * supplies the {@link Topology}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class AbstractWorkerBehaviourTests {

	private static final Duration SLOW_ROUND_TRIP = Duration.ofMillis(400);

	private final Topology topology;

	private final TestCluster cluster;

	public AbstractWorkerBehaviourTests(Topology topology) {
		this.topology = topology;
		this.cluster = new TestCluster(topology, TestNodes.WorkerApplication.class);
		// Tests wait until a new worker gets calls
		this.cluster.properties("rpcnet.client.load-balancing.slow-start=0");
	}

	@BeforeAll
	void startCluster() throws IOException {
		this.cluster.start("--rpcnet.server.handlers.adaptive-limit=true");
	}

	@AfterEach
	void resetCluster() throws IOException {
		this.cluster.reset();
	}

	@AfterAll
	void closeCluster() throws IOException {
		this.cluster.close();
	}

	@Test
	void whenWorkerShutsDownThenAnotherTakesOver() throws IOException {
		assertShutdownLosesNoCall(this.cluster.startWorker());
	}

	@Test
	void whenWorkerIsDrainedThenItStaysListedAndCanResume() throws IOException {
		assertDrainAndResumeLoseNoCall(this.cluster.startWorker());
	}

	@Test
	@Tag("slow")
	void burstOfOneWayCallsRunsOnceDuringARollingRestartWithASmallHeap(@TempDir Path directory) throws Exception {
		assumeTags();
		Path log = directory.resolve("log");
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-Xmx192m", "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp",
				System.getProperty("java.class.path"), OneWayBurst.class.getName(), this.topology.getClass().getName())
			.redirectErrorStream(true)
			.redirectOutput(log.toFile())
			.start();
		try {
			assertThat(process.waitFor()).as(Files.readString(log)).isZero();
			assertThat(log).content().doesNotContain("Dropped a one-way call");
		}
		finally {
			process.destroyForcibly();
		}
	}

	@Test
	void whenWeightChangesThenRouterSeesIt() {
		Worker worker = this.cluster.sharedWorker();
		Traffic traffic = callAndHold(worker);
		worker.node().bean(NodeDescription.class).changeWeight(101);
		Awaitility.await()
			.atMost(SOON)
			.untilAsserted(() -> assertThat(worker.listed()).extracting(Node::weight).containsExactly(101));
		traffic.awaitNewCallsOn(worker);
		traffic.assertExecutedExactlyOnce();
	}

	@Test
	void whenManyThreadsMixAllModelsThenEachCallIsExecutedOnce() {
		assumeThat(this.cluster.isHttp()).as("HTTP has no stream ids").isFalse();
		// Calls that wait for a connection are sent in order
		call(Model.REQUEST_RESPONSE).block(SOON);
		Scheduler threads = Schedulers.newBoundedElastic(8, Integer.MAX_VALUE, "mixed-caller");
		Mono<List<String>> calls = Flux.range(0, 24)
			.flatMap((burst) -> callAllModelsAtOnce().subscribeOn(threads), 8)
			.collectList();
		List<String> ids = calls.doFinally((signal) -> threads.dispose()).block(SOON);
		Awaitility.await().atMost(SOON).until(() -> ids.stream().allMatch(this.cluster.ledger()::isFinished));
		assertThat(ids).map(this.cluster.ledger()::executions)
			.containsOnly(List.of(this.cluster.sharedWorker().name()));
	}

	// A request-response call gets its stream id last, and overtakes the ids of the
	// others
	private Flux<String> callAllModelsAtOnce() {
		Flux<Model> others = Flux.just(Model.ONE_WAY, Model.STREAM, Model.CHANNEL).repeat(3);
		return others.startWith(Model.REQUEST_RESPONSE).repeat(15).flatMap(this::call);
	}

	private Mono<String> call(Model model) {
		String id = this.cluster.ledger().newId(model);
		return model.call(this.cluster.client(Jobs.class), id, Mono.empty()).thenReturn(id);
	}

	@ParameterizedTest
	@EnumSource(names = "ONE_WAY", mode = EnumSource.Mode.EXCLUDE)
	void businessErrorArrivesAsItself(Model model) {
		assumeThat(this.cluster.models()).contains(model);
		String id = this.cluster.ledger().newId(model);
		this.cluster.ledger().holdUntil(id, Mono.error(new JobRejectedException(id)));
		assertThatExceptionOfType(JobRejectedException.class)
			.isThrownBy(() -> model.call(this.cluster.client(Jobs.class), id, Mono.empty()).block(SOON))
			.satisfies((ex) -> assertThat(ex.getId()).isEqualTo(id));
		assertThat(this.cluster.ledger().executions(id)).hasSize(1);
	}

	@ParameterizedTest
	@EnumSource(names = "ONE_WAY", mode = EnumSource.Mode.EXCLUDE)
	void exceededQuotaArrivesAsItself(Model model) {
		assumeThat(this.cluster.models()).contains(model);
		String id = this.cluster.ledger().newId(model);
		this.cluster.ledger().holdUntil(id, Mono.error(RpcException.quotaExceeded("Too many", Duration.ZERO)));
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> model.call(this.cluster.client(Jobs.class), id, Mono.empty()).block(SOON))
			.withMessage("Too many")
			.returns(true, RpcException::isQuotaExceeded);
		assertThat(this.cluster.ledger().executions(id)).hasSize(1);
	}

	@Test
	void itemsOfAllSizesArriveInOrderUntilTheCallerCancels() {
		assumeThat(this.cluster.isHttp()).as("HTTP has no binary items").isFalse();
		String id = this.cluster.ledger().newId(Model.STREAM);
		assertThat(this.cluster.client(Pieces.class).endless(id).take(300, false).collectList().block(SOON))
			.containsExactlyElementsOf(IntStream.range(0, 300).mapToObj(Pieces::piece).toList());
		Awaitility.await().atMost(SOON).until(() -> this.cluster.ledger().isFinished(id));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "0", "7", "00", "07", "70", "000", "707" })
	void emptyItemsArriveAtEveryPosition(String digits) {
		assumeThat(this.cluster.isHttp()).as("HTTP has no binary items").isFalse();
		List<Integer> sizes = digits.chars().mapToObj(Character::getNumericValue).toList();
		Flux<byte[]> items = Flux.fromIterable(sizes).map(byte[]::new);
		Pieces pieces = this.cluster.client(Pieces.class);
		assertThat(List.of(pieces.echo(items), pieces.echoAfterArgument("id", items), pieces.ofSizes(sizes),
				items.concatMap(pieces::same)))
			.map((results) -> results.map((item) -> item.length).collectList().block(SOON))
			.containsExactly(sizes, sizes, sizes, sizes);
	}

	@Test
	void emptyFirstItemArrivesWhileTheStreamIsOpen() {
		assumeThat(this.cluster.isHttp()).as("HTTP has no binary items").isFalse();
		Flux<byte[]> open = Flux.just(new byte[0]).concatWith(Flux.never());
		assertThat(this.cluster.client(Pieces.class).echo(open).blockFirst(SOON)).isEmpty();
	}

	@Test
	void copyWithSwappedParametersIsRejected() {
		assumeThat(this.cluster.isHttp()).as("HTTP passes arguments by name").isFalse();
		Pieces.Swapped swapped = this.cluster.client(RpcClientFactory.class).create(Pieces.Swapped.class);
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> swapped.range(2, 1).blockLast(SOON))
			.withMessageContaining("in the order (start, count)");
	}

	@Test
	void whenOneContractHangsThenAnotherResponds() {
		String id = this.cluster.ledger().newId(Model.REQUEST_RESPONSE);
		Sinks.Empty<Void> release = Sinks.empty();
		this.cluster.ledger().holdUntil(id, release.asMono());
		int threads = Schedulers.DEFAULT_BOUNDED_ELASTIC_SIZE;
		CompletableFuture<Long> hanging = createReports(Flux.just(id).repeat(3L * threads - 1)).count().toFuture();
		Awaitility.await().atMost(SOON).until(() -> this.cluster.ledger().executions(id).size() == threads);
		assertThat(this.cluster.client(Reports.Neighbour.class).name()).isEqualTo(this.cluster.sharedWorker().name());
		release.tryEmitEmpty();
		assertThat(hanging).succeedsWithin(SOON).isEqualTo(3L * threads);
	}

	@Test
	@Tag("slow")
	void whenWorkerCannotMeetTheDeadlineThenAnotherExecutesTheCall() throws IOException {
		assumeTags();
		Worker busy = this.cluster.startWorker("--rpcnet.server.handlers.max-threads=1");
		String slow = this.cluster.ledger().newId(Model.REQUEST_RESPONSE);
		this.cluster.ledger().holdUntil(slow, Mono.delay(Duration.ofMillis(100)).then());
		// Two minutes of work, which fits into the timeout of five minutes
		Disposable backlog = createReports(Flux.just(slow).repeat(1200))
			.contextWrite(RpcContext.ofTags(busy.tags())::putInto)
			.subscribe();
		Awaitility.await().atMost(SOON).until(() -> this.cluster.ledger().executions(slow).size() > 50);
		// The backlog has lasted for half of this time
		RpcContext impatient = RpcContext.builder().deadlineAfter(Duration.ofSeconds(10)).build();
		RpcContext onlyBusy = impatient.mutate().tag(Worker.TAG, busy.name()).build();
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> createReports(Flux.just("rejected")).contextWrite(onlyBusy::putInto).blockLast(SOON))
			.withMessageContaining("The server is overloaded");
		assertThat(
				createReports(Flux.just("moved").repeat(9)).contextWrite(impatient::putInto).collectList().block(SOON))
			.containsOnly(this.cluster.sharedWorker().name());
		assertThat(this.cluster.ledger().executions("rejected")).isEmpty();
		backlog.dispose();
	}

	@Test
	@Tag("slow")
	void whenCallsPileUpThenExcessIsRejectedAndNoneStaysCounted() {
		HiddenQueue queue = this.cluster.sharedWorker()
			.node()
			.bean(RouteTable.class)
			.find("behaviour.Jobs.request", 0)
			.hiddenQueue();
		String id = this.cluster.ledger().newId(Model.REQUEST_RESPONSE);
		this.cluster.ledger().holdUntil(id, new Bottleneck().pass());
		Jobs jobs = this.cluster.client(Jobs.class);
		Flux<String> outcomes = Bottleneck.overload(Mono.defer(() -> jobs.request(id)));
		assertThat(outcomes.filter((outcome) -> outcome.startsWith("RESOURCE_EXHAUSTED")).blockFirst(SOON))
			.contains(HiddenQueues.PROPERTY);
		Awaitility.await().atMost(SOON).until(() -> queue.inFlight() == 0);
	}

	private Flux<String> createReports(Flux<String> ids) {
		return ids.flatMap(this.cluster.client(Reports.class)::create, Integer.MAX_VALUE);
	}

	@Test
	@Tag("slow")
	void workerWithoutThePeerIdentityOfAContractGetsNoneOfItsCalls() throws IOException {
		Worker other = this.cluster.startWorkerOfOtherTeam();
		Awaitility.await()
			.atMost(SOON)
			.pollInterval(Duration.ofMillis(1))
			.until(this.cluster.client(Reports.Neighbour.class)::name, other.name()::equals);
		assertOnlySharedWorkerGetsCalls();
	}

	@Test
	void workerThatIsNotReadyGetsOnlyCallsThatNoOtherCanServe() throws IOException {
		Worker cold = this.cluster.startWorker("--rpcnet.lifecycle.readiness-mode=last-resort");
		Reports.Neighbour client = this.cluster.client(Reports.Neighbour.class);
		cold.publish(ReadinessState.REFUSING_TRAFFIC);
		assertOnlySharedWorkerGetsCalls();
		if (!this.cluster.isHttp()) {
			callAndHold(cold).assertExecutedExactlyOnce();
		}
		cold.publish(ReadinessState.ACCEPTING_TRAFFIC);
		Awaitility.await().atMost(SOON).pollInterval(Duration.ofMillis(1)).until(client::name, cold.name()::equals);
	}

	@Test
	void workerThatIsNotReadyGetsNoCallsByDefault() throws IOException {
		Worker cold = this.cluster.startWorker();
		Reports.Neighbour client = this.cluster.client(Reports.Neighbour.class);
		cold.publish(ReadinessState.REFUSING_TRAFFIC);
		assertOnlySharedWorkerGetsCalls();
		cold.publish(ReadinessState.ACCEPTING_TRAFFIC);
		Awaitility.await().atMost(SOON).pollInterval(Duration.ofMillis(1)).until(client::name, cold.name()::equals);
	}

	private void assertOnlySharedWorkerGetsCalls() {
		List<String> ids = Flux.fromArray(this.cluster.models())
			.repeat(20)
			.concatMap(this::call)
			.collectList()
			.block(SOON);
		Awaitility.await().atMost(SOON).until(() -> ids.stream().allMatch(this.cluster.ledger()::isFinished));
		assertThat(ids).flatMap(this.cluster.ledger()::executions).containsOnly(this.cluster.sharedWorker().name());
	}

	@Test
	void whenCertificatesAreRotatedThenNoCallFails() {
		Worker worker = this.cluster.sharedWorker();
		Traffic traffic = callAndHold(worker);
		worker.node().rotate(TestNodes.CA, TestNodes.BOTH_CAS);
		this.cluster.router().rotate(TestNodes.CA, TestNodes.BOTH_CAS);
		traffic.awaitNewCallsOn(worker);
		traffic.assertExecutedExactlyOnce();
	}

	@Test
	@Tag("slow")
	void whenRouterStopsTrustingOldCaThenConnectionIsReplaced() throws IOException {
		Worker worker = this.cluster.startWorker(TestNodes.OLD_CA);
		assertReplacementLosesNoCall(worker, () -> {
			worker.node().rotate(TestNodes.CA, TestNodes.BOTH_CAS);
			this.cluster.router().rotate(TestNodes.CA, List.of(TestNodes.CA));
		});
	}

	@Test
	@Tag("slow")
	void whenWorkerStopsTrustingOldCaThenConnectionIsReplaced() throws IOException {
		this.cluster.router().rotate(TestNodes.OLD_CA, TestNodes.BOTH_CAS);
		Worker worker = this.cluster.startWorker();
		assertReplacementLosesNoCall(worker, () -> {
			this.cluster.router().rotate(TestNodes.CA, TestNodes.BOTH_CAS);
			worker.node().rotate(TestNodes.CA, List.of(TestNodes.CA));
		});
	}

	@Test
	@Tag("slow")
	void whenOnlyOneSideNoticesLostConnectionThenSameWorkerReturns() throws IOException {
		Worker worker = this.cluster.startWorker();
		String id = worker.listed().get(0).id();
		Traffic duringLoss = callAndHold(worker);
		worker.link().loseConnections();
		duringLoss.awaitFailureOfHeldCalls();
		Traffic afterLoss = this.cluster.callOnly(worker);
		afterLoss.awaitNewCallsOn(worker);
		assertThat(worker.listed()).extracting(Node::id).containsExactly(id);
		afterLoss.assertExecutedExactlyOnce();
		duringLoss.assertExecutedAtMostOnce();
	}

	@Test
	@Tag("slow")
	void whenLinkIsSlowThenShutdownFinishesCallsInFlight() throws IOException {
		assertShutdownLosesNoCall(startWorkerOnSlowLink());
	}

	// One model for each worker and no held calls, because a long call delays the
	// shutdown.
	// The successor starts late, so that the load balancer cannot avoid the slow links.
	@Test
	@Tag("slow")
	void whenLinkIsSlowThenShutdownWaitsForCallsInTransit() throws IOException {
		assumeTags();
		Map<Model, Worker> workers = new EnumMap<>(Model.class);
		for (Model model : Model.values()) {
			workers.put(model, startWorkerOnSlowLink(tagsFor(model)));
		}
		Map<Model, Traffic> traffic = new EnumMap<>(Model.class);
		workers.keySet().forEach((model) -> traffic.put(model, this.cluster.call(Map.of(tagFor(model), "yes"), model)));
		workers.forEach((model, worker) -> traffic.get(model).awaitNewCallsOn(worker));
		assertThat(workers.values().stream().map(Worker::shutDown).toList())
			.allSatisfy((shutdown) -> assertThat(shutdown).succeedsWithin(SOON));
		Worker successor = this.cluster.startWorker(tagsFor(Model.values()));
		traffic.values().forEach((calls) -> calls.awaitNewCallsOn(successor));
		traffic.values().forEach(Traffic::assertExecutedExactlyOnce);
	}

	private static String[] tagsFor(Model... models) {
		return Stream.of(models).map((model) -> "--rpcnet.node.tags." + tagFor(model) + "=yes").toArray(String[]::new);
	}

	private static String tagFor(Model model) {
		return "model" + model.ordinal();
	}

	@Test
	@Tag("slow")
	void whenLinkIsSlowThenWorkerDrainsAndResumes() throws IOException {
		assertDrainAndResumeLoseNoCall(startWorkerOnSlowLink());
	}

	@Test
	@Tag("slow")
	void whenLinkIsSlowThenConnectionIsReplacedAtMaxAge() throws IOException {
		assertReplacementLosesNoCall(startWorkerOnSlowLink("--rpcnet.server.max-connection-age=2s"), () -> {
		});
	}

	@Test
	@Tag("slow")
	@SuppressWarnings("try")
	void whenLinkIsNarrowThenALongTransferKeepsItsConnection() throws IOException {
		assumeThat(this.cluster.isHttp()).as("HTTP has no binary items").isFalse();
		Worker worker = this.cluster.startWorker();
		try (RpcContext.Scope scope = RpcContext.ofTags(worker.tags()).makeCurrent()) {
			Pieces pieces = this.cluster.client(Pieces.class);
			pieces.same(new byte[1]).block(SOON);
			Set<Object> connections = worker.link().connections();
			worker.link().setBandwidth(40_000);
			assertThat(pieces.ofSizes(List.of(1, 120_000, 120_000, 120_000)).count().block(SOON)).isEqualTo(4);
			assertThat(worker.link().connections()).containsAnyElementsOf(connections);
		}
	}

	private void assertShutdownLosesNoCall(Worker worker) {
		Traffic traffic = this.cluster.callAnyWorker();
		traffic.holdCallsOn(worker);
		CompletableFuture<Void> shutdown = worker.shutDown();
		worker.awaitNotCallable();
		traffic.awaitNewCallsOn(this.cluster.sharedWorker());
		traffic.release();
		assertThat(shutdown).succeedsWithin(SOON);
		traffic.awaitNewCallsOn(this.cluster.sharedWorker());
		traffic.assertExecutedExactlyOnce();
	}

	private void assertDrainAndResumeLoseNoCall(Worker worker) {
		Traffic traffic = this.cluster.callAnyWorker();
		traffic.holdCallsOn(worker);
		CompletableFuture<ClusterEvent> removal = worker.nextRemoval();
		worker.node().bean(RpcDrain.class).drain();
		worker.awaitNotCallable();
		traffic.release();
		worker.awaitDrained();
		traffic.awaitNewCallsOn(this.cluster.sharedWorker());
		assertThat(worker.listed()).extracting(Node::state).containsExactly(NodeState.DRAINING);
		worker.node().bean(RpcDrain.class).resume();
		worker.awaitListedAs(NodeState.UP);
		Traffic afterResume = this.cluster.callOnly(worker);
		afterResume.awaitNewCallsOn(worker);
		assertThat(removal).as("removal from the router's view").isNotDone();
		afterResume.assertExecutedExactlyOnce();
		traffic.assertExecutedExactlyOnce();
	}

	/** The new connection opens while the old one still has calls in flight. */
	private void assertReplacementLosesNoCall(Worker worker, Runnable cause) {
		Traffic traffic = callAndHold(worker);
		Set<Object> old = worker.link().connections();
		cause.run();
		worker.awaitConnectionOtherThan(old);
		traffic.awaitNewCallsOn(worker);
		traffic.release();
		worker.awaitClosed(old);
		traffic.awaitNewCallsOn(worker);
		traffic.assertExecutedExactlyOnce();
	}

	private void assumeTags() {
		assumeThat(this.cluster.isHttp()).as("HTTP has no tags").isFalse();
	}

	private Traffic callAndHold(Worker worker) {
		Traffic traffic = this.cluster.callOnly(worker);
		traffic.holdCallsOn(worker);
		return traffic;
	}

	private Worker startWorkerOnSlowLink(String... arguments) throws IOException {
		Worker worker = this.cluster.startWorker(arguments);
		this.cluster.setRoundTrip(SLOW_ROUND_TRIP);
		return worker;
	}

}
