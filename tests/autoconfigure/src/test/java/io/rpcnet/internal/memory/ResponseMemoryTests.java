package io.rpcnet.internal.memory;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.core.RSocketConnector;
import io.rsocket.transport.netty.client.TcpClientTransport;
import io.rsocket.util.DefaultPayload;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.Relay;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.internal.memory.MemoryBudget.Account;
import io.rpcnet.internal.memory.MemoryBudget.Reservation;
import io.rpcnet.internal.server.limit.InFlightCalls;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.wire.CallMetadata;
import io.rpcnet.internal.wire.RouteMetadata;
import io.rpcnet.internal.wire.RouteMetadata.Destination;
import io.rpcnet.transport.RpcServer;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests that responses have room in the {@link MemoryBudget} over each entry of a node,
 * and that calls return all their permits.
 */
class ResponseMemoryTests {

	private static final int KB = 1024;

	private static final int MB = 1024 * KB;

	/** Each limit of concurrent calls. */
	private static final int LIMIT = 200;

	private static final MemoryBudget memory = MemoryBudget.OF_PROCESS;

	private static final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership();

	private static ConfigurableApplicationContext worker;

	private static ConfigurableApplicationContext director;

	private static FileService service;

	private final List<AutoCloseable> opened = new ArrayList<>();

	@BeforeAll
	static void start() {
		worker = nodes.webServer()
			.start(Worker.class, "--rpcnet.http.contracts=heap.Files", "--rpcnet.http.anonymous=*",
					"--rpcnet.server.max-concurrent-requests=" + LIMIT,
					"--rpcnet.server.max-requests-per-connection=" + LIMIT, "--rpcnet.server.handlers.max-threads=40",
					"--rpcnet.server.handlers.contracts.[heap.Files].max-concurrent-requests=" + LIMIT);
		nodes.join("one", worker, Map.of(), "heap.Files");
		service = worker.getBean(FileService.class);
		director = nodes.start(Director.class, "--spring.main.web-application-type=none", "--rpcnet.node.role=director",
				"--rpcnet.director.forward=heap.Files", "--rpcnet.server.max-concurrent-requests=" + LIMIT);
	}

	@AfterEach
	void nothingStaysTaken() throws Exception {
		for (AutoCloseable each : this.opened) {
			each.close();
		}
		service.release.complete(null);
		await().atMost(SOON).untilAsserted(() -> {
			assertThat(Account.values()).allMatch((account) -> memory.used(account) == 0);
			assertThat(List.of(worker, director)).map((node) -> node.getBean(RequestLimits.class).inFlight())
				.allMatch((calls) -> calls.requests() + calls.streams() + calls.cancelledHandlers().size() == 0);
		});
		service.started.set(0);
	}

