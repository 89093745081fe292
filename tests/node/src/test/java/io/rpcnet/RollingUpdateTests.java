package io.rpcnet;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.client.ImportRpcClients;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a cluster whose workers are replaced, one by one, by those of a version with
 * more methods, while 200 calls a second use the new methods.
 */
@Tag("slow")
class RollingUpdateTests {

	// The load needs at least 20 seconds for its 4,000 calls
	private static final Duration LOAD_TIMEOUT = Duration.ofMinutes(2);

	private static final int WORKERS = 3;

	private static final Map<String, AtomicInteger> answered = new ConcurrentHashMap<>();

	private static final AtomicInteger noted = new AtomicInteger();

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withTls();

	private final List<String> failures = new CopyOnWriteArrayList<>();

	private final AtomicInteger sent = new AtomicInteger();

	private volatile boolean loading = true;

	// The first node creates the keys for all
	@TempDir
	private static Path folder;

	@AfterEach
	void stopLoad() {
		this.loading = false;
	}

	@Test
	void noCallFailsWhileOneWorkerHasItsMethodAndAllShareThemAfterwards() {
		ConfigurableApplicationContext director = run(Director.class, "director", "director",
				"--rpcnet.director.forward=*", "--rpcnet.client.load-balancing.slow-start=1s");
		NewOrders member = director.getBean(NewOrders.class);
		NewOrders outside = run(Director.class, "director", "client", "--rpcnet.node.role=client",
				"--rpcnet.cluster.enabled=false", "--rpcnet.client.directors=127.0.0.1:" + port(director, "server"))
			.getBean(NewOrders.class);
		List<ConfigurableApplicationContext> older = new ArrayList<>();
		for (int i = 0; i < WORKERS; i++) {
			older.add(worker(OldWorker.class, director, "old-" + i));
		}
		worker(NewWorker.class, director, "new-0");
		awaitAnswer(member);
		awaitAnswer(outside);
		noted.set(0);
		CompletableFuture<Void> load = Flux.interval(Duration.ofMillis(10))
			.takeWhile((n) -> this.loading)
			.onBackpressureDrop()
			.flatMap((n) -> call(member, n).and(call(outside, n)), Integer.MAX_VALUE)
			.then()
			.toFuture();
		for (int i = 0; i < WORKERS; i++) {
			worker(NewWorker.class, director, "new-" + (i + 1));
			older.get(i).close();
		}
		answered.clear();
		Awaitility.await()
			.atMost(LOAD_TIMEOUT)
			.until(() -> answered.values().stream().mapToInt(AtomicInteger::get).sum() > 4000);
		// A cancelled one-way call may arrive without being counted as sent
		stopLoad();
		assertThat(load).succeedsWithin(SOON);
		assertThat(this.failures).isEmpty();
		assertThat(answered).hasSize(WORKERS + 1);
		assertThat(Collections.min(answered.values(), (one, other) -> one.get() - other.get()).get()).as(answered + "")
			.isGreaterThan(4000 / (WORKERS + 1) * 2 / 3);
		Awaitility.await().atMost(SOON).untilAsserted(() -> assertThat(noted).hasValue(this.sent.get()));
	}

	private Mono<Void> call(NewOrders orders, long n) {
		Mono<?> call = (n % 4 == 0) ? orders.note("n").doOnSuccess((done) -> this.sent.incrementAndGet()) : orders
			.cancel("1")
			.doOnNext((worker) -> answered.computeIfAbsent(worker, (key) -> new AtomicInteger()).incrementAndGet());
		return call.doOnError((ex) -> this.failures.add(ex.toString())).onErrorComplete().then();
	}

	private static void awaitAnswer(NewOrders orders) {
		Awaitility.await().atMost(SOON).ignoreExceptions().until(() -> orders.cancel("1").block(SOON) != null);
	}

	private ConfigurableApplicationContext worker(Class<?> application, ConfigurableApplicationContext director,
			String label) {
		return run(application, "worker", label, "--integration.seeds=127.0.0.1:" + port(director, "cluster"),
				"--test.label=" + label);
	}

	private static String port(ConfigurableApplicationContext application, String listener) {
		return application.getEnvironment().getRequiredProperty("local.rpcnet." + listener + ".port");
	}

	private ConfigurableApplicationContext run(Class<?> application, String configuration, String label,
			String... more) {
		List<String> arguments = new ArrayList<>(List.of(more));
		arguments.add("--spring.config.location=classpath:/integration/" + configuration + "/");
		arguments.add("--integration.certificates=" + folder.resolve("certificates"));
		arguments.add("--rpcnet.node.label=" + label);
		return this.nodes.start(application, arguments.toArray(String[]::new));
	}

	@RpcContract(name = "rolling.Orders")
	interface Orders {

		Mono<String> place(String article);

	}

	@RpcContract(name = "rolling.Orders")
	interface NewOrders extends Orders {

		Mono<String> cancel(String id);

		@RpcMethod(oneway = true)
		Mono<Void> note(String text);

	}

	@RpcService
	static class OrderService implements Orders {

		@Override
		public Mono<String> place(String article) {
			return Mono.just(article);
		}

	}

	@RpcService
	static class NewOrderService implements NewOrders {

		private final String label;

		NewOrderService(@Value("${test.label}") String label) {
			this.label = label;
		}

		@Override
		public Mono<String> place(String article) {
			return Mono.just(article);
		}

		@Override
		public Mono<String> cancel(String id) {
			return Mono.just(this.label);
		}

		@Override
		public Mono<Void> note(String text) {
			noted.incrementAndGet();
			return Mono.empty();
		}

	}

	@EnableAutoConfiguration
	@Import(OrderService.class)
	static class OldWorker {

	}

	@EnableAutoConfiguration
	@Import(NewOrderService.class)
	static class NewWorker {

	}

	@EnableAutoConfiguration
	@ImportRpcClients(types = NewOrders.class)
	static class Director {

	}

}
