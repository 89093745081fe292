package io.rpcnet.cli;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.net.ssl.SSLSocketFactory;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.sun.net.httpserver.HttpServer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.NonNull;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtValidationException;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.TestCertificates;
import io.rpcnet.Timeouts;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClient;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.client.RpcClientInterceptor;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;
import io.rpcnet.internal.diagnosis.RecentCalls;
import io.rpcnet.internal.operations.AllNodes;
import io.rpcnet.internal.operations.NodeManagement;
import io.rpcnet.internal.thread.RpcThreads;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests {@code why} and {@code callers} with real nodes: {@code shop}, which has no RPC
 * listener, calls {@code orders}, which calls {@code stock}. Each test uses its own
 * method.
 */
@ExtendWith(OutputCaptureExtension.class)
class WhyCommandTests {

	private static final String IDENTITY = "rpcnet.security.identities[%s]=%s";

	private static final int LARGE = 10 * 1024 * 1024;

	/** A JWT whose key must be fetched. */
	private static final String SIGNED = "eyJhbGciOiJSUzI1NiJ9.e30.c2lnbmF0dXJl";

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withTls()
		.properties("rpcnet.client.timeout=1m", "rpcnet.security.directors=director", IDENTITY.formatted("admin", "*"),
				IDENTITY.formatted("stock", "*"), IDENTITY.formatted("orders", "rpcnet:read"),
				IDENTITY.formatted("*", "shop:call"), IDENTITY.formatted("reader", "rpcnet:read"));

	private static final TestCertificates certificates = new TestCertificates();

	private static final Map<String, ConfigurableApplicationContext> started = new HashMap<>();

	private static Orders orders;

	private static HttpServer issuer;

	@BeforeAll
	static void start() throws IOException {
		issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		issuer.createContext("/", (exchange) -> {
			exchange.sendResponseHeaders(503, -1);
			exchange.close();
		});
		issuer.start();
		start("stock", StockNode.class, "--rpcnet.server.handlers.max-threads=4",
				"--rpcnet.server.handlers.interrupt-on-cancel=true");
		String seed = NodesExtension.seed(started.get("stock"));
		start("orders", OrdersNode.class, seed, "--rpcnet.server.handlers.interrupt-on-cancel=true",
				"--rpcnet.server.handlers.contracts[why.Orders].methods.query.interrupt-on-cancel=false",
				"--" + IDENTITY.formatted("guest", "rpcnet:read"));
		start("director", Empty.class, seed, "--rpcnet.server.enabled=true");
		start("shop", ShopNode.class, seed, "--rpcnet.node.role=client",
				"--rpcnet.client.contracts[why.Signed].token.value=" + SIGNED);
		orders = started.get("shop").getBean(Orders.class);
	}

	@AfterAll
	static void stopIssuer() {
		issuer.stop(0);
	}

	private static String keys() {
		return "http://127.0.0.1:%d/keys".formatted(issuer.getAddress().getPort());
	}

	private static void start(String name, Class<?> application, String... arguments) {
		started.put(name, nodes.start(application, nodes
			.certificate(certificates, certificates.named(name, "127.0.0.1"))
			.andThen((builder) -> builder.properties("rpcnet.node.label=" + name, "spring.application.name=" + name)),
				arguments));
	}

	private static CommandRun run(String operator, String connected, String... arguments) {
		Path files = nodes.newDirectory();
		certificates.write(files, "operator", certificates.named(operator));
		return CommandRun.of(Stream
			.concat(Stream.of(arguments),
					Stream.of("--to", started.get(connected).getBean(RpcServer.class).advertisedAddress(), "--ca",
							files + "/ca.pem", "--certificate", files + "/cert.pem", "--key", files + "/key.pem"))
			.toArray(String[]::new));
	}

	private static void eventually(ThrowingRunnable assertion) {
		Awaitility.await().atMost(Timeouts.SOON).untilAsserted(assertion);
	}

