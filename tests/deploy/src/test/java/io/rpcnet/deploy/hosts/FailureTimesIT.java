package io.rpcnet.deploy.hosts;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcMethod;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeFailed;
import io.rpcnet.cluster.NodeJoined;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Measures what callers and members notice when workers die, freeze or lose the network,
 * for the table in the guide. The figures are in {@code target/failure-times.txt}. Needs
 * root and {@code iproute2}: {@code ./mvnw -Phosts verify}.
 */
@Tag("hosts")
class FailureTimesIT {

	private static final List<String> WORKERS = List.of("worker-1", "worker-2", "worker-3");

	private static final Path FIGURES = Path.of("target/failure-times.txt");

	private static final Duration TIMEOUT = Duration.ofMinutes(10);

	// As long as a call may take, and a little more
	private static final Duration LASTING = Duration.ofSeconds(12);

	@TempDir
	private static Path directory;

	private static SampleHosts nodes;

	private static ConfigurableApplicationContext client;

	private static Disposable load;

	private static final Queue<Call> calls = new ConcurrentLinkedQueue<>();

	private static final Map<String, Long> failed = new ConcurrentHashMap<>();

	private static final Map<String, Long> joined = new ConcurrentHashMap<>();

	@BeforeAll
	static void start() throws Exception {
		Files.deleteIfExists(FIGURES);
		nodes = new SampleHosts(directory, List.of("director-1", "worker-1", "worker-2", "worker-3"));
		nodes.start("director-1", Map.of());
		for (String worker : WORKERS) {
			startWorker(worker);
		}
		nodes.awaitHealthy("director-1", 3, TIMEOUT);
		client = nodes.client(Client.class);
		client.getBean(ClusterMembership.class).events().subscribe((event) -> {
			if (event instanceof NodeFailed) {
				failed.put(event.node().label(), System.nanoTime());
			}
			else if (event instanceof NodeJoined) {
				joined.put(event.node().label(), System.nanoTime());
			}
		});
		byte[] text = "some words".getBytes();
		load = Flux.interval(Duration.ofMillis(40))
			.onBackpressureDrop()
			.doOnNext((tick) -> call(true, client.getBean(Idempotent.class).count(text)))
			.doOnNext((tick) -> call(false, client.getBean(Other.class).count(text)))
			.subscribe();
		awaitCallsOfAll();
	}

	// A fifth of the calls takes 200 ms, so that some are always open
	private static void startWorker(String worker) throws Exception {
		nodes.start(worker, Map.of("SAMPLE_SLOW_SHARE", "0.2"));
	}

	private static void call(boolean idempotent, Mono<Map<String, Object>> call) {
		long start = System.nanoTime();
		call.map((counts) -> counts.get("worker").toString())
			.onErrorResume(RpcException.class, (ex) -> Mono.just(ex.status().name()))
			.subscribe((outcome) -> calls.add(new Call(idempotent, start, System.nanoTime(), outcome)));
	}

	private static void awaitCallsOfAll() {
		calls.clear();
		await().atMost(TIMEOUT)
			.until(() -> calls.stream().map(Call::outcome).collect(Collectors.toSet()).containsAll(WORKERS));
		calls.clear();
	}

	@AfterAll
	static void stop() throws Exception {
		if (client != null) {
			load.dispose();
			client.close();
		}
		if (nodes != null) {
			nodes.stop();
		}
	}

	@Test
	void killedWorker() throws Exception {
		long start = System.nanoTime();
		nodes.network().signal("worker-2", "KILL");
		awaitFailure(start, "worker-2");
		startWorker("worker-2");
		report("killed", start, "worker-2");
	}

	@Test
	void frozenWorker() throws Exception {
		long start = System.nanoTime();
		nodes.network().signal("worker-2", "STOP");
		try {
			awaitFailure(start, "worker-2");
		}
		finally {
			nodes.network().signal("worker-2", "CONT");
		}
		report("frozen", start, "worker-2");
	}

