package io.rpcnet.benchmarks.chaos;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.rpcnet.benchmarks.harness.Arguments;
import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.benchmarks.harness.Jvm;
import io.rpcnet.benchmarks.harness.LocalCluster;
import io.rpcnet.benchmarks.harness.NodeProcess;
import io.rpcnet.benchmarks.harness.Observing;
import io.rpcnet.benchmarks.harness.OpenLoop;
import io.rpcnet.benchmarks.harness.Surroundings;
import io.rpcnet.benchmarks.harness.Tool;

/**
 * Kills and freezes processes of a cluster while it is called, and finds out which
 * promises to its callers that breaks.
 *
 * @since 0.1.0
 */
public final class Chaos extends Tool {

	/** In the order in which they are disturbed, again and again. */
	private static final List<String> NODES = List.of("worker-1", "worker-2", "director-1", "director-2", "worker-3",
			"worker-4");

	/** Behind a balancer, only directors are disturbed. */
	private static final List<String> DIRECTORS = List.of("director-1", "director-2", "director-3");

	private static final List<String> WORKERS = List.of("worker-1", "worker-2", "worker-3");

	private static final Duration JOINING = Duration.ofSeconds(60);

	private static final Duration WARM_UP = Duration.ofSeconds(10);

	/** How long calls still count as disturbed when the node is back. */
	private static final Duration RECOVERY = Duration.ofSeconds(1);

	/** The time between two disturbances. */
	private static final Duration REST = Duration.ofSeconds(3);

	private final int perSecond;

	private final List<Disturbance> plan;

	/** The configuration of the balancer, or null without one. */
	private final @Nullable Path balancer;

	private final Path director;

	private final Path json;

	private final Map<String, Object> root = Surroundings.describe();

	private volatile boolean over;

	private Chaos(Arguments given) {
		super("chaos");
		this.perSecond = given.number("--rate", 100_000, 300);
		this.balancer = given.has("--haproxy") ? Path.of(given.text("--haproxy", "")) : null;
		this.director = Path.of(given.text("--director", "sample-director.jar"));
		Disturbance[] usual = { Disturbance.KILL, Disturbance.SHORT_STOP, Disturbance.LONG_STOP };
		Disturbance[] balanced = { Disturbance.KILL, Disturbance.RESTART };
		List<Disturbance> kinds = given.some("--only", (this.balancer != null) ? balanced : usual);
		boolean quick = given.has("--quick");
		this.plan = ((this.balancer != null) ? balancedPlan(quick) : plan(quick)).filter(kinds::contains).toList();
		this.json = Path.of(given.text("--json", "chaos.json"));
	}

	private static Stream<Disturbance> plan(boolean quick) {
		Disturbance kill = Disturbance.KILL;
		Disturbance pause = Disturbance.SHORT_STOP;
		Disturbance freeze = Disturbance.LONG_STOP;
		List<Disturbance> half = List.of(kill, kill, pause, kill, pause, kill, freeze, kill, pause);
		return quick ? Stream.of(kill, freeze, kill, pause) : Stream.of(half, half).flatMap(List::stream);
	}

	private static Stream<Disturbance> balancedPlan(boolean quick) {
		List<Disturbance> both = List.of(Disturbance.KILL, Disturbance.RESTART);
		return quick ? both.stream() : Stream.of(both, both, both).flatMap(List::stream);
	}

	/**
	 * Measure and print.
	 * @param arguments the options of {@code benchmarks/chaos}
	 * @throws Exception if that is not possible
	 */
	public static void main(String[] arguments) throws Exception {
		run("chaos", arguments, (given) -> new Chaos(new Arguments(given, Set.of("--quick"),
				Set.of("--rate", "--only", "--haproxy", "--director", "--json"))));
	}

	@Override
	protected void measure(Certificates certificates) throws Exception {
		System.out.println(Surroundings.head(this.root));
		try (LocalCluster cluster = new LocalCluster("chaos")) {
			List<String> settings = new ArrayList<>(cluster.development());
			settings.addAll(List.of(Observing.TRACERS, ChaosLoad.deadline()));
			if (this.balancer != null) {
				measureBalanced(cluster, settings, this.balancer);
			}
			else {
				for (String label : NODES) {
					add(cluster, label, settings);
				}
				cluster.start();
				try (ChaosCalls calls = new ChaosCalls(cluster, settings, null)) {
					calls.await(NODES, JOINING);
					measure(calls, cluster, NODES);
				}
			}
		}
		write(this.root, this.json);
	}