	/**
	 * Repeat the call with each attempt, because nodes report only the last 30 seconds.
	 */
	private static void eventuallyAfter(ThrowingCallable call, ThrowingRunnable assertion) {
		eventually(() -> {
			catchThrowable(call);
			assertion.run();
		});
	}

	private static void assertExplained(ThrowingCallable call, String... lines) {
		eventuallyAfter(call, () -> assertThat(run("admin", "stock", "why").out().split("\n(?! )"))
			.anySatisfy((problem) -> assertThat(problem).contains(lines)));
	}

	/**
	 * Return the first run that shows a text. What that run must not show is asserted
	 * outside of the retry, so that a later attempt cannot hide it.
	 */
	private static String outputWith(String text, ThrowingCallable call, String operator, String connected,
			String... arguments) {
		return Awaitility.await().atMost(Timeouts.SOON).until(() -> {
			catchThrowable(call);
			return run(operator, connected, arguments).toString();
		}, (output) -> output.contains(text));
	}

	private static List<Json> entries(CommandRun run) {
		assertThat(run.status()).as(run.err()).isZero();
		return JsonReader.read(run.out()).items();
	}

	@Test
	void originIsNamedWithItsVictimsAlthoughItsFailureIsWrapped() {
		assertExplained(orders::crash, "\u2715 why.Stock.crash fails on stock: 100%, INTERNAL",
				"IllegalStateException: The disk is full", "Affects orders (why.Orders.crash), then shop");
		assertThat(outputWith("why.Stock.crash fails", orders::crash, "admin", "stock", "why")).doesNotContain("\033",
				"why.Orders.crash fails");
		assertThat(outputWith("why.Stock.crash fails", orders::crash, "reader", "stock", "why"))
			.contains("status=1", "IllegalStateException", "'rpcnet:messages'")
			.doesNotContain("disk");
		eventuallyAfter(orders::crash,
				() -> assertThat(run("admin", "orders", "why").out()).as("over a direct connection")
					.contains("The disk is full"));
		assertThatException().isThrownBy(orders::crash).withMessageNotContaining("disk");
	}

	@Test
	void plainCheckPrintsFailuresButKeepsItsVerdict() {
		eventuallyAfter(orders::crash, () -> assertThat(run("reader", "orders", "check").toString())
			.contains("status=0", "why.Stock.crash fails"));
		assertThat(outputWith("why.Stock.crash fails", orders::crash, "reader", "orders", "check", "--calls"))
			.contains("status=1", "NO   Do calls succeed?");
	}

	@Test
	void slowHandlerShowsWhereItWaits() {
		assertExplained(orders::hang, "why.Stock.hang times out on stock",
				"Waiting in WhyCommandTests.StockService.hang(", "shop gives up after");
	}

	@Test
	void exceptionAfterTheDeadlineIsShownUnlessTheInterruptHasCausedIt() {
		ThrowingCallable reads = () -> Stream.of(true, false)
			.forEach((interruptible) -> catchThrowable(() -> orders.read(interruptible)));
		assertExplained(reads, "why.Orders.read times out on orders",
				"after the calls had ended: SocketTimeoutException: Read timed out");
		assertThat(outputWith("had ended: java.net.SocketTimeoutException", reads, "reader", "orders", "why"))
			.doesNotContain("Read timed out", "InterruptedException");
	}

	@Test
	void failureOfAFutureAfterTheDeadlineIsShown() {
		assertExplained(() -> {
			catchThrowable(orders::query);
			started.get("orders").getBean(OrderService.class).query
				.completeExceptionally(new SQLException("No connection"));
		}, "why.Orders.query times out on orders", "after the calls had ended: SQLException: No connection");
	}

	@Test
	void undecodableResponseIsNamedWithoutItsContent() {
		assertExplained(orders::retyped, "shop cannot decode the responses of why.Orders.retyped");
		assertThat(outputWith("why.Orders.retyped", orders::retyped, "admin", "stock", "call", "rpcnet.Node.views",
				"summary"))
			.doesNotContain("s3cret");
	}

