package io.rpcnet.cloud;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.MediaType;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.client.RestClient;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.cli.RpcNetCommand;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClient;
import io.rpcnet.internal.policy.CallPolicies;
import io.rpcnet.internal.wiring.ClientRuntime;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

/**
 * Tests the refresh of timeouts, retries and limits. A {@code client} node calls a worker
 * through a director.
 */
@ExtendWith(OutputCaptureExtension.class)
class PolicyRefreshTests {

	private static final Duration SOON = Duration.ofMinutes(1);

	private static final Path DOCS = Path.of("../../src-docs/src/docs");

	private static final String CONTRACT = "rpcnet.client.contracts[policy.Stock].";

	private static final String HANDLERS = "rpcnet.server.handlers.contracts[policy.Stock].";

	private static final String LIMIT = "max-concurrent-requests: ";

	@TempDir
	private static Path directory;

	private static ConfigurableApplicationContext worker;

	private static ConfigurableApplicationContext director;

	private static ConfigurableApplicationContext caller;

	private static StockService service;

	private static Stock stock;

	@BeforeAll
	static void start() throws IOException {
		worker = run("worker", StockService.class, "--rpcnet.node.tags.disk=fast",
				"--spring.main.web-application-type=servlet", "--rpcnet.http.contracts=policy.Stock",
				"--rpcnet.http.anonymous=policy.Stock");
		director = run("director", Base.class, "--rpcnet.node.role=director", "--rpcnet.director.forward=policy.*");
		caller = run("caller", Caller.class, "--rpcnet.node.role=client", "--rpcnet.cluster.enabled=true",
				"--rpcnet.client.directors=" + director.getBean(RpcServer.class).advertisedAddress(),
				"--spring.main.web-application-type=servlet");
		service = worker.getBean(StockService.class);
		stock = caller.getBean(Stock.class);
		await().atMost(SOON).ignoreExceptions().until(() -> stock.seconds().block() > 0);
	}

	/** Start a node with the configuration of the guide. */
	private static ConfigurableApplicationContext run(String name, Class<?> application, String... arguments)
			throws IOException {
		Path volume = Files.createDirectory(directory.resolve(name));
		mount(volume, "");
		Files.createSymbolicLink(volume.resolve("application.yml"), Path.of("..data/application.yml"));
		Path guide = Files.writeString(directory.resolve(name + ".yml"),
				Files.readString(DOCS.resolve("yaml/refresh.yml")).replace("/etc/policies", volume.toString()));
		return new SpringApplicationBuilder(Base.class, application).web(WebApplicationType.NONE)
			.properties("rpcnet.warnings.ignore=bypassed-filter-chain")
			.properties("spring.config.additional-location=file:" + guide, "spring.application.name=" + name,
					"rpcnet.node.label=" + name, "rpcnet.node.tags.run=${random.uuid}", "rpcnet.dev.enabled=true",
					"rpcnet.dev.directory=" + directory.resolve("dev"), "rpcnet.server.address=127.0.0.1",
					"rpcnet.server.port=0", "rpcnet.cluster.address=127.0.0.1", "rpcnet.cluster.port=0",
					"server.address=127.0.0.1", "server.port=0")
			.run(arguments);
	}

	/** Update a volume as Kubernetes does for a ConfigMap. */
	private static void mount(Path volume, String content) throws IOException {
		Path version = Files.createTempDirectory(volume, "..");
		Files.writeString(version.resolve("application.yml"), content);
		Files.move(Files.createSymbolicLink(volume.resolve("..data_tmp"), version), volume.resolve("..data"),
				StandardCopyOption.ATOMIC_MOVE);
	}

	private static void refresh(ConfigurableApplicationContext node, String... lines) throws IOException {
		mount(directory.resolve(node.getEnvironment().getProperty("spring.application.name")),
				"unrelated: 1\n" + String.join("\n", lines));
		node.getBean(ContextRefresher.class).refresh();
	}

	@AfterEach
	void reset() throws IOException {
		for (ConfigurableApplicationContext node : List.of(caller, director, worker)) {
			refresh(node);
		}
		service.release();
	}

	@AfterAll
	static void stop() {
		Stream.of(caller, director, worker).filter(Objects::nonNull).forEach(ConfigurableApplicationContext::close);
	}

