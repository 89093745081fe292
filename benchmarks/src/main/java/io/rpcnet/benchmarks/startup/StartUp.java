package io.rpcnet.benchmarks.startup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleBinaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.rpcnet.benchmarks.harness.Arguments;
import io.rpcnet.benchmarks.harness.Certificates;
import io.rpcnet.benchmarks.harness.Entrant;
import io.rpcnet.benchmarks.harness.Jvm;
import io.rpcnet.benchmarks.harness.Measurement;
import io.rpcnet.benchmarks.harness.Ratio;
import io.rpcnet.benchmarks.harness.Surroundings;
import io.rpcnet.benchmarks.harness.Tool;

/**
 * Measures what starters add to the start of an empty application, and to its heap.
 *
 * @since 0.1.0
 */
public final class StartUp extends Tool {

	private static final List<String> OPTIONS = List.of("-Xmx512m", "--enable-native-access=ALL-UNNAMED");

	private final List<StartUpContender> contenders;

	private final int rounds;

	private final boolean steps;

	private final boolean firstCall;

	private final Path classPaths;

	private final Path json;

	private final Map<String, Object> root = Surroundings.describe();

	private final List<Map<String, Object>> results = new ArrayList<>();

	private StartUp(Arguments given) {
		super("start-up");
		this.contenders = given.some("--only", StartUpContender.values());
		this.rounds = given.number("--rounds", 99, 9);
		this.steps = given.has("--steps");
		this.firstCall = given.has("--first-call");
		this.classPaths = Path.of(given.text("--class-paths", "benchmarks/class-paths"));
		this.json = Path.of(given.text("--json", "start-up.json"));
	}

	/**
	 * Measure and print.
	 * @param arguments the options of {@code benchmarks/start-up}
	 * @throws Exception if that is not possible
	 */
	public static void main(String[] arguments) throws Exception {
		run("start-up", arguments, (given) -> new StartUp(new Arguments(given, Set.of("--steps", "--first-call"),
				Set.of("--only", "--rounds", "--json", "--class-paths"))));
	}

	@Override
	protected void measure(Certificates certificates) throws Exception {
		this.root.put("rounds", this.rounds);
		this.root.put("options", OPTIONS);
		this.root.put("results", this.results);
		System.out.println(Surroundings.head(this.root));
		List<Entrant<StartUpContender>> entrants = entrants();
		Map<Entrant<StartUpContender>, List<Started>> measured = new LinkedHashMap<>();
		// The first of each only fills the caches of the system
		for (int round = 0; round <= this.rounds; round++) {
			for (Entrant<StartUpContender> entrant : entrants) {
				List<Started> found = measured.computeIfAbsent(entrant, (key) -> new ArrayList<>());
				boolean counts = round > 0;
				attempt(entrant.toString(), () -> {
					Started started = start(entrant, certificates);
					if (counts) {
						found.add(started);
					}
				});
			}
		}
		measured.values().removeIf(List::isEmpty);
		print(measured);
		write(this.root, this.json);
	}

	private List<Entrant<StartUpContender>> entrants() throws IOException {
		List<Entrant<StartUpContender>> entrants = new ArrayList<>();
		for (StartUpContender contender : this.contenders) {
			String classPath = Jvm.classPath(this.classPaths, contender.classPath());
			entrants.addAll(new Entrant<>(contender.toString(), contender, classPath).withEarlier());
		}
		return entrants;
	}

	private Started start(Entrant<StartUpContender> entrant, Certificates certificates) throws IOException {
		StartUpContender contender = entrant.contender();
		List<String> options = new ArrayList<>(OPTIONS);
		options.add("-D" + StartUpProcess.STEPS + "=" + this.steps);
		options.add("-D" + StartUpProcess.FIRST_CALL + "=" + this.firstCall);
		List<String> arguments = new ArrayList<>(List.of(contender.name()));
		arguments.addAll(contender.arguments(certificates.bundle()));
		try (Jvm jvm = new Jvm("application of " + entrant, options, entrant.classPath(), StartUpProcess.class,
				arguments)) {
			return jvm.hear(Started.class, Duration.ofSeconds(60));
		}
	}

	private void print(Map<Entrant<StartUpContender>, List<Started>> measured) {
		System.out.printf("Start of an application; medians of %d%n", this.rounds);
		System.out.print(format("%-24s%20s%12s%10s%12s%12s%12s%10s%10s%8s%15s%n", "", "ms until ready", "added ms",
				"CPU ms", "added CPU", "heap KiB", "added KiB", "classes", "threads", "beans", "first call ms"));
		measured.forEach((contender, rounds) -> System.out.print(row(contender, rounds, measured)));
		System.out.println();
		compare(measured);
		if (this.steps) {
			measured
				.forEach((contender, rounds) -> System.out.printf("%s, longest steps, inner ones included:%n    %s%n",
						contender, rounds.get(rounds.size() - 1).steps().replace("; ", "%n    ".formatted())));
		}
	}

