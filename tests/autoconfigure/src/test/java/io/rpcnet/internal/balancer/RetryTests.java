package io.rpcnet.internal.balancer;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import io.rsocket.RSocket;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.Relay;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.FixedMembership;
import io.rpcnet.cluster.Node;
import io.rpcnet.internal.call.CallMonitor;
import io.rpcnet.internal.call.MethodMonitor;
import io.rpcnet.internal.call.MonitoredCall;
import io.rpcnet.internal.call.RetryReason;
import io.rpcnet.internal.client.settings.ClientSettings;
import io.rpcnet.internal.client.settings.RetryPolicy;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.connection.RpcConnectionFactory;
import io.rpcnet.internal.connection.TestConnections;
import io.rpcnet.internal.contract.ListedErrors;
import io.rpcnet.internal.credentials.ClientTokens;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.proxy.ProxyRpcClientFactory;
import io.rpcnet.internal.settings.Refreshable;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code CallAttempts}: calls that are sent again, to three workers whose
 * connections can be cut and frozen.
 */
@ExtendWith(OutputCaptureExtension.class)
class RetryTests {

	private static final RetryPolicy PATIENT = new RetryPolicy(3, Duration.ofMillis(1), 20, null, "");

	private static final List<Worker> workers = new ArrayList<>();

	private static EventLoops loops;

	private final FixedMembership membership = new FixedMembership();

	private final List<RSocket> connected = new CopyOnWriteArrayList<>();

	private final List<RetryReason> reasons = new CopyOnWriteArrayList<>();

	private NodeConnections connections;

	@BeforeAll
	static void start() throws IOException {
		loops = new EventLoops("test-client", 2);
		for (String name : List.of("one", "two", "three")) {
			Worker worker = new Worker(name);
			workers.add(worker);
			worker.start();
		}
	}

	@AfterAll
	static void stop() throws IOException {
		for (Worker worker : workers) {
			worker.close();
		}
		loops.close();
	}

	@BeforeEach
	void connect() {
		RpcConnectionFactory factory = TestConnections.factory(() -> loops, () -> null, "application/cbor", SOON, SOON,
				1024 * 1024);
		this.connections = TestConnections.toNodes(this.membership,
				(address) -> factory.connect(address).doOnNext(this.connected::add), () -> loops);
		workers.forEach(Worker::reset);
	}

	@AfterEach
	void everyCallHasLeftItsConnection() {
		workers.forEach(Worker::reset);
		workers.forEach((worker) -> this.membership.leave(worker.node()));
		// A connection is closed after its last call
		Awaitility.await().atMost(SOON).until(() -> this.connected.stream().allMatch(RSocket::isDisposed));
		this.connections.close();
	}

	@Test
	void whenConnectionIsLostThenIdempotentCallIsServedByAnotherNode() {
		Contract remote = remote(PATIENT);
		Map<Worker, CompletableFuture<String>> calls = hangAtEach(remote::read);
		CompletableFuture<String> other = hangAt(workers.get(0), remote::write);
		workers.get(0).answer = (text) -> Mono.just("again");
		workers.get(0).relay.cut();
		answer(workers.get(1), workers.get(2));
		assertThat(calls.get(workers.get(0)).orTimeout(60, TimeUnit.SECONDS).join()).isIn("two", "three");
		assertThat(status(other)).isEqualTo(RpcStatus.ABORTED);
		assertThat(this.reasons).containsExactly(RetryReason.LOST);
	}

	@Test
	@Tag("slow")
	void whenTwoConnectionsAreLostThenCallIsNotSentAgain() {
		Contract remote = remote(PATIENT);
		CompletableFuture<String> call = hangAt(workers.get(0), remote::read);
		workers.get(0).relay.cut();
		Worker second = awaitCall(workers.get(1), workers.get(2));
		second.relay.cut();
		assertThat(status(call)).isEqualTo(RpcStatus.ABORTED);
		assertThat(workers).extracting(Worker::calls).containsOnly(0, 1).contains(0);
	}