	@Test
	void timeoutOperatorOfAHandlerLeadsToTheCalledMethod() {
		assertExplained(orders::impatient, "\u2715 Callers stop waiting for why.Stock.never on stock",
				"orders (why.Orders.impatient), then shop");
	}

	@Test
	@Tag("slow")
	void successfulCallThatUsesUpTheDeadlineIsNamed() {
		assertExplained(orders::late, "why.Orders.late times out on orders", "on average for why.Stock.slow");
	}

	@Test
	void handlersThatOutliveTheirCallsAreNamedWithTheOwnerOfTheirLock() {
		Stock stock = started.get("orders").getBean(OrderService.class).stock;
		ConfigurableApplicationContext node = started.get("stock");
		synchronized (node.getBean(StockService.class)) {
			assertExplained(() -> IntStream.range(0, 4).forEach((call) -> stock.occupy()),
					"Handlers of why.Stock.occupy are stuck on stock", "occupies 4 of 4",
					"Waiting in WhyCommandTests.StockService.occupy(",
					"held by the thread '" + Thread.currentThread().getName(), "max-threads");
			eventually(() -> assertThat(run("reader", "orders", "call", "rpcnet.Node.views", "summary").out())
				.contains("overdue")
				.doesNotContain("StockService", "lockOwner"));
		}
	}

	@Test
	@Tag("slow")
	void loopOfCallsIsNamed() {
		assertExplained(orders::history, "why.Orders.history takes", "Each call makes about 6 calls of why.Stock.item");
	}

	@Test
	@Tag("slow")
	void callerThatBlocksItsEventLoopIsNamed() {
		AtomicBoolean released = new AtomicBoolean();
		try (ConfigurableApplicationContext till = nodes.start(ShopNode.class,
				nodes.certificate(certificates, certificates.named("till")), NodesExtension.seed(started.get("stock")),
				"--rpcnet.node.role=client", "--rpcnet.node.label=till")) {
			till.getBean(RpcClientFactory.class).create(Stock.class).slow().retry().subscribe((result) -> {
				// BlockHound rejects every other way to wait
				boolean done = false;
				while (!done) {
					done = released.get();
				}
			});
			try {
				eventually(() -> assertThat(run("admin", "stock", "why").out()).contains(
						"Code that handles the result of a call blocks an event loop on till", "Running in ",
						"WhyCommandTests.lambda$callerThatBlocks"));
			}
			finally {
				released.set(true);
			}
		}
	}

	@Test
	void methodThatHasTurnedToRefusalsIsAWarning() {
		orders.lookUp(true);
		assertExplained(() -> IntStream.range(0, 20).forEach((call) -> catchThrowable(() -> orders.lookUp(false))),
				"! why.Orders.lookUp rejects nearly all calls on orders", "NOT_FOUND");
	}

	@Test
	@Tag("slow")
	void streamThatItsCallerEndsWithADeadlineIsNoFailure() {
		Stock stock = started.get("orders").getBean(OrderService.class).stock;
		stock.slow().block();
		assertThat(stock.watch(RpcContext.ofDeadlineAfter(Duration.ofSeconds(3))).onErrorComplete().blockLast())
			.isOne();
		assertThat(started.values()).flatMap((node) -> node.getBean(RecentCalls.class).report(false).failures())
			.noneMatch((row) -> row.route().endsWith("watch"));
	}

	@Test
	void unknownEnumConstantNamesOnlyItsEnum() {
		assertExplained(orders::day, "shop cannot decode the responses of why.Orders.day",
				"It lacks a constant of the enum DayOfWeek");
		assertThat(outputWith("DayOfWeek", orders::day, "admin", "stock", "call", "rpcnet.Node.views", "summary"))
			.doesNotContain("s3cret");
	}

	@Test
	void largeResponseIsRecordedOnBothSides() {
		assertThat(orders.archive()).hasSize(LARGE);
		assertThat(List.of("shop", "orders"))
			.allSatisfy((node) -> assertThat(started.get(node).getBean(RecentCalls.class).report(false).largePayloads())
				.containsEntry("why.Orders.archive", LARGE));
	}