	private void compare(Map<Entrant<StartUpContender>, List<Started>> measured) {
		List<Comparison> comparisons = new ArrayList<>();
		measured.forEach((entrant, rounds) -> {
			StartUpContender compared = entrant.contender().baseline();
			List<Started> baseline = roundsOf(compared, measured);
			// After a failed start, the same index would not be the same round
			if (baseline.size() == this.rounds && rounds.size() == this.rounds) {
				comparisons.add(new Comparison(entrant.toString(), String.valueOf(compared),
						byRound(rounds, baseline, (own, other) -> own / other),
						byRound(rounds, baseline, (own, other) -> own - other)));
			}
		});
		this.root.put("comparisons", comparisons);
		comparisons.forEach((comparison) -> System.out.println(comparison.describe()));
	}

	private static List<Started> roundsOf(@Nullable StartUpContender contender,
			Map<Entrant<StartUpContender>, List<Started>> measured) {
		return measured.keySet()
			.stream()
			.filter((entrant) -> entrant.contender() == contender)
			.findFirst()
			.map(measured::get)
			.orElse(List.of());
	}

	private static Ratio byRound(List<Started> rounds, List<Started> baseline, DoubleBinaryOperator comparison) {
		return Ratio.of(IntStream.range(0, rounds.size())
			.mapToDouble((i) -> comparison.applyAsDouble(rounds.get(i).millis(), baseline.get(i).millis()))
			.sorted()
			.toArray());
	}

	private String row(Entrant<StartUpContender> contender, List<Started> rounds,
			Map<Entrant<StartUpContender>, List<Started>> all) {
		Ratio millis = Ratio.of(sorted(rounds, Started::millis));
		List<Started> boot = roundsOf(StartUpContender.BOOT, all);
		List<Started> empty = boot.isEmpty() ? rounds : boot;
		double added = added(rounds, empty, Started::millis);
		double addedCpu = added(rounds, empty, Started::cpuMillis);
		double addedHeap = added(rounds, empty, Started::heap);
		Map<String, Object> result = new LinkedHashMap<>();
		result.put("contender", contender.toString());
		result.put("millis", millis);
		result.put("addedMillis", added);
		result.put("addedCpuMillis", addedCpu);
		result.put("heap", median(rounds, Started::heap));
		result.put("addedHeap", addedHeap);
		result.put("rounds", rounds);
		this.results.add(result);
		return format("%-24s%20s%12.0f%10.0f%12.0f%12.0f%12.0f%10.0f%10.0f%8.0f%15.0f%n", contender,
				format("%.0f (%.0f-%.0f)", millis.median(), millis.least(), millis.most()), added,
				median(rounds, Started::cpuMillis), addedCpu, median(rounds, Started::heap) / 1024, addedHeap / 1024,
				median(rounds, Started::classes), median(rounds, Started::threads), median(rounds, Started::beans),
				median(rounds, Started::firstCallMillis));
	}

	private static double added(List<Started> rounds, List<Started> empty, ToDoubleFunction<Started> figure) {
		return median(rounds, figure) - median(empty, figure);
	}

	private static double median(List<Started> rounds, ToDoubleFunction<Started> figure) {
		return Measurement.median(sorted(rounds, figure));
	}

	private static double[] sorted(List<Started> rounds, ToDoubleFunction<Started> figure) {
		return rounds.stream().mapToDouble(figure).sorted().toArray();
	}

	/**
	 * What a start took.
	 *
	 * @param millis from the start of the JVM until the application was ready
	 * @param cpuMillis the CPU time of the process until then
	 * @param heap the bytes of live objects
	 * @param classes how many classes were loaded
	 * @param beans how many beans were defined
	 * @param firstCallMillis the time of the first call, with {@code --first-call}
	 * @param threads how many threads there were
	 * @param steps the longest steps, with {@code --steps}
	 */
	record Started(double millis, double cpuMillis, double heap, int classes, int beans, double firstCallMillis,
			int threads, String steps) {

	}

	/**
	 * The time until an application is ready, against its baseline in the same rounds.
	 *
	 * @param contender the application with this starter
	 * @param baseline the application with the same features, but without this starter
	 * @param ratio the contender's time divided by that of the baseline
	 * @param addedMillis the contender's time minus that of the baseline
	 */
	record Comparison(String contender, String baseline, Ratio ratio, Ratio addedMillis) {

		String describe() {
			return format("%s against %s: ratio %.2f (%.2f-%.2f), difference %+.0f ms (%+.0f to %+.0f)", this.contender,
					this.baseline, this.ratio.median(), this.ratio.least(), this.ratio.most(),
					this.addedMillis.median(), this.addedMillis.least(), this.addedMillis.most());
		}

	}

}