	@Test
	@Tag("slow")
	void whenNodeIsSilentThenIdempotentCallIsServedByAnotherAndOthersWait() {
		Contract remote = remote(PATIENT);
		CompletableFuture<String> idempotent = hangAt(workers.get(0), remote::read);
		CompletableFuture<String> stream = hangAt(workers.get(0), (text) -> remote.list(text).next());
		CompletableFuture<String> other = hangAt(workers.get(0), remote::write);
		workers.get(0).relay.freeze();
		workers.get(1).answer = (text) -> Mono.just("two");
		workers.get(2).answer = (text) -> Mono.just("three");
		assertThat(idempotent.orTimeout(60, TimeUnit.SECONDS).join()).isIn("two", "three");
		assertThat(stream.orTimeout(60, TimeUnit.SECONDS).join()).isIn("two", "three");
		for (int i = 0; i < 30; i++) {
			assertThat(remote.write("new").block(SOON)).isIn("two", "three");
		}
		assertThat(other).isNotDone();
		workers.get(0).relay.thaw();
		workers.get(0).release();
		assertThat(other.orTimeout(60, TimeUnit.SECONDS).join()).isEqualTo("one");
		workers.get(0).answer = (text) -> Mono.just("one");
		Awaitility.await().atMost(SOON).until(() -> "one".equals(remote.write("new").block(SOON)));
		assertThat(this.reasons).containsExactly(RetryReason.SILENT, RetryReason.SILENT);
	}

	@Test
	@Tag("slow")
	void whenSilentNodeRespondsFirstThenItsResponseCounts() {
		Contract remote = remote(PATIENT);
		CompletableFuture<String> call = hangAt(workers.get(0), remote::read);
		CompletableFuture<String> stream = hangAt(workers.get(0), (text) -> remote.list(text).next());
		workers.get(0).relay.freeze();
		Awaitility.await().atMost(SOON).until(() -> workers.get(1).calls() + workers.get(2).calls() == 2);
		workers.get(0).relay.thaw();
		workers.get(0).release();
		assertThat(call.orTimeout(60, TimeUnit.SECONDS).join()).isEqualTo("one");
		assertThat(stream.orTimeout(60, TimeUnit.SECONDS).join()).isEqualTo("one");
	}

	@Test
	@Tag("slow")
	void whenAllNodesAreSilentThenCallsStay(CapturedOutput output) {
		Contract remote = remote(PATIENT);
		joinAll(remote);
		List<CompletableFuture<String>> calls = new ArrayList<>();
		while (workers.stream().anyMatch((worker) -> worker.calls() == 0)) {
			calls.add(remote.read("x").toFuture());
			Awaitility.await().atMost(SOON).until(() -> allCalls() == calls.size());
		}
		workers.forEach((worker) -> worker.relay.freeze());
		calls.add(remote.read("late").toFuture());
		Awaitility.await().atMost(SOON).until(() -> output.getOut().split("is unresponsive: ").length == 4);
		workers.forEach((worker) -> worker.relay.thaw());
		Awaitility.await().atMost(SOON).until(() -> allCalls() == calls.size());
		answer(workers.toArray(Worker[]::new));
		calls.forEach((call) -> assertThat(call.orTimeout(60, TimeUnit.SECONDS).join()).isIn("one", "two", "three"));
		assertThat(this.reasons).isEmpty();
	}

	@Test
	void retryableFailureIsRepeatedElsewhereUpToTheLimit() {
		workers.forEach((worker) -> worker.answer = (text) -> Mono.error(overloaded()));
		Contract remote = remote(PATIENT);
		joinAll(remote);
		assertThat(status(remote.read("x").toFuture())).isEqualTo(RpcStatus.RESOURCE_EXHAUSTED);
		assertThat(workers).extracting(Worker::calls).containsExactly(1, 1, 1);
		assertThat(status(remote.list("x").next().toFuture())).isEqualTo(RpcStatus.RESOURCE_EXHAUSTED);
		assertThat(workers).extracting(Worker::calls).containsExactly(2, 2, 2);
		assertThat(status(remote.write("x").toFuture())).isEqualTo(RpcStatus.RESOURCE_EXHAUSTED);
		assertThat(allCalls()).isEqualTo(7);
		assertThat(this.reasons).hasSize(4).containsOnly(RetryReason.REFUSED);
		assertThat(status(remote(new RetryPolicy(1, Duration.ofMillis(1), 20, null, "")).read("x").toFuture()))
			.isEqualTo(RpcStatus.RESOURCE_EXHAUSTED);
		assertThat(allCalls()).isEqualTo(8);
	}

