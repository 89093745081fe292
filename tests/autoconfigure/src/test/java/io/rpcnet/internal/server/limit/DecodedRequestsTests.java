package io.rpcnet.internal.server.limit;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.reactivestreams.Publisher;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.internal.memory.MemoryBudget;
import io.rpcnet.internal.memory.MemoryBudget.Account;
import io.rpcnet.internal.memory.MemoryBudget.Reservation;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that each kind of request counts for the {@link MemoryBudget}, and no longer than
 * its call.
 */
class DecodedRequestsTests {

	private static final MemoryBudget memory = MemoryBudget.OF_PROCESS;

	private static final List<Map<String, Integer>> ROWS = rows(2000);

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership();

	private static ConfigurableApplicationContext worker;

	private static ImportService service;

	private static Imports imports;

	@BeforeAll
	static void start() {
		start(nodes);
	}

	private static void start(NodesExtension nodes) {
		worker = nodes.webServer()
			.start(Worker.class, "--rpcnet.http.contracts=heap.Imports", "--rpcnet.http.anonymous=*");
		nodes.join("one", worker, Map.of(), "heap.Imports");
		service = worker.getBean(ImportService.class);
		imports = nodes.start(Caller.class, "--spring.main.web-application-type=none").getBean(Imports.class);
	}

	@BeforeEach
	void holdHandlers() {
		service.begun.set(0);
		service.release = new CompletableFuture<>();
	}

	@AfterEach
	void nothingStaysReserved() {
		service.release.complete(0);
		awaitFree();
	}

	static Stream<Named<Function<List<Map<String, Integer>>, Publisher<Integer>>>> calls() {
		return Stream.of(Named.of("blocking", (rows) -> imports.blocking(rows)),
				Named.of("future", (rows) -> imports.future(rows)),
				Named.of("reactive", (rows) -> imports.reactive("a", rows)),
				Named.of("stream", (rows) -> imports.stream(rows)),
				Named.of("values of a channel", (rows) -> imports.channel(rows, Flux.just("a"))),
				Named.of("item of an upload", (rows) -> imports.upload(Flux.just(rows))));
	}

	@ParameterizedTest
	@MethodSource("calls")
	void requestCountsUntilItsResponse(Function<Object, Publisher<Integer>> call) {
		CompletableFuture<Integer> response = Flux.from(call.apply(ROWS)).last().toFuture();
		awaitHeld();
		service.release.complete(1);
		assertThat(response).succeedsWithin(SOON);
	}

	@ParameterizedTest
	@MethodSource("calls")
	void requestCountsUntilItsFailure(Function<Object, Publisher<Integer>> call) {
		CompletableFuture<Integer> response = Flux.from(call.apply(ROWS)).last().toFuture();
		awaitHeld();
		service.release.completeExceptionally(new RpcException(RpcStatus.NOT_FOUND, "No rows"));
		assertThat(response).failsWithin(SOON);
	}

	@ParameterizedTest
	@MethodSource("calls")
	void requestCountsUntilItsCancellationUnlessItsHandlerStillRuns(Function<Object, Publisher<Integer>> call) {
		service.blocked = null;
		Disposable response = Flux.from(call.apply(ROWS)).subscribe();
		awaitHeld();
		response.dispose();
		if (service.blocked != null) {
			Awaitility.await().atMost(SOON).until(service.blocked::isCancelled);
			assertThat(memory.used()).isPositive();
			service.release.complete(1);
		}
		awaitFree();
	}

	@Test
	void requestCountsUntilItsDeadline() {
		assertStatus(imports.brief(ROWS), RpcStatus.DEADLINE_EXCEEDED);
		awaitFree();
	}

	@Test
	void oneWayRequestCountsUntilItsHandlerReturns() {
		imports.oneWay(ROWS).block(SOON);
		awaitHeld();
	}

	@Test
	void invalidRequestDoesNotStayCounted() throws Exception {
		assertThat(post("{\"rows\":[" + "{\"a\":1},".repeat(2000) + "1]}").statusCode()).isEqualTo(400);
	}

	@Test
	void itemDoesNotCountWhileTheHandlerWaitsForMore() {
		Disposable channel = imports.sizes(Flux.just(ROWS, ROWS).concatWith(Flux.never())).subscribe();
		Awaitility.await().atMost(SOON).until(() -> service.begun.get() == 2);
		assertThat(memory.used()).isZero();
		channel.dispose();
	}

