package io.rpcnet.benchmarks.tables;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;

import io.rpcnet.benchmarks.harness.Tool;

/**
 * The tables of the guide's page on performance.
 */
final class GuideTables {

	private static final List<String> COMPARED = List.of("floor", "bare", "rpcnet", "spring", "grpc-direct", "grpc",
			"armeria");

	private static final Set<String> BLOCKING = Set.of("rpcnet-blocking", "rpcnet-nonblocking", "grpc-blocking",
			"http-exchange");

	private final Path results;

	private final String earlier;

	private final StringBuilder out = new StringBuilder();

	private final List<String> problems = new ArrayList<>();

	private GuideTables(Path results, String earlier) {
		this.results = results;
		this.earlier = earlier;
	}

	/**
	 * Write the tables whose results are valid, and keep the others.
	 * @return the problems of the results
	 */
	static List<String> write(Path results, Path file) throws IOException {
		GuideTables tables = new GuideTables(results, Files.exists(file) ? Files.readString(file) : "");
		Files.writeString(file, tables.tables());
		return tables.problems;
	}

	private String tables() throws IOException {
		this.out.append("// Written by benchmarks/performance-tables\n");
		part("side-by-side", "side-by-side", (run) -> ratios(run) + "\n" + detail(run, "record, 64 in flight"));
		part("java-tls", "side-by-side-java-tls", this::ratios);
		part("watching", "side-by-side-watching", this::watching);
		part("platform-threads", "side-by-side-platform-threads", this::blocking);
		part("blocking", "side-by-side-blocking", this::blocking);
		part("http", this::http);
		part("idle-connections", this::idleConnections);
		part("start-up", this::startUp);
		part("overload", this::overload);
		part("overload-virtual", this::overload);
		part("fairness", this::fairness);
		return this.out.toString();
	}

	private void part(String name, Function<JsonNode, String> table) throws IOException {
		part(name, name, (run) -> table.apply(run.root()));
	}

	private void part(String name, String file, Function<Run, String> table) throws IOException {
		Path json = this.results.resolve(file + ".json");
		if (Files.exists(json)) {
			Run run = new Run(json);
			String text = table.apply(run);
			if (run.problems().isEmpty()) {
				this.out
					.append("\n// tag::%s[]\n%s\n%s\n// end::%s[]\n".formatted(name, where(run.root()), text, name));
				System.out.println("Table '%s' of the guide: written from %s".formatted(name, json));
				return;
			}
			this.problems.addAll(run.problems());
		}
		String begin = "// tag::%s[]\n".formatted(name);
		String end = "// end::%s[]\n".formatted(name);
		int from = this.earlier.indexOf(begin);
		this.out.append('\n')
			.append((from < 0) ? begin + "Not measured.\n" + end
					: this.earlier.substring(from, this.earlier.indexOf(end, from) + end.length()));
	}

	private static String where(JsonNode root) {
		JsonNode machine = root.path("machine");
		String steal = machine.has("stealPercent") ? number(machine.path("stealPercent"), ", steal time %.0f%%") : "";
		String pinned = root.path("pinned").asBoolean(false) ? " (one for each JVM)" : "";
		return "_%s, %s processors%s, %s, CPU use %s before%s; JDK %s; commit %s, %s_\n".formatted(
				machine.path("processor").asString(), machine.path("processors").asString(), pinned,
				machine.path("system").asString(), number(machine.path("cpuPercentAtStart"), "%.0f%%"), steal,
				root.path("jvm").path("version").asString(), root.path("versions").path("rpcnet").asString(),
				root.path("when").asString().substring(0, 10));
	}

	private static String table(String columns, List<String> head, List<List<String>> rows) {
		return "[cols=\"%s\"]\n|===\n| %s\n\n%s\n|===\n".formatted(columns, String.join(" | ", head),
				rows.stream()
					.map((row) -> row.stream().map((cell) -> "| " + cell).collect(Collectors.joining("\n")))
					.collect(Collectors.joining("\n\n")));
	}

	private static String number(JsonNode value, String format) {
		return value.isNumber() ? Tool.format(format, value.asDouble()) : "–";
	}