	private void measureBalanced(LocalCluster cluster, List<String> settings, Path configuration) throws Exception {
		Map<Integer, Integer> ports = new LinkedHashMap<>();
		for (String label : DIRECTORS) {
			int port = NodeProcess.freePort();
			int http = NodeProcess.freePort();
			ports.put(port, http);
			List<String> all = new ArrayList<>(cluster.development());
			all.addAll(List.of("--spring.profiles.active=dev", "--rpcnet.director.forward=chaos.Worker",
					"--rpcnet.server.port=" + port, "--server.port=" + http));
			cluster.add(label, List.of("-jar", this.director.toString()), all);
		}
		for (String label : WORKERS) {
			add(cluster, label, settings);
		}
		cluster.start();
		try (Balancer balancer = Balancer.start(configuration, cluster.directory(), ports);
				ChaosCalls calls = new ChaosCalls(cluster, settings, balancer.address())) {
			calls.await(cluster.labels(), JOINING);
			measure(calls, cluster, DIRECTORS);
		}
	}

	private static void add(LocalCluster cluster, String label, List<String> settings) throws IOException {
		boolean worker = label.startsWith("worker");
		Class<?> application = worker ? ChaosWorker.class : ChaosDirector.class;
		List<String> all = new ArrayList<>(settings);
		all.addAll(List.of("--spring.main.banner-mode=off", "--spring.jmx.enabled=false",
				"--spring.grpc.server.enabled=false", "--logging.level.io.rpcnet.benchmarks=INFO",
				"--rpcnet.node.role=" + (worker ? "worker" : "director"), "--chaos.directory=" + cluster.directory()));
		cluster.add(label, List.of("-cp", Jvm.CLASS_PATH, application.getName()), all);
	}

	private void measure(ChaosCalls calls, LocalCluster cluster, List<String> disturbed) throws Exception {
		new ChaosLoad(calls).run(this.perSecond, (nanos) -> nanos < WARM_UP.toNanos());
		System.out.printf("%d calls/s, while processes are disturbed %d times%n%n", this.perSecond, this.plan.size());
		ChaosLoad load = new ChaosLoad(calls);
		Thread disturbances = new Thread(() -> disturb(cluster, disturbed, calls, load), "disturbances");
		disturbances.start();
		attempt("the load", () -> {
			OpenLoop.Result result = load.run(this.perSecond, (nanos) -> !this.over);
			this.root.put("load", result);
			System.out.printf("%nlag of the load, p99: %.1f ms%n", result.lagP99Micros() / 1000);
		});
		disturbances.join();
		print(calls, load, Executions.count(cluster.directory()));
	}

	private void disturb(LocalCluster cluster, List<String> disturbed, ChaosCalls calls, ChaosLoad load) {
		List<Map<String, Object>> disturbances = new ArrayList<>();
		this.root.put("disturbances", disturbances);
		for (int i = 0; i < this.plan.size(); i++) {
			Disturbance disturbance = this.plan.get(i);
			String label = disturbed.get(i % disturbed.size());
			attempt("%s of %s".formatted(disturbance, label), () -> {
				TimeUnit.NANOSECONDS.sleep(REST.toNanos());
				load.disturbedBy(disturbance);
				long begin = System.nanoTime();
				String process = calls.processOf(label);
				disturbance.happenTo(Objects.requireNonNull(cluster.nodes().get(label)), cluster.seeds());
				if (disturbance == Disturbance.KILL || disturbance == Disturbance.RESTART) {
					calls.awaitEnd(label, process, JOINING);
				}
				calls.await(List.of(label), JOINING);
				double seconds = (System.nanoTime() - begin) / 1e9;
				TimeUnit.NANOSECONDS.sleep(RECOVERY.toNanos());
				System.out.printf("%-12s %-12s back after %.1f s%n", disturbance, label, seconds);
				disturbances.add(Map.of("disturbance", disturbance, "node", label, "secondsToReturn", seconds));
			});
			load.disturbedBy(Disturbance.NONE);
		}
		this.over = true;
	}

	private void print(ChaosCalls calls, ChaosLoad load, Map<Integer, Integer> executions) {
		List<Integer> others = executions.entrySet()
			.stream()
			.filter((call) -> !ChaosCalls.isOneWay(call.getKey()) && !ChaosCalls.isIdempotent(call.getKey()))
			.map(Map.Entry::getValue)
			.toList();
		ChaosReport report = load.report(others.size(), others.stream().filter((times) -> times > 1).count());
		List<ChaosReport.Promise> promises = new ArrayList<>(report.promises(
				(this.balancer != null) ? Set.of("ABORTED") : Set.of("ABORTED", "DEADLINE_EXCEEDED", "UNAVAILABLE")));
		promises.add(calls.oneWayPromise(executions));
		this.root.put("calls", report);
		this.root.put("promises", promises);
		System.out.printf("%n%s%n", report.table());
		load.printFailures();
		System.out.println();
		promises.forEach((promise) -> System.out.printf("%-7s %s: %s%n", promise.kept() ? "kept" : "BROKEN",
				promise.promise(), promise.found()));
		long broken = promises.stream().filter((promise) -> !promise.kept()).count();
		if (broken > 0) {
			problem("%d of %d promises are broken".formatted(broken, promises.size()));
		}
	}

}