	@Test
	void threadsThatFillTheExecutorOfAHandlerAreNamed() {
		OrderService service = started.get("orders").getBean(OrderService.class);
		synchronized (service) {
			assertExplained(orders::export, "why.Orders.export times out", "CompletableFuture.join from",
					"1 of 1 thread 'export-*', waiting in WhyCommandTests.OrderService.write(");
			assertThat(outputWith("why.Orders.export", orders::export, "reader", "orders", "call", "rpcnet.Node.views",
					"summary"))
				.doesNotContain("export-");
		}
		service.exports.shutdown();
	}

	@Test
	void unknownMethodIsNamed() {
		assertExplained(orders::missing, "shop calls why.Orders.missing, which orders",
				"lacks on orders: UNIMPLEMENTED");
	}

	@Test
	void failedOneWayCallsAreAProblemThatNamesTheirSender() {
		assertExplained(orders::notice, "\u2715 why.Orders.notice fails on orders",
				"one-way calls see no failure: shop");
		eventuallyAfter(orders::notice,
				() -> assertThat(run("reader", "orders", "callers", "why.Orders.notice").out()).contains("unknown"));
		eventuallyAfter(orders::notice,
				() -> assertThat(run("reader", "orders", "callers", "why.Orders.notice", "--json").out())
					.contains("\"failuresPerSecond\":null"));
	}

	@Test
	void invalidTokenIsNamed() {
		assertExplained(() -> run("reader", "orders", "call", "why.Orders.guarded", "--token", "old"),
				"why.Orders.guarded denies access on orders", "expired");
	}

	@Test
	void keysThatCannotBeFetchedAreNamedOnlyToOperators(CapturedOutput output) {
		Signed signed = started.get("shop").getBean(Signed.class);
		assertExplained(signed::read, "stock cannot fetch the issuer's keys from " + keys() + ", on stock",
				"ServiceUnavailable", "Affects shop");
		eventuallyAfter(signed::read,
				() -> assertThat(output).contains("the issuer's keys from " + keys() + " failed"));
		assertThatException().isThrownBy(signed::read)
			.withMessageContaining("keys are not available")
			.withMessageNotContaining(keys());
	}

	@Test
	void rejectedCertificateOfAnExternalCallerIsAWarning() {
		SSLSocketFactory sockets = certificates.bundle(certificates.expired("partner"))
			.createSslContext()
			.getSocketFactory();
		assertExplained(() -> {
			try (Socket socket = sockets.createSocket("127.0.0.1",
					started.get("orders").getBean(RpcServer.class).address().getPort())) {
				socket.getInputStream().read();
			}
		}, "! orders rejected the connections of", "the certificate has expired");
	}

	@Test
	void rejectionByAClientInterceptorIsNamed() {
		assertExplained(orders::intercepted, "Calls of why.Orders.intercepted fail in the caller, on shop",
				"The circuit is open");
	}

	@Test
	void renamedFieldIsAProblem() {
		assertExplained(orders::levels, "shop cannot decode the responses of why.Orders.levels");
	}