	@ParameterizedTest
	@EnumSource
	void largeRequestsInProgressLeaveRoomForResponses(Entry entry) {
		Caller caller = connect(entry, null);
		take(Account.LARGE_REQUESTS, memory.largestPayload());
		assertThat(Flux.range(0, 6).flatMap((n) -> failure(caller.call("fetch", MB, 0))).collectList().block(SOON))
			.isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void whileResponsesPileUpOnlyCallsWithLargeResponsesAreRejectedUnexecuted(Entry entry) {
		Caller caller = connect(entry, null);
		caller.call("fetch", MB, 0).block(SOON);
		await().atMost(SOON).until(() -> memory.used() == 0);
		Reservation unsent = take(Account.UNSENT_RESPONSES, 7 * memory.share() + 1);
		assertThat(failure(caller.call("fetch", MB, 0)).block(SOON)).contains("rpcnet/no_memory");
		assertThat(service.started).hasValue(1);
		caller.call("count", 0, 0).block(SOON);
		unsent.release();
		caller.call("fetch", MB, 0).block(SOON);
	}

	@ParameterizedTest
	@EnumSource
	void noMoreHandlersStartThanCanRespondAtOnce(Entry entry) {
		Caller caller = connect(entry, null);
		caller.call("fetch", MB, 0).block(SOON);
		await().atMost(SOON).until(() -> memory.used() == 0);
		take(Account.EXPECTED_RESPONSES, 16 * memory.share() / 3 - MB / 2);
		service.release = new CompletableFuture<>();
		CompletableFuture<String> first = failure(caller.call("fetch", MB, 0)).toFuture();
		// A slow handler keeps the room only briefly, so a busy machine may need more
		// calls
		String rejection = Flux.interval(Duration.ofMillis(50))
			.flatMap((n) -> failure(caller.call("fetch", MB, 0)), Integer.MAX_VALUE)
			.blockFirst(SOON);
		assertThat(rejection).contains("rpcnet/no_memory");
		service.release.complete(null);
		assertThat(first).succeedsWithin(SOON);
	}

	@Test
	void callThatHasWaitedForItsThreadIsCheckedAgain() {
		Caller caller = connect(Entry.DIRECT, null);
		caller.call("block", MB, 0).block(SOON);
		service.release = new CompletableFuture<>();
		CompletableFuture<List<String>> failures = failures(LIMIT, () -> caller.call("block", 200 * KB, 0));
		await().atMost(SOON).until(() -> worker.getBean(RequestLimits.class).inFlight().requests() == LIMIT);
		take(Account.UNSENT_RESPONSES, 7 * memory.share() + 1);
		service.release.complete(null);
		assertThat(failures).succeedsWithin(SOON);
		assertThat(failures.join()).hasSize(LIMIT + 1 - service.started.get())
			.allMatch((failure) -> failure.contains("\"executed\":false"));
	}

	@ParameterizedTest
	@EnumSource
	void droppedResponseCountsAsAFailure(Entry entry) {
		Caller caller = connect(entry, null);
		double before = exhausted(worker);
		service.release = new CompletableFuture<>();
		CompletableFuture<String> failure = failure(caller.call("fetch", MB, 0)).toFuture();
		await().atMost(SOON).until(() -> service.started.get() == 1);
		take(Account.UNSENT_RESPONSES, 9 * memory.share());
		service.release.complete(null);
		assertThat(failure).succeedsWithin(SOON).asString().doesNotContain("\"executed\":false", "429", "503");
		assertThat(exhausted(worker)).isEqualTo(before + 1);
	}

	@ParameterizedTest
	@CsvSource({ "DIRECT, fetch, 100", "DIRECT, fetch, 500", "DIRECT, pages, 100", "DIRECT, pages, 500",
			"DIRECTOR, fetch, 100" })
	void excessOfASlowReaderFailsAndOthersNoticeNothing(Entry entry, String method, int kilobytes) throws IOException {
		Relay link = new Relay();
		Caller slow = connect(entry, link);
		ConfigurableApplicationContext node = (entry == Entry.DIRECT) ? worker : director;
		double before = exhausted(node);
		service.release = new CompletableFuture<>();
		CompletableFuture<List<String>> failures = failures(LIMIT, () -> slow.call(method, kilobytes * KB, 0));
		await().atMost(SOON).until(() -> service.started.get() == LIMIT);
		link.freeze();
		take(Account.UNSENT_RESPONSES, 8 * memory.share() - 6 * MB);
		service.release.complete(null);
		connect(Entry.DIRECT, null).call("count", 0, 0).block(SOON);
		link.thaw();
		assertThat(failures).succeedsWithin(SOON);
		assertThat(failures.join()).hasSizeBetween(1, LIMIT - 1)
			.hasSize((int) (exhausted(node) - before))
			.allMatch((failure) -> failure.contains("has executed the call"));
	}

	@ParameterizedTest
	@EnumSource
	void callsOfAnySizeReturnTheirPermitsHoweverTheyEnd(Entry entry) throws IOException {
		Random random = new Random(entry.ordinal());
		int[] sizes = { 0, 3 * KB, 5 * KB, 90 * KB, 200 * KB, MB };
		String[] methods = { "fetch", "block", "pages", "notice" };
		for (int round = 0; round < 8; round++) {
			Relay link = new Relay();
			Caller caller = connect(entry, link);
			link.setBandwidth(random.nextBoolean() ? 20 * MB : 2000 * MB);
			service.release = new CompletableFuture<>();
			service.started.set(0);
			List<Disposable> calls = new ArrayList<>();
			for (int i = 0; i < 30; i++) {
				calls.add(failure(caller.call(methods[random.nextInt(methods.length)],
						sizes[random.nextInt(sizes.length)], sizes[random.nextInt(sizes.length)]))
					.subscribe());
			}
			int started = 1 + random.nextInt(15);
			await().atMost(SOON).pollInterval(Duration.ofMillis(2)).until(() -> service.started.get() >= started);
			List<Runnable> steps = new ArrayList<>(List.of(() -> service.release.complete(null), link::freeze));
			calls.stream().filter((call) -> random.nextBoolean()).forEach((call) -> steps.add(call::dispose));
			Collections.shuffle(steps, random);
			steps.forEach(Runnable::run);
			link.thaw();
			if (round % 2 == 0) {
				await().atMost(SOON).until(() -> calls.stream().allMatch(Disposable::isDisposed));
			}
			link.close();
		}
		await().atMost(SOON).until(() -> memory.used() == 0);
		assertAllSlotsAreFree(connect(entry, null));
	}

	private void assertAllSlotsAreFree(Caller caller) {
		InFlightCalls calls = worker.getBean(RequestLimits.class).inFlight();
		await().atMost(SOON).until(() -> calls.requests() + calls.streams() + calls.cancelledHandlers().size() == 0);
		service.release = new CompletableFuture<>();
		CompletableFuture<List<String>> failures = failures(LIMIT, () -> caller.call("fetch", 0, 0));
		await().atMost(SOON).until(() -> calls.requests() == LIMIT);
		service.release.complete(null);
		assertThat(failures).succeedsWithin(SOON).isEqualTo(List.of());
	}

	private Reservation take(Account account, long bytes) {
		Reservation taken = memory.reserve(account, bytes);
		this.opened.add(taken::release);
		return taken;
	}

	private static double exhausted(ConfigurableApplicationContext node) {
		return node.getBean(MeterRegistry.class)
			.find("rpc.errors")
			.tag("type", "resource_exhausted")
			.counters()
			.stream()
			.mapToDouble(Counter::count)
			.sum();
	}

	private static Mono<String> failure(Mono<?> call) {
		return call.then(Mono.<String>empty()).onErrorResume((ex) -> Mono.just(String.valueOf(ex.getMessage())));
	}

	private static CompletableFuture<List<String>> failures(int calls, Supplier<Mono<?>> call) {
		return Flux.range(0, calls).flatMap((n) -> failure(call.get()), calls).collectList().toFuture();
	}

	// RpcNet's own client would retry, and share the memory of the server
	private Caller connect(Entry entry, Relay link) {
		int own = (entry == Entry.HTTP) ? worker.getEnvironment().getRequiredProperty("local.server.port", int.class)
				: ((entry == Entry.DIRECT) ? worker : director).getBean(RpcServer.class).address().getPort();
		if (link != null) {
			link.leadTo(own);
			this.opened.add(link);
		}
		int port = (link != null) ? link.port() : own;
		if (entry == Entry.HTTP) {
			return (method, size, sent) -> post(port, method,
					"{\"size\":%d,\"text\":\"%s\"}".formatted(size, "x".repeat(sent)));
		}
		RSocket socket = RSocketConnector.create()
			.fragment(64 * KB)
			.metadataMimeType(CallMetadata.COMPOSITE_MIME_TYPE)
			.dataMimeType("application/json")
			.keepAlive(SOON, SOON)
			.connect(TcpClientTransport.create("127.0.0.1", port))
			.block(SOON);
		this.opened.add(socket::dispose);
		return (method, size, sent) -> {
			Payload request = DefaultPayload.create(
					Unpooled.copiedBuffer("[%d,\"%s\"]".formatted(size, "x".repeat(sent)), StandardCharsets.UTF_8),
					new RouteMetadata("heap.Files." + method, 0, null).encode("id", RouteMetadata.ANY_TIME, null,
							Map.of(), Map.of(), null,
							method.equals("notice") ? Destination.THIS_REGION_ONE_WAY : Destination.THIS_REGION));
			return method.equals("pages") ? socket.requestStream(request).then() : socket.requestResponse(request);
		};
	}

	private static Mono<?> post(int port, String method, String body) {
		HttpRequest request = HttpRequest
			.newBuilder(URI.create("http://127.0.0.1:%d/rpc/heap.Files/v1/%s".formatted(port, method)))
			.header("Content-Type", "application/json")
			.POST(BodyPublishers.ofString(body))
			.build();
		return Mono.fromFuture(() -> http.sendAsync(request, BodyHandlers.ofString()))
			.filter((response) -> response.statusCode() >= 300)
			.flatMap((response) -> Mono.error(new IOException(response.statusCode() + " " + response.body())));
	}

	enum Entry {

		DIRECT, DIRECTOR, HTTP

	}

	@FunctionalInterface
	private interface Caller {

		/** Call a method with a request and a response of the given sizes. */
		Mono<?> call(String method, int size, int sent);

	}

	@RpcContract(name = "heap.Files")
	interface Files {

		CompletableFuture<String> fetch(int size, String text);

		String block(int size, String text);

		Flux<String> pages(int size, String text);

		@RpcMethod(oneway = true)
		Mono<Void> notice(int size, String text);

		Mono<Integer> count(int size, String text);

	}

	@RpcService
	static class FileService implements Files {

		private final AtomicInteger started = new AtomicInteger();

		private volatile CompletableFuture<Void> release = CompletableFuture.completedFuture(null);

		@Override
		public CompletableFuture<String> fetch(int size, String text) {
			CompletableFuture<String> result = this.release.thenApply((none) -> "x".repeat(size));
			this.started.incrementAndGet();
			return result;
		}

		@Override
		public String block(int size, String text) {
			return fetch(size, text).join();
		}

		@Override
		public Flux<String> pages(int size, String text) {
			return Mono.fromFuture(fetch(size, text)).repeat(1);
		}

		@Override
		public Mono<Void> notice(int size, String text) {
			return Mono.fromFuture(fetch(0, text)).then();
		}

		@Override
		public Mono<Integer> count(int size, String text) {
			return Mono.just(this.started.get());
		}

	}

	@EnableAutoConfiguration
	@Import(FileService.class)
	static class Worker {

	}

	@EnableAutoConfiguration
	static class Director {

	}

}