	private static String ratio(JsonNode ratio) {
		return ratio.isObject() ? Tool.format("%.2f [.range]#(%.2f–%.2f)#", ratio.path("median").asDouble(),
				ratio.path("least").asDouble(), ratio.path("most").asDouble()) : "–";
	}

	private String ratios(Run run) {
		Set<String> loads = new LinkedHashSet<>();
		Set<String> measured = new HashSet<>();
		run.root().path("results").forEach((result) -> {
			loads.add(Run.load(result));
			measured.add(Run.contender(result));
		});
		List<String> compared = COMPARED.stream()
			.filter((contender) -> !contender.equals("bare") && measured.contains(contender))
			.toList();
		List<String> head = new ArrayList<>(List.of("Load"));
		compared.forEach((contender) -> head.add("`" + contender + "`"));
		List<List<String>> ratios = new ArrayList<>();
		for (String load : loads) {
			List<String> row = new ArrayList<>(List.of(load));
			for (String contender : compared) {
				row.add(run.find(load, contender).isObject() ? ratio(run.cpuRatio(load, contender, "bare")) : "–");
			}
			ratios.add(row);
		}
		return ".CPU per call, relative to `bare`\n" + table("3" + ",2".repeat(compared.size()), head, ratios);
	}

	private String detail(Run run, String load) {
		List<List<String>> rows = new ArrayList<>();
		for (String contender : COMPARED) {
			JsonNode result = run.find(load, contender);
			if (result.isObject()) {
				JsonNode median = result.path("median");
				rows.add(List.of("`" + contender + "`", number(median.path("callsPerSecond"), "%,.0f"),
						number(median.path("p50Micros"), "%,.0f"), number(median.path("p99Micros"), "%,.0f"),
						number(median.path("cpuSecondsPer100k"), "%.2f"),
						number(median.path("clientBytesPerCall"), "%,.0f"),
						number(median.path("serverBytesPerCall"), "%,.0f")));
			}
		}
		return rows.isEmpty() ? ""
				: ".Throughput, latency and allocation: " + load + "\n"
						+ table("3,2,2,2,3,3,3",
								List.of("Contender", "Calls/s", "p50 µs", "p99 µs", "CPU s per 100,000 calls",
										"Client allocation, bytes per call", "Server allocation, bytes per call"),
								rows);
	}

	private String watching(Run run) {
		return results(run.root(), "3,3,2,4", List.of("Load", "Contender", "CPU µs per call", "CPU relative to `bare`"),
				(result) -> List.of(Run.load(result), "`" + Run.contender(result) + "`",
						Tool.format("%.1f", result.path("median").path("cpuSecondsPer100k").asDouble() * 10),
						ratio(run.cpuRatio(Run.load(result), Run.contender(result), "bare"))));
	}

	private String blocking(Run run) {
		List<List<String>> rows = new ArrayList<>();
		for (JsonNode result : run.root().path("results")) {
			if (BLOCKING.contains(Run.contender(result))) {
				JsonNode median = result.path("median");
				rows.add(List.of(Run.load(result), "`" + Run.contender(result) + "`",
						number(median.path("callsPerSecond"), "%,.0f"), number(median.path("p99Micros"), "%,.0f"),
						number(median.path("cpuSecondsPer100k"), "%.2f"),
						ratio(run.cpuRatio(Run.load(result), Run.contender(result), "grpc-blocking"))));
			}
		}
		return table("4,3,2,2,3,4", List.of("Load", "Contender", "Calls/s", "p99 µs", "CPU s per 100,000 calls",
				"CPU relative to `grpc-blocking`"), rows);
	}

	private String http(JsonNode root) {
		return results(root, "2,2,2,2,2,3",
				List.of("Web stack", "Method", "Connections", "Controller, µs", "`/rpc`, µs",
						"`/rpc` relative to the controller"),
				(result) -> List.of("`" + result.path("stack").asString() + "`", result.path("method").asString(),
						result.path("connections").asString(), number(result.path("controllerMicros"), "%.0f"),
						number(result.path("gatewayMicros"), "%.0f"), ratio(result.path("ratio"))));
	}