	private static void assertCommandPrints(String command, String pattern) {
		Path dev = directory.resolve("dev");
		ProcessBuilder rpcnet = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-cp", System.getProperty("java.class.path"), RpcNetCommand.class.getName(), command, "--to",
				worker.getBean(RpcServer.class).advertisedAddress(), "--ca", dev + "/ca.pem", "--certificate",
				dev + "/node.pem", "--key", dev + "/node-key.pem")
			.redirectErrorStream(true);
		await().atMost(SOON)
			.untilAsserted(() -> assertThat(rpcnet.start().getInputStream()).asString(StandardCharsets.UTF_8)
				.containsPattern(pattern));
	}

	@Test
	void callThatTimedOutSucceedsAfterTheStepsOfTheGuide(CapturedOutput output) throws Exception {
		Mono<Long> slow = stock.slow();
		refresh(caller, "rpcnet.client.timeout: 50ms");
		assertThatException().isThrownBy(slow::block).withMessageContaining("policy.Stock.slow");
		mount(directory.resolve("caller"), "rpcnet.client.timeout: 1m");
		RestClient.create()
			.post()
			.uri("http://127.0.0.1:{port}/actuator/refresh", caller.getEnvironment().getProperty("local.server.port"))
			.contentType(MediaType.APPLICATION_JSON)
			.retrieve()
			.toBodilessEntity();
		assertThat(slow.block()).isZero();
		assertThat(output).contains("Applied 'rpcnet.client.timeout': 50ms -> 1m", "change its policy");
	}

	@Test
	@Tag("slow")
	void taggedClientFollowsAndRemovalRestoresTheAnnotation() throws IOException {
		Stock tagged = caller.getBean(Caller.class).tagged;
		refresh(caller, CONTRACT + "timeout: ${patience}", "patience: 1h");
		refresh(caller, CONTRACT + "timeout: ${patience}", "patience: 2h", CONTRACT + "tags.disk: none");
		assertThat(List.of(stock.seconds().block(), tagged.seconds().block())).allMatch((seconds) -> seconds > 3600);
		assertCommandPrints("policies", "policy.Stock.seconds +timeout +7200s +caller +\\Q" + CONTRACT
				+ "timeout, which overrides @RpcMethod(timeout = 60s)");
		refresh(caller);
		assertThat(tagged.seconds().block()).isLessThanOrEqualTo(60);
	}

	@Test
	void singleAttemptStopsRetriesInTheCallerAndInItsDirector() throws IOException {
		assertThat(executions()).as("each retries an interrupted call once").isEqualTo(4);
		refresh(caller, "rpcnet.client.retry.max-attempts: 1");
		assertThat(executions()).isOne();
		refresh(caller);
		refresh(director, "rpcnet.client.retry.max-attempts: 1");
		assertThat(executions()).isEqualTo(2);
	}

	private static int executions() {
		assertThatException().isThrownBy(stock::fail);
		return service.failures.getAndSet(0);
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(strings = { "rpcnet.client.attempt-timeout: soon", "rpcnet.client.retry.max-attempts: 0",
			"rpcnet.server." + LIMIT + 0, HANDLERS + "methods.hold." + LIMIT + -1 })
	void oneInvalidValueChangesNothing(String invalid, CapturedOutput output) throws IOException {
		CallPolicies policies = worker.getBean(ClientRuntime.class).policies();
		refresh(worker, "rpcnet.client.timeout: 1h", HANDLERS + LIMIT + 77, invalid);
		worker.getBean(ContextRefresher.class).refresh();
		assertThat(policies.client().current().timeout()).hasSeconds(10);
		assertThat(policies.view(0).toString()).doesNotContain("value=77");
		assertThat(output).containsOnlyOnce("still apply: '" + invalid.split(":")[0]);
		assertCommandPrints("why", "worker rejected new properties.*\\s+'\\Q" + invalid.split(":")[0]);
		refresh(worker);
		assertThat(policies.rejection()).isNull();
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(strings = { "rpcnet.server.", HANDLERS, HANDLERS + "methods.hold." })
	void lowerLimitCancelsNothing(String path) throws IOException {
		refresh(worker, path + LIMIT + 50);
		CompletableFuture<Long> held = hold(30);
		refresh(worker, path + LIMIT + 10);
		assertRejected("10 requests");
		service.release();
		assertThat(held).succeedsWithin(SOON).isEqualTo(30L);
	}

	private static CompletableFuture<Long> hold(int calls) {
		// A slot is freed just after its handler has ended
		CompletableFuture<Long> held = Flux.range(0, calls)
			.flatMap((call) -> stock.hold().retry(100))
			.count()
			.toFuture();
		await().atMost(SOON).until(() -> service.gate.currentSubscriberCount() == calls);
		return held;
	}

	private static void assertRejected(String limit) {
		assertThatException().isThrownBy(stock.hold()::block).withMessageContaining(limit);
	}

	@Test
	@Tag("slow")
	void thousandRefreshesLeakNoSlot() throws IOException {
		Random random = new Random(1);
		Disposable load = Flux.range(0, Integer.MAX_VALUE)
			.flatMap((call) -> Flux.merge(stock.hold(), stock.watch(), stock.seconds())
				.onErrorResume((ex) -> Mono.never())
				.take(Duration.ofMillis(10 + call % 30)), 8)
			.subscribe();
		List<String> paths = List.of("rpcnet.server.", HANDLERS, HANDLERS + "methods.hold.",
				HANDLERS + "methods.watch.");
		for (int i = 0; i < 1000; i++) {
			refresh(worker,
					paths.stream()
						.filter((path) -> random.nextBoolean())
						.map((path) -> path + LIMIT + (1 + random.nextInt(20)))
						.toArray(String[]::new));
		}
		load.dispose();
		for (String path : paths.subList(0, 3)) {
			await().atMost(SOON).until(() -> service.gate.currentSubscriberCount() == 0);
			refresh(worker, path + LIMIT + 5);
			hold(5);
			assertRejected("5 requests");
			service.release();
		}
	}

	@Test
	@Tag("slow")
	void openStreamKeepsItsDeadline() throws IOException {
		CompletableFuture<Long> stream = stock.watch().count().toFuture();
		await().atMost(SOON).until(() -> service.gate.currentSubscriberCount() == 1);
		refresh(caller, CONTRACT + "methods.watch.timeout: 100ms");
		assertThatException().isThrownBy(stock.watch()::blockLast);
		service.release();
		assertThat(stream).succeedsWithin(SOON).isEqualTo(1L);
	}

	@Test
	void unrelatedRefreshLogsNothingAndKeepsTheConnection(CapturedOutput output) throws IOException {
		String peer = stock.peer();
		refresh(director, "greeting: hello");
		assertThat(stock.peer()).isEqualTo(peer);
		assertThat(output).doesNotContain("CallPolicies");
	}

	@Test
	@Tag("slow")
	void overriddenAndMisspeltPropertiesAreNamed(CapturedOutput output) throws IOException {
		refresh(worker, "rpcnet.node.tags.disk: slow", "rpcnet.client.timout: 5s");
		assertThat(output).contains("'rpcnet.node.tags.disk' has changed, but its value from",
				"Did you mean 'rpcnet.client.timeout'?");
	}

	@Test
	@Tag("slow")
	void emptiedFileAndRemovedDocumentAreNamed(CapturedOutput output) throws IOException {
		refresh(worker, "rpcnet.client.timeout: 5s");
		mount(directory.resolve("worker"), "# rpcnet.client.timeout: 5s");
		worker.getBean(ContextRefresher.class).refresh();
		refresh(director, "---", "rpcnet.client.timeout: 5s");
		refresh(director);
		refresh(director, "---", "other: 1");
		assertThat(output).containsOnlyOnce("worker/application.yml] has changed, but Spring Cloud has kept")
			.containsOnlyOnce("director/application.yml] has changed");
	}

	@Test
	void spellingsOfAContractMergeAndAHugeTimeoutWorks() throws IOException {
		refresh(caller, "rpcnet.client.contracts.policystock.methods.seconds.timeout: 9999999d",
				CONTRACT + "methods.slow.timeout: 1h");
		assertThat(stock.seconds().block()).isGreaterThan(3600);
		assertThat(caller.getBean(ClientRuntime.class).policies().view(0).toString()).contains("value=3600s");
	}

	@Test
	void propertyThatAppliesToNoMethodIsNamed(CapturedOutput output) throws IOException {
		refresh(director, "rpcnet.client.timeout: 1s", "rpcnet.server." + LIMIT + 77);
		assertThat(output).containsOnlyOnce("applies to no method")
			.contains("'rpcnet.client.timeout' has changed, but applies to no method");
	}

	@Test
	@Tag("slow")
	void rejectedAccessRulesAreAProblem() throws IOException {
		refresh(worker, "rpcnet.security.default-rule: open");
		assertCommandPrints("why", "worker rejected new properties.*\\s.*rpcnet.security.default-rule");
	}

	@Test
	void callsOverHttpFollow() throws IOException {
		refresh(worker, "rpcnet.client.timeout: 2h");
		assertThat(RestClient.create()
			.post()
			.uri("http://127.0.0.1:{port}/rpc/policy.Stock/v1/seconds",
					worker.getEnvironment().getProperty("local.server.port"))
			.contentType(MediaType.APPLICATION_JSON)
			.body("{}")
			.retrieve()
			.body(Long.class)).isGreaterThan(3600);
	}

	@Test
	@Tag("slow")
	void guideListsTheRefreshableProperties(CapturedOutput output) throws IOException {
		List<MatchResult> rows = Pattern.compile("(?m)^\\|`(rpcnet\\.(?!security)[\\w.-]+)` .*")
			.matcher(Files.readString(DOCS.resolve("asciidoc/configuration-properties.adoc")))
			.results()
			.toList();
		assertThat(rows).hasSizeGreaterThan(80).allSatisfy((row) -> {
			String key = row.group(1);
			boolean marked = row.group().contains("*Refreshable.*");
			ConfigurableApplicationContext node = (marked && key.startsWith("rpcnet.client")) ? caller : worker;
			refresh(node, key + (marked ? ": 77" : ": 'no'"));
			assertThat(output.toString()
				.contains("'" + key + "' has changed, but "
						+ (key.matches("rpcnet.http.(contracts|anonymous)") ? "its value" : "needs a restart")))
				.as(key)
				.isNotEqualTo(marked);
			assertThat(node.getBean(ClientRuntime.class)
				.policies()
				.view(0)
				.toString()
				.matches(".*value=77(ms)?, source=" + key + ".*")).as(key).isEqualTo(marked);
		});
	}

	@RpcContract(name = "policy.Stock")
	interface Stock {

		@RpcMethod(timeout = "1m")
		Mono<Long> seconds();

		Mono<Long> slow();

		@RpcMethod(idempotent = true)
		void fail();

		@RpcMethod(timeout = "1m")
		Mono<Integer> hold();

		@RpcMethod(timeout = "1m")
		Flux<Integer> watch();

		String peer();

	}

	@RpcService
	static class StockService implements Stock {

		private final AtomicInteger failures = new AtomicInteger();

		private volatile Sinks.One<Integer> gate = Sinks.one();

		void release() {
			Sinks.One<Integer> open = this.gate;
			this.gate = Sinks.one();
			open.tryEmitValue(1);
		}

		@Override
		public Mono<Long> seconds() {
			return Mono.just(RpcContext.current().remaining().toSeconds());
		}

		@Override
		public Mono<Long> slow() {
			return Mono.delay(Duration.ofSeconds(1));
		}

		@Override
		public void fail() {
			this.failures.incrementAndGet();
			throw new RpcException(RpcStatus.ABORTED, "Interrupted");
		}

		@Override
		public Mono<Integer> hold() {
			return this.gate.asMono();
		}

		@Override
		public Flux<Integer> watch() {
			return hold().flux();
		}

		@Override
		public String peer() {
			return String.valueOf(RpcContext.current().peer());
		}

	}

	@EnableAutoConfiguration
	static class Base {

		@ConditionalOnWebApplication
		@Bean
		SecurityFilterChain chain(HttpSecurity http) {
			return http.csrf((csrf) -> csrf.disable()).build();
		}

	}

	@ImportRpcClients(types = Stock.class)
	static class Caller {

		@RpcClient(tags = "disk=fast")
		Stock tagged;

	}

}