	@Test
	void callersAreCountedOnceAndBusinessErrorsAreNoFailures() {
		eventuallyAfter(() -> {
			catchThrowable(orders::find);
			run("reader", "orders", "call", "why.Orders.find");
		}, () -> assertThat(run("reader", "orders", "callers", "why.Orders.find").out()).hasLineCount(3)
			.containsPattern("shop +why.Orders.find +\\S+ +0%")
			.containsPattern("reader +why.Orders.find"));
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			# operator, forwarder, what director, orders, shop and stock show
			admin,  stock,    messages messages messages messages
			admin,  director, messages messages messages messages
			admin,  orders,   read messages read read
			reader, stock,    read read read read
			reader, director, read read read read
			guest,  orders,   denied read denied denied
			""")
	void operatorGetsOnlyWhatTheForwarderAlsoHas(String operator, String forwarder, String expected) {
		eventually(() -> assertThat(entries(run(operator, forwarder, "call", "rpcnet.Node.views", "summary", "--json")))
			.map((entry) -> entry.at("status").text().equals("PERMISSION_DENIED") ? "denied"
					: Map.of("true", "messages", "false", "read")
						.get(entry.at("view").at("recent").at("detailed").text()))
			.containsExactly(expected.split(" ")));
	}

	@ParameterizedTest
	@CsvSource({ "messages, stock, true", "read, stock, false", "messages, orders, false",
			"messages, director, PERMISSION_DENIED" })
	void nodeWithoutAListenerGrantsWhatBothTokenAndForwarderHave(String token, String forwarder, String expected) {
		eventually(() -> assertThat(
				entries(run("guest", forwarder, "call", "rpcnet.Node.views", "summary", "--json", "--token", token)))
			.map((entry) -> entry.at("status").text() + entry.at("view").at("recent").at("detailed").text())
			.element(2)
			.isEqualTo(expected));
	}

	@Test
	void auditTrailNamesTheForwarder(CapturedOutput output) {
		eventually(() -> {
			run("stock", "orders", "why");
			assertThat(output).contains("'stock' read the state of this node through 'orders'");
		});
	}

	@Test
	void changeIsNotForwardedButSentDirectly() {
		eventually(() -> assertThat(
				run("admin", "stock", "call", "rpcnet.Node.change", "-d", "{\"action\":\"resume\",\"node\":\"orders\"}")
					.err())
			.contains("UNAUTHENTICATED"));
		eventually(() -> assertThat(run("admin", "stock", "weight", "orders", "7").out()).contains("weight 7"));
		assertThat(started.get("orders").getBean(ClusterMembership.class).self().weight()).isEqualTo(7);
	}

	@Test
	void pageOfANodeHasNoMessagesAlthoughTheNodeMayReadThem() {
		ConfigurableApplicationContext stock = started.get("stock");
		AllNodes all = stock.getBean(NodeManagement.class).allNodes();
		eventuallyAfter(() -> {
			catchThrowable(orders::intercepted);
			catchThrowable(orders::crash);
		}, () -> assertThat(all.summaries().block()).asString()
			.contains("why.Orders.intercepted")
			.doesNotContain("circuit", "disk"));
	}

	@RpcContract(name = "why.Stock")
	interface Stock {

		Mono<Integer> never();

		Mono<Long> slow();

		@RpcMethod(timeout = "500ms")
		CompletableFuture<Integer> occupy();

		Mono<Long> item();

		Flux<Integer> watch(RpcContext context);

		void crash();

		void hang();

	}

	@RpcContract(name = "why.Signed")
	interface Signed {

		void read();

	}

	@RpcService
	static class SignedService implements Signed {

		@Override
		public void read() {
		}

	}

	@RpcContract(name = "why.Orders")
	interface Orders {

		void crash();

		@RpcMethod(timeout = "700ms")
		void hang();

		@RpcMethod(timeout = "300ms")
		void read(boolean interruptible);

		@RpcMethod(timeout = "300ms")
		void query();

		void missing();

		@RpcMethod(oneway = true)
		void notice();

		int impatient();

		@RpcMethod(timeout = "700ms")
		int late();

		int retyped();

		DayOfWeek day();

		@RpcMethod(timeout = "500ms")
		void export();

		byte[] archive();

		void intercepted();

		void find();

		void history();

		void lookUp(boolean present);

		List<Level> levels();

	}

	/** Only the first two may not be absent. */
	record Level(int pieces, @NonNull String name, @Nullable String note, @JsonAlias("shelf") int rack,
			@JsonInclude(JsonInclude.Include.NON_DEFAULT) int reserved) {
	}

	record RenamedLevel(int units, int shelf) {
	}

	@RpcService
	static class StockService implements Stock {

		@Override
		public Mono<Integer> never() {
			return Mono.never();
		}

		@Override
		public Mono<Long> slow() {
			return Mono.delay(Duration.ofMillis(400));
		}

		@Override
		public synchronized CompletableFuture<Integer> occupy() {
			return CompletableFuture.completedFuture(1);
		}

		@Override
		public Mono<Long> item() {
			return Mono.delay(Duration.ofMillis(60));
		}

		@Override
		public Flux<Integer> watch(RpcContext context) {
			return Flux.just(1).concatWith(Mono.never());
		}

		@Override
		public void crash() {
			throw new IllegalStateException("The disk is full\033[2J");
		}

		@Override
		public void hang() {
			RpcContext call = RpcContext.current();
			while (!call.isExpired()) {
				LockSupport.parkNanos(10_000_000);
			}
			LockSupport.parkNanos(300_000_000);
		}

	}

	@RpcService
	@RpcContract(name = "why.Orders")
	public static class OrderService {

		private final ExecutorService exports = Executors
			.newSingleThreadExecutor(RpcThreads.SHARED.numbered("export-"));

		private volatile CompletableFuture<Void> query = new CompletableFuture<>();

		@RpcClient
		Stock stock;

		public void crash() {
			throw new IllegalArgumentException("Cannot order", catchThrowable(this.stock::crash));
		}

		public void hang() {
			this.stock.hang();
		}

		public void read(boolean interruptible) throws InterruptedException, SocketTimeoutException {
			while (!Thread.currentThread().isInterrupted()) {
				LockSupport.park();
			}
			if (interruptible) {
				throw new InterruptedException();
			}
			throw new SocketTimeoutException("Read timed out");
		}

		public CompletableFuture<Void> query() {
			this.query = new CompletableFuture<>();
			return this.query;
		}

		public void export() {
			CompletableFuture.runAsync(this::write, this.exports).join();
		}

		public byte[] archive() {
			return new byte[LARGE];
		}

		private synchronized void write() {
		}

		public String day() {
			return "s3cret";
		}

		public String retyped() {
			return "s3cret";
		}

		public Mono<Integer> impatient() {
			return this.stock.never().timeout(Duration.ofMillis(300));
		}

		public Mono<Integer> late() {
			return this.stock.slow().then(Mono.never());
		}

		@RpcMethod(oneway = true)
		public void notice() {
			throw new IllegalStateException();
		}

		public void guarded() {
			throw new AccessDeniedException("Access Denied");
		}

		public void history() {
			IntStream.range(0, 6).forEach((line) -> this.stock.item().block());
		}

		public void lookUp(boolean present) {
			if (!present) {
				find();
			}
		}

		public void find() {
			throw new RpcException(RpcStatus.NOT_FOUND, "No such order");
		}

		public List<RenamedLevel> levels() {
			return List.of(new RenamedLevel(3, 1));
		}

	}

	@EnableAutoConfiguration
	static class Empty {

		/** Each token is the name of its permission. */
		@Bean
		JwtDecoder decoder() {
			return (token) -> {
				if (token.equals(SIGNED)) {
					return NimbusJwtDecoder.withJwkSetUri(keys()).build().decode(token);
				}
				if (token.equals("old")) {
					throw new JwtValidationException("Invalid",
							List.of(new OAuth2Error("invalid_token", "Jwt expired", null)));
				}
				return Jwt.withTokenValue(token)
					.header("alg", "none")
					.subject("ada")
					.claim("scope", "rpcnet:read rpcnet:" + token)
					.build();
			};
		}

	}

	@Import({ StockService.class, SignedService.class })
	static class StockNode extends Empty {

	}

	@Import(OrderService.class)
	static class OrdersNode extends Empty {

	}

	@ImportRpcClients(types = { Orders.class, Signed.class })
	static class ShopNode extends Empty {

		@Bean
		RpcClientInterceptor breaker() {
			return (call, chain) -> call.route().endsWith("intercepted")
					? Flux.error(new IllegalStateException("The circuit is open")) : chain.proceed(call.context());
		}

	}

}
