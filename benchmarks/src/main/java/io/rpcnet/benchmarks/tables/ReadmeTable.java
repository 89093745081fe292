package io.rpcnet.benchmarks.tables;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;

import tools.jackson.databind.JsonNode;

import io.rpcnet.benchmarks.harness.Tool;
import io.rpcnet.benchmarks.harness.Validity;

/**
 * The README's table, from a run of {@code side-by-side --readme}. In each row, contender
 * and baseline use threads in the same way.
 */
final class ReadmeTable {

	static final String BEGIN = "<!-- Written by benchmarks/performance-tables -->\n";

	static final String END = "<!-- End of the written part -->\n";

	private static final String TEXT = """
			CPU time of client and server for one call, relative to the baseline: the median and the range of the rounds. Lower is better.

			%s
			Measured with `benchmarks/side-by-side --readme` over loopback, on %s.
			All use mTLS: RpcNet and gRPC on %s, and HTTP on the JDK.
			""";

	private static final String BORING_SSL = "[BoringSSL](src-docs/src/docs/asciidoc/tls.adoc#boringssl)";

	private static final List<Integer> IN_FLIGHT = List.of(1, 64);

	private static final List<Row> ROWS = List.of(
			new Row("blocking, small record", "gRPC, blocking stub", "record", "rpcnet-blocking", "grpc-blocking"),
			new Row("blocking, small record", "`@HttpExchange` and `@RestController`", "record", "rpcnet-blocking",
					"http-exchange"),
			new Row("reactive, small record", "gRPC, tuned with `directExecutor()`", "record", "rpcnet", "grpc-direct"),
			new Row("reactive, 64 KB", "gRPC, tuned with `directExecutor()`", "64k", "rpcnet", "grpc-direct"));

	private ReadmeTable() {
	}

	/**
	 * Replace the part of the README between the two markers, unless there is a problem.
	 * @return the problems
	 */
	static List<String> write(Run run, Path readme) throws IOException {
		String markdown = markdown(run);
		if (!run.problems().isEmpty()) {
			return run.problems();
		}
		return new MarkedPart(readme, BEGIN, END).replace(markdown, run);
	}

	private static String markdown(Run run) {
		Table table = new Table("RpcNet call", "Baseline", "1 call in flight", "64 calls in flight");
		for (Row row : ROWS) {
			List<String> cells = new ArrayList<>(List.of(row.call(), row.comparedWith()));
			IN_FLIGHT.forEach((inFlight) -> cells.add(Table.ratio(row.ratio(run, inFlight))));
			table.add(cells);
		}
		String tls = run.root().path("tls").asString().equals("JDK") ? "the JDK" : BORING_SSL;
		return TEXT.formatted(table.markdown(), run.platform(), tls);
	}

	/**
	 * Print the ratios of two runs side by side.
	 * @return the problems of both runs, and the ratios that do not repeat
	 */
	static List<String> compare(Run first, Run second) {
		List<String> problems = new ArrayList<>();
		for (Row row : ROWS) {
			for (int inFlight : IN_FLIGHT) {
				double one = row.ratio(first, inFlight).path("median").asDouble(Double.NaN);
				double other = row.ratio(second, inFlight).path("median").asDouble(Double.NaN);
				double variation = Validity.variation(DoubleStream.of(one, other));
				String line = Tool.format("'%s' relative to '%s' (%s): %.3f and %.3f differ by %.0f%%", row.contender(),
						row.baseline(), Run.load(row.payload(), inFlight), one, other, 100 * (variation - 1));
				System.out.println(line);
				if (variation > Validity.MAX_RUN_VARIATION) {
					problems.add(Tool.format("%s, and the limit is %.0f%%. Repeat the runs on an idle machine", line,
							100 * (Validity.MAX_RUN_VARIATION - 1)));
				}
			}
		}
		problems.addAll(first.problems());
		problems.addAll(second.problems());
		return problems;
	}

	private record Row(String call, String comparedWith, String payload, String contender, String baseline) {

		JsonNode ratio(Run run, int inFlight) {
			return run.cpuRatio(Run.load(this.payload, inFlight), this.contender, this.baseline);
		}

	}

}