	@Test
	void workerWithoutNetwork() throws Exception {
		long start = System.nanoTime();
		nodes.network().link("worker-2", "down");
		try {
			awaitFailure(start, "worker-2");
		}
		finally {
			nodes.network().link("worker-2", "up");
		}
		report("cut off", start, "worker-2");
	}

	@Test
	void allWorkersKilled() throws Exception {
		long start = System.nanoTime();
		for (String worker : WORKERS) {
			nodes.network().signal(worker, "KILL");
		}
		await().atMost(TIMEOUT)
			.pollInterval(Duration.ofMillis(200))
			.until(() -> nodes.run("health-check --endpoint=ready").status() != 0);
		write("all killed: director is not ready after %.1f s".formatted(seconds(start, System.nanoTime())));
		awaitFailure(start, "worker-2");
		for (String worker : WORKERS) {
			startWorker(worker);
		}
		report("all killed", start, "worker-2");
		await().atMost(TIMEOUT).until(() -> nodes.run("health-check --endpoint=ready").status() == 0);
	}

	private static void awaitFailure(long start, String worker) {
		await().pollDelay(LASTING).atMost(TIMEOUT).until(() -> failed.getOrDefault(worker, start) > start);
	}

	private static void report(String disturbance, long start, String worker) throws Exception {
		long mended = System.nanoTime();
		await().atMost(TIMEOUT).until(() -> joined.getOrDefault(worker, start) > start);
		List<Call> met = calls.stream().filter((call) -> call.end() > start && call.start() < mended).toList();
		write("%s: failed for members after %.1f s, back %.1f s after it was mended".formatted(disturbance,
				seconds(start, failed.get(worker)), seconds(mended, joined.get(worker))));
		for (boolean idempotent : new boolean[] { true, false }) {
			List<Call> some = met.stream().filter((call) -> call.idempotent() == idempotent).toList();
			Map<String, Long> outcomes = new HashMap<>(some.stream()
				.map(Call::outcome)
				.collect(Collectors.groupingBy(Function.identity(), Collectors.counting())));
			outcomes.keySet().removeAll(WORKERS);
			write("    %s: %d calls, slowest %.1f s, the last that was affected began after %.1f s, failed %s"
				.formatted(idempotent ? "idempotent" : "other", some.size(),
						some.stream().mapToDouble(Call::seconds).max().orElseThrow(),
						some.stream()
							.filter((call) -> call.seconds() > 1 || !WORKERS.contains(call.outcome()))
							.mapToDouble((call) -> seconds(start, call.start()))
							.max()
							.orElse(0),
						outcomes));
			if (!disturbance.startsWith("all")) {
				assertThat(outcomes.keySet())
					.isSubsetOf(idempotent ? List.of() : List.of("ABORTED", "DEADLINE_EXCEEDED"));
			}
		}
		nodes.awaitHealthy("director-1", 3, TIMEOUT);
		awaitCallsOfAll();
	}

	private static double seconds(long from, long to) {
		return (to - from) / 1e9;
	}

	private static void write(String line) throws Exception {
		Files.writeString(FIGURES, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
	}

	/**
	 * A call that has ended.
	 *
	 * @param idempotent whether it may be repeated
	 * @param start when it began
	 * @param end when it ended
	 * @param outcome the worker that answered, or the status
	 */
	record Call(boolean idempotent, long start, long end, String outcome) {

		double seconds() {
			return FailureTimesIT.seconds(this.start, this.end);
		}

	}

	@RpcContract(name = "text.WordCount")
	interface Idempotent {

		@RpcMethod(idempotent = true)
		Mono<Map<String, Object>> count(byte[] text);

	}

	@RpcContract(name = "text.WordCount")
	interface Other {

		Mono<Map<String, Object>> count(byte[] text);

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = { Idempotent.class, Other.class })
	static class Client {

	}

}
