package io.rpcnet.benchmarks.restart;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import io.rpcnet.benchmarks.harness.Arguments;
import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.benchmarks.harness.Completion;
import io.rpcnet.benchmarks.harness.Failures;
import io.rpcnet.benchmarks.harness.LocalCluster;
import io.rpcnet.benchmarks.harness.NodeProcess;
import io.rpcnet.benchmarks.harness.OpenLoop;
import io.rpcnet.benchmarks.harness.SampleCalls;
import io.rpcnet.benchmarks.harness.Surroundings;
import io.rpcnet.benchmarks.harness.Tool;

/**
 * Restarts every process of a cluster of the samples, one by one, while it is called, and
 * counts the calls that fail.
 *
 * @since 0.1.0
 */
public final class RollingRestart extends Tool {

	private static final int DIRECTORS = 2;

	private static final int WORKERS = 4;

	private static final Duration JOINING = Duration.ofSeconds(60);

	private static final Duration WARM_UP = Duration.ofSeconds(10);

	private static final Duration DEADLINE = Duration.ofSeconds(10);

	/** Of so many calls one goes to a director. */
	private static final int TO_DIRECTOR = 10;

	private final int perSecond;

	private final Duration duration;

	private final Path director;

	private final Path worker;

	private final Path json;

	private final Map<String, Object> root = Surroundings.describe();

	private final AtomicInteger number = new AtomicInteger();

	private final AtomicInteger streams = new AtomicInteger();

	private final AtomicInteger failedStreams = new AtomicInteger();

	private final AtomicLong lastAnswer = new AtomicLong();

	private final AtomicLong longestStall = new AtomicLong();

	private final AtomicLong slowest = new AtomicLong();

	private final Failures failures = new Failures();

	private volatile String restarting = "nothing";

	private RollingRestart(Arguments given) {
		super("rolling-restart");
		this.perSecond = given.number("--rate", 100_000, 600);
		this.duration = Duration.ofSeconds(given.number("--seconds", 3600, 180));
		this.director = Path.of(given.text("--director", "sample-director.jar"));
		this.worker = Path.of(given.text("--worker", "sample-worker.jar"));
		this.json = Path.of(given.text("--json", "rolling-restart.json"));
	}

	/**
	 * Measure and print.
	 * @param arguments the options of {@code benchmarks/rolling-restart}
	 * @throws Exception if that is not possible
	 */
	public static void main(String[] arguments) throws Exception {
		run("rolling-restart", arguments, (given) -> new RollingRestart(
				new Arguments(given, Set.of(), Set.of("--rate", "--seconds", "--director", "--worker", "--json"))));
	}

	@Override
	protected void measure(Certificates certificates) throws Exception {
		System.out.println(Surroundings.head(this.root));
		try (LocalCluster cluster = new LocalCluster("rolling-restart")) {
			add(cluster, "director", this.director, DIRECTORS);
			add(cluster, "worker", this.worker, WORKERS);
			cluster.start();
			try (SampleCalls calls = new SampleCalls(cluster, cluster.development())) {
				calls.await(cluster.labels(), JOINING);
				measure(calls, cluster);
			}
		}
		write(this.root, this.json);
	}

	private static void add(LocalCluster cluster, String role, Path jar, int count) throws IOException {
		List<String> settings = new ArrayList<>(cluster.development());
		settings.addAll(List.of("--spring.profiles.active=dev", "--sample.slow-share=0.2"));
		for (int i = 1; i <= count; i++) {
			cluster.add(role + "-" + i, List.of("-jar", jar.toString()), settings);
		}
	}

	private void measure(SampleCalls calls, LocalCluster cluster) throws Exception {
		new OpenLoop((completion) -> call(calls, completion)).run(this.perSecond, WARM_UP, DEADLINE, this::outcome);
		this.longestStall.set(0);
		this.slowest.set(0);
		System.out.printf("%d calls/s for %d s, while each of %d processes is restarted by SIGTERM%n%n", this.perSecond,
				this.duration.toSeconds(), cluster.nodes().size());
		Thread restarts = new Thread(() -> restartAll(calls, cluster), "restarts");
		restarts.start();
		OpenLoop.Result result = new OpenLoop((completion) -> call(calls, completion)).run(this.perSecond,
				this.duration, DEADLINE, this::outcome);
		restarts.join();
		print(result, calls.droppedOneWayCalls());
	}