	@Test
	void whenTheLastNodeOfAChainFailsThenOnlyItsCallIsRepeated() {
		Contract remote = remote(PATIENT);
		Map<String, String> next = Map.of("first", "second", "second", "last");
		workers.forEach((worker) -> worker.answer = (text) -> next.containsKey(text) ? remote.read(next.get(text))
				: Mono.error(overloaded()));
		joinAll(remote);
		assertThat(status(remote.read("first").toFuture())).isEqualTo(RpcStatus.RESOURCE_EXHAUSTED);
		assertThat(allCalls()).isEqualTo(1 + 1 + 3);
	}

	@Test
	void whenBudgetIsSpentThenFirstFailureIsReturned() {
		workers.forEach((worker) -> worker.answer = (text) -> Mono.error(overloaded()));
		Contract remote = remote(PATIENT);
		joinAll(remote);
		for (int i = 0; i < 20; i++) {
			assertThat(status(remote.read("x").toFuture())).isEqualTo(RpcStatus.RESOURCE_EXHAUSTED);
		}
		assertThat(this.reasons).hasSize(10);
		assertThat(allCalls()).isEqualTo(30);
	}

	@Test
	void whenAttemptTakesTooLongThenIsCancelledAndAnotherNodeAsked() {
		Contract remote = remote(new RetryPolicy(3, Duration.ofMillis(1), 20, Duration.ofMillis(200), "a.key"));
		CompletableFuture<String> call = hangAt(workers.get(0), remote::read);
		workers.get(1).answer = (text) -> Mono.just("two");
		workers.get(2).answer = (text) -> Mono.just("three");
		assertThat(call.orTimeout(60, TimeUnit.SECONDS).join()).isIn("two", "three");
		workers.get(1).answer = workers.get(1)::hang;
		workers.get(2).answer = workers.get(2)::hang;
		assertThat(failure(remote.read("x").toFuture())).hasMessageContaining("'a.key'")
			.extracting(RpcException::status)
			.isEqualTo(RpcStatus.DEADLINE_EXCEEDED);
	}

	@Test
	void whenCallersStreamIsTakenThenCallIsNotSentAgain() {
		Contract remote = remote(PATIENT);
		joinAll(remote);
		CompletableFuture<String> taken = remote.upload(Flux.range(0, 100)).toFuture();
		Worker called = awaitCall(workers.toArray(Worker[]::new));
		Awaitility.await().atMost(SOON).until(() -> called.items.get() == 100);
		called.relay.cut();
		assertThat(status(taken)).isEqualTo(RpcStatus.ABORTED);
	}

	private static RpcException overloaded() {
		return new RpcException(RpcStatus.RESOURCE_EXHAUSTED, "busy", "busy", true, null, null);
	}

	private Contract remote(RetryPolicy policy) {
		CallMonitor monitor = (side, service, method, interaction) -> new Reasons();
		return new ProxyRpcClientFactory(this.connections, PayloadCodecs.with(List.of()), ListedErrors.NONE,
				new Refreshable<>(new ClientSettings(SOON, SOON, PayloadCodecs.CBOR, policy, Map.of())), List.of(),
				monitor, null, ClientTokens.NONE, null, (type) -> null, StartupWarnings.current())
			.create(Contract.class);
	}

	private void joinAll(Contract remote) {
		workers.forEach((worker) -> this.membership.join(worker.node()));
		remote.ping().block(SOON);
		awaitConnections();
	}

	private void awaitConnections() {
		Awaitility.await()
			.atMost(SOON)
			.until(() -> this.connections.all().stream().filter(ClientConnections.Connection::connected).count() == 3);
	}

	private CompletableFuture<String> hangAt(Worker worker, Function<String, Mono<String>> call) {
		int before = worker.calls();
		workers.stream().filter((other) -> other != worker).forEach((other) -> this.membership.leave(other.node()));
		if (this.membership.nodes().all().isEmpty()) {
			this.membership.join(worker.node());
		}
		CompletableFuture<String> answer = call.apply("x").toFuture();
		Awaitility.await().atMost(SOON).until(() -> worker.calls() == before + 1);
		workers.stream().filter((other) -> other != worker).forEach((other) -> this.membership.join(other.node()));
		awaitConnections();
		return answer;
	}

	private Map<Worker, CompletableFuture<String>> hangAtEach(Function<String, Mono<String>> call) {
		return Map.of(workers.get(0), hangAt(workers.get(0), call), workers.get(1), hangAt(workers.get(1), call),
				workers.get(2), hangAt(workers.get(2), call));
	}

