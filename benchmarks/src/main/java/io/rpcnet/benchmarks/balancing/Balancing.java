package io.rpcnet.benchmarks.balancing;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import io.rpcnet.benchmarks.harness.Arguments;
import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.benchmarks.harness.Jvm;
import io.rpcnet.benchmarks.harness.ListedMembers;
import io.rpcnet.benchmarks.harness.Measurement;
import io.rpcnet.benchmarks.harness.OpenLoop;
import io.rpcnet.benchmarks.harness.Surroundings;
import io.rpcnet.benchmarks.harness.Tool;
import io.rpcnet.cluster.Node;

/**
 * Calls workers that are not alike, with both strategies in turn.
 *
 * @since 0.1.0
 */
public final class Balancing extends Tool {

	static final int WORKERS = 5;

	private static final int MILLIS = 20;

	private static final int[] OWN_ZONE = { 0, 1 };

	private static final Duration WARM_UP = Duration.ofSeconds(10);

	private static final Duration RECOVERY = Duration.ofSeconds(10);

	private static final int WEIGHED_CALLS = 2000;

	private final int rounds;

	private final Duration duration;

	private final int perSecond;

	private final Path json;

	private final Map<String, Object> root = Surroundings.describe();

	private final List<Jvm> workers = new ArrayList<>();

	private final List<Integer> ports = new ArrayList<>();

	/** The figures of each strategy, the default one first. */
	private final Map<BalancingPromise, List<List<Double>>> figures = new EnumMap<>(BalancingPromise.class);

	private Balancing(Arguments given) {
		super("balancing");
		this.rounds = given.number("--rounds", 99, 3);
		this.duration = Duration.ofSeconds(given.number("--seconds", 600, 8));
		this.perSecond = given.number("--rate", 100_000, 300);
		this.json = Path.of(given.text("--json", "balancing.json"));
	}

	/**
	 * Measure and print.
	 * @param arguments the options of {@code benchmarks/balancing}
	 * @throws Exception if that is not possible
	 */
	public static void main(String[] arguments) throws Exception {
		run("balancing", arguments, (given) -> new Balancing(
				new Arguments(given, Set.of(), Set.of("--rounds", "--seconds", "--rate", "--json"))));
	}

	@Override
	protected void measure(Certificates certificates) throws Exception {
		System.out.println(Surroundings.head(this.root));
		Runtime.getRuntime().addShutdownHook(new Thread(() -> this.workers.forEach(Jvm::close)));
		for (int i = 0; i < WORKERS; i++) {
			Jvm worker = BalancedWorker.start(i, certificates);
			this.workers.add(worker);
			this.ports.add(worker.ask("start", Integer.class));
			answerIn(i, MILLIS);
		}
		members((i) -> worker(i).build());
		String strategy = "--rpcnet.client.load-balancing.strategy=";
		try (BalancedCaller cost = new BalancedCaller(certificates, strategy + "p2c");
				BalancedCaller connections = new BalancedCaller(certificates, strategy + "least-connections");
				BalancedCaller zoned = new BalancedCaller(certificates, "--rpcnet.node.zone=0",
						"--rpcnet.client.load-balancing.prefer-zone=true")) {
			List<BalancedCaller> callers = List.of(cost, connections);
			for (BalancedCaller caller : List.of(cost, connections, zoned)) {
				caller.warmUp(this.perSecond, WARM_UP);
			}
			for (int round = 0; round < this.rounds; round++) {
				for (BalancedCaller caller : callers) {
					slow(caller);
				}
				for (BalancedCaller caller : callers) {
					broken(caller);
				}
			}
			// Afterwards, because workers that leave for these rounds
			// return in slow start
			for (int round = 0; round < this.rounds; round++) {
				weights(callers, BalancingPromise.WEIGHT, 1000);
			}
			weights(callers, BalancingPromise.WEIGHT_AT_LOW_RATE, 10);
			zones(List.of(zoned, connections));
		}
		print();
		write(this.root, this.json);
	}

	private Node.Builder worker(int number) {
		return ListedMembers.worker("worker-" + number, "benchmarks.Work", "127.0.0.1:" + this.ports.get(number));
	}

	private static void members(IntFunction<Node> worker) {
		BalancedCaller.MEMBERS.set(IntStream.range(0, WORKERS).mapToObj(worker).toList());
	}

