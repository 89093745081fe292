package io.rpcnet.benchmarks.tables;

import java.io.IOException;
import java.nio.file.Files;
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
		String text = Files.readString(readme);
		int begin = text.indexOf(BEGIN);
		int end = text.indexOf(END, begin);
		if (begin < 0 || end < 0) {
			return List.of("%s: the place of the table is not marked. Add the lines '%s' and '%s'".formatted(readme,
					BEGIN.strip(), END.strip()));
		}
		Files.writeString(readme, text.substring(0, begin) + BEGIN + markdown + text.substring(end));
		System.out.println("Table of the README: written");
		return List.of();
	}

	private static String markdown(Run run) {
		StringBuilder text = new StringBuilder(
				"""
						CPU time of client and server for one call, relative to the baseline: the median and the range of the rounds. Lower is better.

						| RpcNet call | Baseline | 1 call in flight | 64 calls in flight |
						| --- | --- | --- | --- |
						""");
		for (Row row : ROWS) {
			text.append("| %s | %s |".formatted(row.call(), row.comparedWith()));
			for (int inFlight : IN_FLIGHT) {
				JsonNode ratio = row.ratio(run, inFlight);
				text.append(Tool.format(" %.2f (%.2f–%.2f) |", ratio.path("median").asDouble(0),
						ratio.path("least").asDouble(0), ratio.path("most").asDouble(0)));
			}
			text.append('\n');
		}
		JsonNode root = run.root();
		return text + """

				Measured with `benchmarks/side-by-side --readme` over loopback, on %s with JDK %s, and with %s.
				All use mTLS: RpcNet and gRPC on %s, and HTTP on the JDK.
				""".formatted(root.path("machine").path("processor").asString(),
				root.path("jvm").path("version").asString().replaceFirst("\\D.*", ""),
				root.path("pinned").asBoolean(false) ? "one core for each side" : "shared cores",
				root.path("tls").asString().equals("JDK") ? "the JDK"
						: "[BoringSSL](src-docs/src/docs/asciidoc/tls.adoc#boringssl)");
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
