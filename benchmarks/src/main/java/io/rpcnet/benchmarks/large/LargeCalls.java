package io.rpcnet.benchmarks.large;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.rpcnet.benchmarks.harness.Arguments;
import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.benchmarks.harness.Jvm;
import io.rpcnet.benchmarks.harness.Surroundings;
import io.rpcnet.benchmarks.harness.Tool;
import io.rpcnet.benchmarks.large.EchoProcess.Result;

/**
 * Lets many callers echo 1 MB between heaps of 256 MB, and checks that no executed call
 * loses its response and that the rate holds.
 *
 * @since 0.1.0
 */
public final class LargeCalls extends Tool {

	/** The most come first, so that compilers that are still busy do not flatter them. */
	private static final List<Integer> CALLERS = List.of(48, 32, 16);

	private static final int WARM_UP_SECONDS = 30;

	private static final int ROUNDS = 3;

	/** The part of the rate with the fewest callers that the most must reach. */
	private static final double LEAST_RATE = 0.8;

	private static final List<String> PROPERTIES = List.of("--spring.main.banner-mode=off", "--logging.level.root=WARN",
			"--server.address=127.0.0.1", "--server.port=0", "--rpcnet.cluster.enabled=false",
			"--rpcnet.server.address=127.0.0.1", "--rpcnet.server.port=0", "--rpcnet.server.ssl.bundle=node",
			"--rpcnet.client.ssl.bundle=node", "--rpcnet.client.wait-for-worker=30s");

	private static final String NO_WEB = "--spring.main.web-application-type=none";

	private final List<Entry> entries;

	private final List<Collector> collectors;

	private final int seconds;

	private final Path classPaths;

	private final Path json;

	private final List<Row> rows = new ArrayList<>();

	private LargeCalls(Arguments given) {
		super("large-calls");
		this.entries = given.some("--only", Entry.values());
		this.collectors = given.some("--gc", Collector.values());
		this.seconds = given.number("--seconds", 600, 4);
		this.classPaths = Path.of(given.text("--class-paths", "benchmarks/class-paths"));
		this.json = Path.of(given.text("--json", "large-calls.json"));
	}

	/**
	 * Measure and print.
	 * @param arguments the options of {@code benchmarks/large-calls}
	 * @throws Exception if that is not possible
	 */
	public static void main(String[] arguments) throws Exception {
		run("large-calls", arguments, (given) -> new LargeCalls(
				new Arguments(given, Set.of(), Set.of("--only", "--gc", "--seconds", "--json", "--class-paths"))));
	}

	@Override
	protected void measure(Certificates certificates) throws IOException {
		Map<String, Object> root = Surroundings.describe();
		System.out.println(Surroundings.head(root));
		System.out.print(format("%-6s%-10s%9s%10s%13s%12s%8s%7s%n", "gc", "entry", "callers", "calls/s", "rate / 16",
				"slowest ms", "failed", "lost"));
		for (Collector collector : this.collectors) {
			for (Entry entry : this.entries) {
				attempt(entry + " with " + collector, () -> measure(collector, entry, certificates));
			}
		}
		root.put("results", this.rows);
		write(root, this.json);
	}

	private void measure(Collector collector, Entry entry, Certificates certificates) throws IOException {
		try (Jvm worker = start("worker", collector, certificates, "--benchmarks.worker=true",
				"--rpcnet.http.contracts=benchmarks.*", "--rpcnet.http.anonymous=benchmarks.*");
				Jvm director = (entry != Entry.DIRECTOR) ? null
						: start("director", collector, certificates, NO_WEB, member(worker),
								"--rpcnet.node.role=director", "--rpcnet.director.forward=" + EchoProcess.CONTRACT);
				Jvm caller = start("caller", collector, certificates, NO_WEB,
						(entry == Entry.HTTP) ? url(worker) : member((director != null) ? director : worker))) {
			load(caller, CALLERS.get(0), WARM_UP_SECONDS);
			worker.ask("executed", Long.class);
			Map<Integer, Row> loads = new TreeMap<>();
			for (int round = 0; round < ROUNDS; round++) {
				for (int callers : CALLERS) {
					Result result = load(caller, callers, this.seconds);
					long lost = worker.ask("executed", Long.class) - result.succeeded();
					loads.merge(callers, new Row(collector, entry, callers, result, lost), Row::plus);
				}
			}
			double fewest = loads.values().iterator().next().result().perSecond();
			loads.values().forEach((row) -> report(row, row.result().perSecond() / fewest));
		}
	}

	private static String member(Jvm node) throws IOException {
		return "--benchmarks.member=127.0.0.1:" + node.ask("port", Integer.class);
	}

	private static String url(Jvm worker) throws IOException {
		return "--benchmarks.url=http://127.0.0.1:%d/rpc/%s/v1/echo".formatted(worker.ask("web-port", Integer.class),
				EchoProcess.CONTRACT);
	}

	private Jvm start(String name, Collector collector, Certificates certificates, String... properties)
			throws IOException {
		List<String> arguments = new ArrayList<>(PROPERTIES);
		arguments.addAll(certificates.bundle());
		arguments.addAll(List.of(properties));
		return new Jvm(name,
				List.of("-Xmx256m", collector.option, "-XX:+ExitOnOutOfMemoryError",
						"--enable-native-access=ALL-UNNAMED"),
				Jvm.classPath(this.classPaths, "webmvc"), EchoProcess.class, arguments);
	}

	private static Result load(Jvm caller, int callers, int seconds) throws IOException {
		return caller.ask("load %d %d".formatted(callers, seconds), Result.class,
				Duration.ofSeconds(seconds).plusMinutes(2));
	}

	private void report(Row row, double rate) {
		this.rows.add(row);
		Result result = row.result();
		System.out.print(format("%-6s%-10s%9d%10.0f%13.2f%12d%8d%7d%n", row.collector(), row.entry(), row.callers(),
				result.perSecond(), rate, result.slowestMillis(), result.failed(), row.lost()));
		if (row.lost() > 0 || result.failed() > 0) {
			problem("calls have failed: " + result.firstFailure());
		}
		if (rate < LEAST_RATE) {
			problem("the rate has fallen below " + LEAST_RATE);
		}
	}

	enum Entry {

		DIRECT, DIRECTOR, HTTP;

		@Override
		public String toString() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

	enum Collector {

		G1("-XX:+UseG1GC"), ZGC("-XX:+UseZGC");

		private final String option;

		Collector(String option) {
			this.option = option;
		}

		@Override
		public String toString() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

	/**
	 * One load.
	 *
	 * @param lost the executed calls whose callers have no response
	 */
	record Row(Collector collector, Entry entry, int callers, Result result, long lost) {

		Row plus(Row other) {
			return new Row(this.collector, this.entry, this.callers, this.result.plus(other.result),
					this.lost + other.lost);
		}

	}

}
