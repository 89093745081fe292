package io.rpcnet.benchmarks.tables;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.benchmarks.harness.Pipe;
import io.rpcnet.benchmarks.harness.Ratio;
import io.rpcnet.benchmarks.tables.PerformanceTables.Source;

import static org.assertj.core.api.Assertions.assertThat;

class PerformanceTablesTests {

	private static final String BLOCKING = "side-by-side-blocking";

	private static final List<String> CONTENDERS = List.of("bare", "rpcnet", "rpcnet-blocking", "grpc", "grpc-direct",
			"grpc-blocking", "http-exchange");

	private final Map<String, Object> machine = new HashMap<>(
			Map.of("processor", "Z80", "processors", 2, "cpuPercentAtStart", 10, "stealPercent", 5));

	/** The CPU time in each round, by contender and shape. */
	private final Map<String, double[]> rounds = new HashMap<>();

	private double median = 0.5;

	private Path directory = Path.of("");

	@BeforeEach
	void createRepository(@TempDir Path directory) throws IOException {
		this.directory = directory;
		for (Source source : PerformanceTables.SOURCES) {
			MarkedPart part = source.inResults(directory);
			Files.createDirectories(part.file().resolve("..").normalize());
			String text = "Before\n" + part.begin() + old(source.name()) + part.end();
			Files.writeString(part.file(), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
		}
		for (String contender : CONTENDERS) {
			for (String shape : List.of("record:1", "record:64", "64k:1", "64k:64")) {
				this.rounds.put(contender + ":" + shape, new double[] { 2, 2, 2, 3, 2, 2 });
			}
		}
	}

	@Test
	void whenRunIsAtAllLimitsThenOnlyItsTableIsWritten() throws IOException {
		assertThat(publish("side-by-side")).isEmpty();
		assertThat(read(PerformanceTables.RESULTS)).startsWith("Before\n")
			.contains("| Load | `rpcnet` | `grpc-direct` | `grpc` |\n", "| record, 1 in flight | 0.50 (0.40–0.70) |")
			.contains(old(BLOCKING))
			.doesNotContain(old("side-by-side"));
	}

	@Test
	void whenRunIsValidThenResultsShowItsPinningButNoEarlierCommit() throws IOException {
		this.rounds.put("rpcnet@d319dc4b:record:1", new double[] { 1 });
		assertThat(publish("side-by-side-watching")).isEmpty();
		assertThat(read(PerformanceTables.RESULTS))
			.contains("_Z80, 2 processors (one for each JVM); JDK 17; 6 rounds of 2 s_")
			.contains("| record, 1 in flight | `rpcnet` | 0.50 (0.40–0.70) |\n")
			.doesNotContain(old("side-by-side-watching"), "d319dc4b");
	}

	@Test
	void processorOfTheIntroductionIsNotRepeated() throws IOException {
		Files.writeString(this.directory.resolve(PerformanceTables.RESULTS),
				"On a Z80\n" + read(PerformanceTables.RESULTS));
		assertThat(publish("side-by-side")).isEmpty();
		assertThat(read(PerformanceTables.RESULTS)).containsOnlyOnce("Z80").contains("_2 processors");
	}

	@Test
	void payloadsAreComparedWithBlockingGrpc() throws IOException {
		this.rounds.put("rpcnet-blocking:order:16", new double[] { 1 });
		this.rounds.put("grpc-blocking:order:16", new double[] { 2, 2, 2, 2, 2, 2 });
		assertThat(publish("side-by-side-payloads")).isEmpty();
		assertThat(read(PerformanceTables.RESULTS)).contains("| Load | `rpcnet-blocking` |\n",
				"| `order`, 16 in flight | 0.50 (0.40–0.70) |\n");
	}

	@Test
	void handlerStylesHaveAColumnForEachScenario() throws IOException {
		List<?> trials = List.of(Map.of("scenario", "triple", "contender", "one", "result", Map.of("goodput", 0.951)),
				Map.of("scenario", "hang", "contender", "one", "result", Map.of("rejected", 3)));
		Pipe.JSON.writeValue(this.directory.resolve("overload-styles.json"),
				Map.of("machine", this.machine, "when", "2027-01-01", "results", trials));
		assertThat(PerformanceTables.write(this.directory, this.directory)).isEmpty();
		assertThat(read(PerformanceTables.RESULTS)).contains("peak | `triple` |\n", "| `one` | 0.95 |\n",
				"| Rejected calls | `hang` |\n", "| `one` | 3 |\n");
	}

	@Test
	void whenNothingWasMeasuredThenFilesStay() throws IOException {
		String before = read(PerformanceTables.RESULTS);
		assertThat(PerformanceTables.write(this.directory, this.directory)).isEmpty();
		assertThat(read(PerformanceTables.RESULTS)).isEqualTo(before);
	}

	@Test
	void whenMachineWasBusyThenTableStays() throws IOException {
		this.machine.put("cpuPercentAtStart", 11);
		assertThat(publish("side-by-side-watching")).singleElement()
			.asString()
			.contains("side-by-side-watching.json: the CPU use before the run was 11.0%", "on an idle machine");
		assertThat(read(PerformanceTables.RESULTS)).contains(old("side-by-side-watching"));
	}

	@Test
	void whenCpuUseIsNotRecordedThenRunIsRejected() throws IOException {
		this.machine.remove("cpuPercentAtStart");
		assertThat(publish(BLOCKING)).singleElement().asString().contains("is not recorded");
	}

	@Test
	void whenTimeWasStolenThenTableStays() throws IOException {
		this.machine.put("stealPercent", 6);
		assertThat(publish(BLOCKING)).singleElement().asString().contains("the steal time was 6.0%", "Repeat");
		assertThat(read(PerformanceTables.RESULTS)).contains(old(BLOCKING));
	}

	@Test
	void whenBaselineVariesThenNamesFileCellAndFix() throws IOException {
		this.rounds.put("grpc-blocking:record:1", new double[] { 2, 2, 3.2, 2, 2, 2 });
		assertThat(publish(BLOCKING)).anySatisfy((problem) -> assertThat(problem).contains(BLOCKING,
				"'rpcnet-blocking' relative to 'grpc-blocking' (record, 1 in flight)", "1.60 times", "Repeat the run"));
		assertThat(read(PerformanceTables.RESULTS)).contains(old(BLOCKING));
	}

	@Test
	void whenBaselineOfOneRunVariesThenOnlyThatTableIsRejected() throws IOException {
		this.rounds.put("bare:64k:1", new double[] { 1, 2, 2, 2, 2, 2 });
		save(BLOCKING + ".json");
		assertThat(publish("side-by-side")).isNotEmpty()
			.allMatch((problem) -> problem.contains("side-by-side.json: the baseline of"));
		assertThat(read(PerformanceTables.RESULTS)).contains("| `http-exchange`", old("side-by-side"));
	}

	@Test
	void whenOtherContenderVariesThenRunIsPublished() throws IOException {
		this.rounds.put("grpc:record:1", new double[] { 1, 9, 1, 1, 1, 1 });
		assertThat(publish(BLOCKING)).isEmpty();
	}

	@Test
	void whenRoundsAreFewThenRunIsRejected() throws IOException {
		this.rounds.replaceAll((key, six) -> new double[] { 2, 2, 2, 2, 2 });
		assertThat(publish(BLOCKING)).singleElement().asString().contains("too few rounds (5)", "--rounds 6");
	}

	@Test
	void whenResultsHaveNoMarkersThenNamesThem() throws IOException {
		Files.writeString(this.directory.resolve(PerformanceTables.RESULTS), "No table");
		assertThat(publish(BLOCKING)).singleElement().asString().contains("performance-tables: " + BLOCKING);
	}

	@Test
	void resultsOfThisRepositoryHaveTheMarkers() {
		PerformanceTables.SOURCES.forEach((source) -> assertMarked(source.inResults(Path.of(".."))));
	}

	@Test
	void whenRatiosRepeatWithinAQuarterThenRunsAgree() throws IOException {
		Run first = new Run(save("first.json"));
		this.median = 0.625;
		assertThat(RunComparison.compare(first, new Run(save("second.json")))).isEmpty();
	}

	@Test
	void whenRatiosDifferByMoreThenEachIsNamed() throws IOException {
		Run first = new Run(save("first.json"));
		this.median = 0.39;
		assertThat(RunComparison.compare(first, new Run(save("second.json")))).hasSize(8)
			.allMatch((problem) -> problem.contains("0.500 and 0.390 differ by 28%"));
	}

	@Test
	void whenSecondRunLacksACellThenRunsDoNotAgree() throws IOException {
		Run first = new Run(save("first.json"));
		this.rounds.remove("rpcnet:64k:1");
		assertThat(RunComparison.compare(first, new Run(save("second.json")))).singleElement()
			.asString()
			.contains("second.json", "was not measured");
	}

	private static void assertMarked(MarkedPart part) {
		assertThat(part.file()).content().containsSubsequence(part.begin(), part.end());
	}

	private static String old(String name) {
		return "old table of " + name + "\n";
	}

	private List<String> publish(String name) throws IOException {
		save(name + ".json");
		return PerformanceTables.write(this.directory, this.directory);
	}

	private Path save(String file) throws IOException {
		Map<String, Ratio> ratios = new HashMap<>();
		CONTENDERS.forEach((baseline) -> ratios.put(baseline, new Ratio(this.median, 0.4, 0.7)));
		List<Object> results = new ArrayList<>();
		this.rounds.forEach((key, cpu) -> {
			String[] parts = key.split(":");
			results.add(Map.of("contender", parts[0], "payload", parts[1], "outstanding", Integer.parseInt(parts[2]),
					"median", Map.of("cpuSecondsPer100k", cpu[0]), "cpuRatioTo", ratios, "rounds",
					DoubleStream.of(cpu).mapToObj((seconds) -> Map.of("cpuSecondsPer100k", seconds)).toList()));
		});
		Map<String, Object> root = Map.of("when", "2026-12-29T00:00:00Z", "machine", this.machine, "jvm",
				Map.of("version", "17.0.15+6"), "pinned", true, "tls", "BoringSSL", "rounds", 6, "secondsPerRound", 2.0,
				"results", results);
		return Files.writeString(this.directory.resolve(file), Pipe.JSON.writeValueAsString(root));
	}

	private String read(String file) throws IOException {
		return Files.readString(this.directory.resolve(file));
	}

}