	@Test
	void whenMemoryIsFullThenLargeRequestsAreRetriedAndSmallOnesPass() throws Exception {
		service.release.complete(1);
		Reservation all = memory.reserve(Account.VALUES, Runtime.getRuntime().maxMemory());
		CompletableFuture<Integer> large = imports.blocking(ROWS).toFuture();
		try {
			assertThat(imports.blocking(rows(10)).block(SOON)).isEqualTo(1);
			assertStatus(imports.upload(Flux.just(ROWS)), RpcStatus.RESOURCE_EXHAUSTED);
			assertThat(post(body(2000)).statusCode()).isEqualTo(429);
			assertThat(large).isNotDone();
		}
		finally {
			all.release();
		}
		assertThat(large).succeedsWithin(SOON);
		assertThat(service.begun).hasValue(2);
	}

	@Test
	void rawRequestCountsAndIsRetriedWhileOthersTakeTheMemory() {
		ByteBuf largest = Unpooled.wrappedBuffer(new byte[100_000]);
		List<Reservation> others = Stream.generate(() -> memory.tryReserveSmallRequest(largest.readableBytes()))
			.takeWhile(Objects::nonNull)
			.toList();
		CompletableFuture<Integer> raw = imports.raw(largest.array()).toFuture();
		try {
			assertThat(imports.briefRaw(largest.array()).toFuture()).failsWithin(SOON);
			assertThat(service.begun).hasValue(0);
		}
		finally {
			others.forEach(Reservation::release);
		}
		awaitHeld();
		service.release.complete(1);
		assertThat(raw).succeedsWithin(SOON);
	}

	@Test
	void largeItemCountsUntilTheNextIsRequestedAndIsNotKept() {
		long before = reachable();
		Sinks.Empty<byte[]> end = Sinks.empty();
		Flux<byte[]> items = Mono.fromSupplier(() -> new byte[4 << 20]).concatWith(end.asMono());
		CompletableFuture<Long> uploads = Flux.range(0, 8).flatMap((n) -> imports.files(items)).count().toFuture();
		Awaitility.await().atMost(SOON).until(() -> service.begun.get() == 8);
		assertThat(memory.used(Account.LARGE_REQUESTS)).isPositive();
		service.release.complete(1);
		awaitFree();
		Awaitility.await().atMost(SOON).until(() -> reachable() - before < 16 << 20);
		end.tryEmitEmpty();
		assertThat(uploads).succeedsWithin(SOON);
	}

	private static long reachable() {
		System.gc();
		return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
	}

	@Test
	void argumentThatIsNestedTooDeeplyIsInvalid() {
		Object deep = Stream.<Object>iterate("x", List::of).skip(201).findFirst().orElseThrow();
		assertStatus(imports.any(deep, Flux.empty()), RpcStatus.INVALID_ARGUMENT);
		assertStatus(imports.any("x", Flux.just(deep)), RpcStatus.INVALID_ARGUMENT);
	}