	private void answerIn(int worker, int millis) throws IOException {
		this.workers.get(worker).order("answer " + millis);
	}

	private void slow(BalancedCaller caller) throws Exception {
		answerIn(0, 10 * MILLIS);
		add(BalancingPromise.SLOW_LATENCY, caller.call(this.perSecond, this.duration).p99Micros() / 1000);
		add(BalancingPromise.SLOW_SHARE, caller.share(0));
		answerIn(0, MILLIS);
	}

	private void broken(BalancedCaller caller) throws Exception {
		answerIn(0, 0);
		OpenLoop.Result result = caller.call(this.perSecond, this.duration);
		add(BalancingPromise.BROKEN, 100.0 * result.failed() / result.begun());
		answerIn(0, MILLIS);
		caller.call(this.perSecond, RECOVERY);
		caller.call(this.perSecond, this.duration);
		add(BalancingPromise.RECOVERED, caller.share(0));
	}

	private void weights(List<BalancedCaller> callers, BalancingPromise promise, int perSecond) throws Exception {
		BalancedCaller.MEMBERS.set(List.of(worker(0).weight(1).build(), worker(1).weight(9).build()));
		together(callers, (caller) -> caller.call(perSecond, Duration.ofSeconds(WEIGHED_CALLS / perSecond)));
		callers.forEach((caller) -> add(promise, caller.share(0)));
		members((i) -> worker(i).build());
	}

	private void zones(List<BalancedCaller> callers) throws Exception {
		members((i) -> worker(i).zone((i < OWN_ZONE.length) ? "0" : "1").build());
		together(callers, (caller) -> caller.call(this.perSecond, this.duration));
		callers.forEach((caller) -> add(BalancingPromise.ZONE, caller.share(OWN_ZONE)));
		for (int worker : OWN_ZONE) {
			this.workers.get(worker).say("stop");
		}
		List<OpenLoop.Result> results = together(callers, (caller) -> caller.call(this.perSecond, this.duration));
		results.forEach((result) -> add(BalancingPromise.ZONE_STOPPED, result.failed()));
	}

	/** Let all callers call at the same time. */
	private static List<OpenLoop.Result> together(List<BalancedCaller> callers, Load load) {
		List<CompletableFuture<OpenLoop.Result>> running = callers.stream()
			.map((caller) -> CompletableFuture.supplyAsync(() -> {
				try {
					return load.run(caller);
				}
				catch (InterruptedException ex) {
					throw new IllegalStateException(ex);
				}
			}, (task) -> new Thread(task, "load").start()))
			.toList();
		return running.stream().map(CompletableFuture::join).toList();
	}

	/** Add a figure of the strategy whose turn it is. */
	private void add(BalancingPromise promise, double figure) {
		List<List<Double>> both = this.figures.computeIfAbsent(promise,
				(added) -> List.of(new ArrayList<>(), new ArrayList<>()));
		both.get((both.get(0).size() > both.get(1).size()) ? 1 : 0).add(figure);
	}

	private void print() {
		System.out.print(format("%-58s%10s%20s  %s%n", "", "p2c", "least-connections", "promise of p2c"));
		this.figures.forEach((promise, both) -> {
			double cost = median(both.get(0));
			double connections = median(both.get(1));
			boolean kept = promise.isKept(cost, connections);
			Map<String, Object> result = new LinkedHashMap<>();
			result.put("p2c", both.get(0));
			result.put("least-connections", both.get(1));
			result.put("kept", kept);
			this.root.put(promise.name(), result);
			System.out.print(format("%-58s%10.1f%20.1f  %s: %s%n", promise, cost, connections, promise.goal(),
					kept ? "kept" : "BROKEN"));
			if (!kept) {
				attempt("'%s'".formatted(promise.toString().strip()), () -> {
					throw new IllegalStateException("the promise is " + promise.goal());
				});
			}
		});
	}

	private static double median(List<Double> rounds) {
		return Measurement.median(rounds.stream().mapToDouble(Double::doubleValue).sorted().toArray());
	}

	/**
	 * Something that a caller does for a while.
	 */
	private interface Load {

		OpenLoop.Result run(BalancedCaller caller) throws InterruptedException;

	}

}