	private String idleConnections(JsonNode root) {
		return results(root, "2,2,2,2,2", List.of("Server", "Heap", "Direct", "Heap + direct", "Off-heap"),
				(result) -> List.of("`" + Run.contender(result) + "`", number(result.path("heap"), "%,.0f"),
						number(result.path("direct"), "%,.0f"), number(result.path("heapAndDirect"), "%,.0f"),
						number(result.path("outsideHeap"), "%,.0f")));
	}

	private String startUp(JsonNode root) {
		return results(root, "3,4,2,2,2",
				List.of("Application", "Time until ready, ms", "Added time, ms", "Added CPU, ms", "Added heap, KB"),
				(result) -> List.of("`" + Run.contender(result) + "`", spread(result.path("millis")),
						number(result.path("addedMillis"), "%.0f"), number(result.path("addedCpuMillis"), "%.0f"),
						Tool.format("%,.0f", result.path("addedHeap").asDouble() / 1024)))
				+ startUpComparisons(root.path("comparisons"));
	}

	private static String startUpComparisons(JsonNode comparisons) {
		List<List<String>> rows = new ArrayList<>();
		comparisons.forEach((comparison) -> {
			JsonNode added = comparison.path("addedMillis");
			rows.add(List.of("`" + comparison.path("contender").asString() + "`",
					"`" + comparison.path("baseline").asString() + "`", ratio(comparison.path("ratio")),
					Tool.format("%.0f [.range]#(%.0f to %.0f)#", added.path("median").asDouble(),
							added.path("least").asDouble(), added.path("most").asDouble())));
		});
		return rows.isEmpty() ? "" : "\n" + table("3,3,4,4",
				List.of("Application", "Baseline", "Time relative to the baseline", "Difference, ms"), rows);
	}

	private static String spread(JsonNode ratio) {
		return Tool.format("%,.0f (%,.0f–%,.0f)", ratio.path("median").asDouble(), ratio.path("least").asDouble(),
				ratio.path("most").asDouble());
	}

	private String overload(JsonNode root) {
		return results(root, "3,2,3,4,4",
				List.of("Work", "Contender", "Peak goodput, calls/s", "Goodput under overload, relative to peak",
						"p99 under overload, relative to low load"),
				(result) -> List.of(result.path("work").asString(), "`" + Run.contender(result) + "`",
						number(result.path("bestGoodput"), "%,.0f"), ratio(result.path("goodputRatio")),
						ratio(result.path("p99Ratio"))));
	}

	private String fairness(JsonNode root) {
		Map<String, String> beside = new LinkedHashMap<>();
		beside.put("NOTHING", "none");
		beside.put("DOWNLOAD", "responses of %s MB".formatted(root.path("mebibytes").asString()));
		beside.put("UPLOAD", "requests of %s MB".formatted(root.path("mebibytes").asString()));
		beside.put("READ", "a stream of records to the client");
		beside.put("WRITE", "a stream of records to the server");
		return results(root, "3,4,2,2,4,2,2,2",
				List.of("Contender", "Other traffic", "p50 µs", "p99 µs", "p99 relative to no other traffic", "MB/s",
						"MB ahead", "Records/s"),
				(result) -> List.of("`" + Run.contender(result) + "`",
						beside.getOrDefault(result.path("beside").asString(), ""),
						number(result.path("p50Micros"), "%,.0f"), number(result.path("p99Micros"), "%,.0f"),
						ratio(result.path("p99RatioToAlone")), number(result.path("mebibytesPerSecond"), "%,.0f"),
						number(result.path("mebibytesAhead"), "%.1f"),
						number(result.path("recordsPerSecond"), "%,.0f")));
	}

	private static String results(JsonNode root, String columns, List<String> head,
			Function<JsonNode, List<String>> row) {
		List<List<String>> rows = new ArrayList<>();
		root.path("results").forEach((result) -> rows.add(row.apply(result)));
		return table(columns, head, rows);
	}

}