	private void call(SampleCalls calls, Completion completion) {
		int current = this.number.getAndIncrement();
		// One a second: a director takes four documents at a time, and one must do
		if (current % this.perSecond == 0) {
			this.streams.incrementAndGet();
			calls.analyze(new Streamed());
		}
		Completion observed = new Observed(completion);
		if (current % TO_DIRECTOR == 0) {
			calls.workers(observed);
		}
		else if (current % TO_DIRECTOR == 1) {
			// Its return is no answer
			calls.countOneWay(completion);
		}
		else {
			calls.count(observed);
		}
	}

	private OpenLoop.Outcome outcome(Throwable failure) {
		this.failures.add(this.restarting, failure);
		return OpenLoop.Outcome.FAILED;
	}

	private void restartAll(SampleCalls calls, LocalCluster cluster) {
		List<Map<String, Object>> restarts = new ArrayList<>();
		this.root.put("restarts", restarts);
		long slot = this.duration.toNanos() / (cluster.nodes().size() + 1);
		long begin = System.nanoTime();
		for (NodeProcess node : cluster.nodes().values()) {
			attempt("the restart of " + node.label(), () -> {
				restarts.add(restart(node, calls, cluster.seeds()));
				long left = begin + slot * restarts.size() - System.nanoTime();
				TimeUnit.NANOSECONDS.sleep(Math.max(0, left));
			});
		}
	}

	private Map<String, Object> restart(NodeProcess node, SampleCalls calls, String seeds) throws Exception {
		long begin = System.nanoTime();
		this.restarting = node.label() + " stops";
		String drained = node.stop();
		long stopped = System.nanoTime();
		this.restarting = node.label() + " starts";
		node.start(seeds);
		calls.await(List.of(node.label()), JOINING);
		long started = System.nanoTime();
		this.restarting = "nothing";
		System.out.printf("%-12s stopped in %5.1f s, started in %5.1f s: %s%n", node.label(), (stopped - begin) / 1e9,
				(started - stopped) / 1e9, drained);
		Map<String, Object> restart = new LinkedHashMap<>();
		restart.put("node", node.label());
		restart.put("secondsToStop", (stopped - begin) / 1e9);
		restart.put("secondsToStart", (started - stopped) / 1e9);
		restart.put("drained", drained);
		return restart;
	}

	private void print(OpenLoop.Result result, long dropped) {
		this.root.put("droppedOneWayCalls", dropped);
		this.root.put("calls", result);
		this.root.put("streams", this.streams.get());
		this.root.put("failedStreams", this.failedStreams.get());
		this.root.put("longestStallMillis", this.longestStall.get() / 1e6);
		this.root.put("slowestMillis", this.slowest.get() / 1e6);
		long failed = result.failed() + this.failedStreams.get() + dropped;
		System.out.printf("%n%-28s%d at %.0f/s, %d failed%n", "calls", result.begun(), result.offered(),
				result.failed());
		System.out.printf("%-28s%d, %d failed%n", "streams, warm-up included", this.streams.get(),
				this.failedStreams.get());
		System.out.printf("%-28s%d%n", "one-way calls dropped", dropped);
		System.out.printf("%-28s%.0f ms%n", "longest without an answer", this.longestStall.get() / 1e6);
		System.out.printf("%-28s%.1f / %.0f / %.0f / %.0f ms%n", "p50 / p99 / p99.9 / slowest",
				result.p50Micros() / 1000, result.p99Micros() / 1000, result.p999Micros() / 1000,
				this.slowest.get() / 1e6);
		System.out.printf("%-28s%.1f ms%n%n", "lag of the load, p99", result.lagP99Micros() / 1000);
		this.failures.print();
		if (failed > 0) {
			problem(failed + " calls failed");
		}
	}

	private final class Streamed implements Completion {

		@Override
		public void succeeded(Object answer) {
		}

		@Override
		public void failed(Throwable failure) {
			RollingRestart.this.failedStreams.incrementAndGet();
			RollingRestart.this.failures.add(RollingRestart.this.restarting, failure);
		}

	}

	/**
	 * Notes when calls are answered.
	 */
	private final class Observed implements Completion {

		private final Completion actual;

		private final long begun = System.nanoTime();

		private Observed(Completion actual) {
			this.actual = actual;
		}

		@Override
		public void succeeded(Object answer) {
			long now = System.nanoTime();
			long before = RollingRestart.this.lastAnswer.getAndSet(now);
			if (before != 0) {
				RollingRestart.this.longestStall.accumulateAndGet(now - before, Math::max);
			}
			RollingRestart.this.slowest.accumulateAndGet(now - this.begun, Math::max);
			this.actual.succeeded(answer);
		}

		@Override
		public void failed(Throwable failure) {
			this.actual.failed(failure);
		}

	}

}