	@Test
	@Tag("slow")
	void smallHeapTakesAQuarterAndSurvivesTheRest(@TempDir Path directory) throws Exception {
		Path log = directory.resolve("log");
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-Xmx192m", "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1", "-cp",
				System.getProperty("java.class.path"), SmallHeap.class.getName())
			.redirectErrorStream(true)
			.redirectOutput(log.toFile())
			.start();
		try {
			assertThat(process.waitFor()).as(Files.readString(log)).isZero();
		}
		finally {
			process.destroyForcibly();
		}
	}

	private static List<Map<String, Integer>> rows(int count) {
		return Collections.nCopies(count, Map.of("a", 1));
	}

	private static String body(int rows) {
		return "{\"rows\":[" + "{\"a\":1},".repeat(rows) + "{}]}";
	}

	private static HttpResponse<String> post(String body) throws IOException, InterruptedException {
		URI method = URI.create(worker.getEnvironment()
			.resolvePlaceholders("http://127.0.0.1:${local.server.port}/rpc/heap.Imports/v1/blocking"));
		return HttpClient.newHttpClient()
			.send(HttpRequest.newBuilder(method)
				.header("Content-Type", "application/json")
				.POST(BodyPublishers.ofString(body))
				.build(), BodyHandlers.ofString());
	}

	private static void assertStatus(Publisher<Integer> call, RpcStatus status) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> Flux.from(call).blockLast(SOON))
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(status));
	}

	private static void awaitHeld() {
		Awaitility.await().pollInterval(Duration.ofMillis(5)).atMost(SOON).until(() -> service.begun.get() > 0);
		assertThat(memory.used()).isPositive();
	}

	private static void awaitFree() {
		Awaitility.await().pollInterval(Duration.ofMillis(5)).atMost(SOON).until(() -> memory.used() == 0);
	}

	public static final class SmallHeap {

		/** A map with one entry takes 180 bytes. */
		private static final int QUARTER = 48 * 1024 * 1024 / 180;

		private SmallHeap() {
		}

		public static void main(String[] arguments) throws Exception {
			try (NodesExtension own = NodesExtension.withFixedMembership()) {
				start(own);
				service.release.complete(1);
				calls().map(Named::getPayload).forEach((call) -> {
					assertStatus(call.apply(rows(1_200_000)), RpcStatus.RESOURCE_EXHAUSTED);
					assertThat(Flux.from(call.apply(rows(QUARTER))).blockLast(SOON)).isEqualTo(1);
					awaitFree();
				});
				assertThat(post(body(1_200_000))).satisfies((response) -> {
					assertThat(response.statusCode()).isEqualTo(413);
					assertThat(response.body()).contains("decoded form");
				});
				assertThat(post(body(QUARTER)).statusCode()).isEqualTo(200);
				assertThat(Flux.range(0, 6).flatMap((i) -> imports.blocking(rows(QUARTER))).count().block(SOON))
					.isEqualTo(6);
			}
		}

	}

	@RpcContract(name = "heap.Imports")
	interface Imports {

		Mono<Integer> blocking(List<Map<String, Integer>> rows);

		Mono<Integer> future(List<Map<String, Integer>> rows);

		Mono<Integer> reactive(String name, List<Map<String, Integer>> rows);

		@RpcMethod(timeout = "200ms")
		Mono<Integer> brief(List<Map<String, Integer>> rows);

		Mono<Integer> raw(byte[] bytes);

		@RpcMethod(timeout = "200ms")
		Mono<Integer> briefRaw(byte[] bytes);

		Flux<Integer> stream(List<Map<String, Integer>> rows);

		Flux<Integer> channel(List<Map<String, Integer>> rows, Flux<String> items);

		Mono<Integer> upload(Flux<List<Map<String, Integer>>> items);

		Flux<Integer> sizes(Flux<List<Map<String, Integer>>> items);

		Mono<Integer> files(Flux<byte[]> items);

		Mono<Integer> any(Object value, Flux<Object> items);

		@RpcMethod(oneway = true)
		Mono<Void> oneWay(List<Map<String, Integer>> rows);

	}

	@RpcService
	@RpcContract(name = "heap.Imports")
	public static class ImportService {

		private final AtomicInteger begun = new AtomicInteger();

		private volatile CompletableFuture<Integer> release = new CompletableFuture<>();

		private volatile RpcContext blocked;

		public int blocking(List<Map<String, Integer>> rows, RpcContext context) {
			this.blocked = context;
			return future(rows).join();
		}

		public CompletableFuture<Integer> future(List<Map<String, Integer>> rows) {
			this.begun.incrementAndGet();
			return this.release.copy();
		}

		public Mono<Integer> reactive(String name, List<Map<String, Integer>> rows) {
			return brief(rows);
		}

		public Mono<Integer> brief(List<Map<String, Integer>> rows) {
			return Mono.fromFuture(future(rows));
		}

		public Mono<Integer> files(Flux<byte[]> items) {
			return items.map((file) -> List.<Map<String, Integer>>of()).concatMap(this::brief).last();
		}

		public int raw(byte[] bytes) {
			return future(List.of()).join();
		}

		public int briefRaw(byte[] bytes) {
			return raw(bytes);
		}

		public Flux<Integer> stream(List<Map<String, Integer>> rows) {
			return brief(rows).flux();
		}

		public Flux<Integer> channel(List<Map<String, Integer>> rows, Flux<String> items) {
			return items.thenMany(stream(rows));
		}

		public Mono<Integer> upload(Flux<List<Map<String, Integer>>> items) {
			return items.concatMap(this::brief).last();
		}

		public Flux<Integer> sizes(Flux<List<Map<String, Integer>>> items) {
			return items.map(List::size).doOnNext((size) -> this.begun.incrementAndGet());
		}

		public Mono<Integer> any(Object value, Flux<Object> items) {
			return items.then(Mono.just(1));
		}

		@RpcMethod(oneway = true)
		public void oneWay(List<Map<String, Integer>> rows) {
			future(rows).join();
		}

	}

	@EnableAutoConfiguration
	@Import(ImportService.class)
	static class Worker {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = Imports.class)
	static class Caller {

	}

}