	private static int allCalls() {
		return workers.stream().mapToInt(Worker::calls).sum();
	}

	private static Worker awaitCall(Worker... among) {
		Awaitility.await().atMost(SOON).until(() -> List.of(among).stream().anyMatch((worker) -> worker.calls() > 0));
		return List.of(among).stream().filter((worker) -> worker.calls() > 0).findFirst().orElseThrow();
	}

	private static void answer(Worker... among) {
		for (Worker worker : among) {
			worker.answer = (text) -> Mono.just(worker.name);
			worker.release();
		}
	}

	private static RpcStatus status(CompletableFuture<?> call) {
		return failure(call).status();
	}

	private static RpcException failure(CompletableFuture<?> call) {
		return (RpcException) call.handle((value, failure) -> failure).orTimeout(60, TimeUnit.SECONDS).join();
	}

	/** Records why calls are sent again. */
	private final class Reasons implements MethodMonitor {

		@Override
		public void repeated(RetryReason reason) {
			RetryTests.this.reasons.add(reason);
		}

		@Override
		public void ended(MonitoredCall call, @Nullable RpcStatus failure, long nanos) {
		}

		@Override
		public void rejected(MonitoredCall call, RpcStatus failure) {
		}

	}

	@RpcContract(name = "test.Retried")
	interface Contract {

		@RpcMethod(idempotent = true)
		Mono<String> read(String text);

		@RpcMethod(idempotent = true)
		Flux<String> list(String text);

		Mono<String> write(String text);

		@RpcMethod(idempotent = true)
		Mono<String> upload(Flux<Integer> items);

		Mono<Void> ping();

	}

	@RpcService
	static class Service implements Contract {

		private final Worker worker;

		Service(@Value("${test.name}") String name) {
			this.worker = workers.stream().filter((known) -> known.name.equals(name)).findFirst().orElseThrow();
		}

		@Override
		public Mono<String> read(String text) {
			return this.worker.call(text);
		}

		@Override
		public Flux<String> list(String text) {
			return this.worker.call(text).flux();
		}

		@Override
		public Mono<String> write(String text) {
			return this.worker.call(text);
		}

		@Override
		public Mono<String> upload(Flux<Integer> items) {
			return this.worker.call("upload")
				.doOnSubscribe((subscription) -> items.subscribe((item) -> this.worker.items.incrementAndGet()));
		}

		@Override
		public Mono<Void> ping() {
			return Mono.empty();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Service.class)
	static class Application {

	}

	/** A worker whose answers hang unless a test says otherwise. */
	private static final class Worker {

		private final String name;

		private final Relay relay = new Relay();

		private final AtomicInteger calls = new AtomicInteger();

		private final AtomicInteger items = new AtomicInteger();

		private final Queue<Sinks.One<String>> hanging = new ConcurrentLinkedQueue<>();

		private volatile Function<String, Mono<String>> answer = this::hang;

		private ConfigurableApplicationContext context;

		private Worker(String name) throws IOException {
			this.name = name;
		}

		private void start() {
			this.context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
				.run("--test.name=" + this.name, "--rpcnet.server.port=0", "--rpcnet.server.address=127.0.0.1",
						"--rpcnet.server.ssl.enabled=false", "--rpcnet.cluster.enabled=false");
		}

		private Node node() {
			return FixedMembership.node(this.name, "127.0.0.1:" + this.relay.port(), Map.of(), "test.Retried");
		}

		private int calls() {
			return this.calls.get();
		}

		private Mono<String> call(String text) {
			Mono<String> result = this.answer.apply(text);
			// Last, so that a call that is counted can be released
			this.calls.incrementAndGet();
			return result;
		}

		private Mono<String> hang(String text) {
			Sinks.One<String> result = Sinks.one();
			this.hanging.add(result);
			return result.asMono();
		}

		private void release() {
			for (Sinks.One<String> next = this.hanging.poll(); next != null; next = this.hanging.poll()) {
				next.tryEmitValue(this.name);
			}
		}

		/** Answer everything, and be as at the start. */
		private void reset() {
			this.relay.thaw();
			this.relay.leadTo(Integer.parseInt(this.context.getEnvironment().getProperty("local.rpcnet.server.port")));
			release();
			this.calls.set(0);
			this.items.set(0);
			this.answer = this::hang;
		}

		private void close() throws IOException {
			this.relay.close();
			this.context.close();
		}

	}

}
