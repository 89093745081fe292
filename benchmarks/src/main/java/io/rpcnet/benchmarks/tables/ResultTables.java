package io.rpcnet.benchmarks.tables;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.rpcnet.benchmarks.harness.Tool;

/**
 * The tables of {@code benchmarks/RESULTS.md}.
 */
final class ResultTables {

	private static final List<String> COMPARED = List.of("floor", "bare", "rpcnet", "spring", "grpc-direct", "grpc",
			"armeria", "vertx");

	private static final List<String> PAYLOADS_COMPARED = List.of("rpcnet-blocking", "grpc-mapped", "armeria", "vertx");

	private static final Set<String> BLOCKING = Set.of("rpcnet-blocking", "rpcnet-nonblocking", "grpc-blocking",
			"http-exchange");

	private ResultTables() {
	}

	/**
	 * Render tables below a line that describes their run. Empty tables are omitted.
	 * @param introduction the text before all tables. The line omits a processor that it
	 * names
	 */
	static String markdown(Run run, List<Table> tables, String introduction) {
		String rendered = tables.stream()
			.filter((table) -> !table.isEmpty())
			.map((table) -> table.markdown() + "\n")
			.collect(Collectors.joining());
		return "\n" + caption(run.root(), introduction) + "\n\n" + rendered;
	}

	private static String caption(JsonNode root, String introduction) {
		String processor = root.path("machine").path("processor").asString();
		int count = root.path("machine").path("processors").asInt();
		return "_%s%d %s%s; JDK %s%s_".formatted(introduction.contains(processor) ? "" : processor + ", ", count,
				(count == 1) ? "processor" : "processors",
				root.path("pinned").asBoolean(false) ? " (one for each JVM)" : "",
				root.path("jvm").path("version").asString().replaceFirst("\\D.*", ""), rounds(root));
	}

	private static String rounds(JsonNode root) {
		if (!root.has("rounds")) {
			return "";
		}
		JsonNode seconds = root.path(root.has("secondsPerLoad") ? "secondsPerLoad" : "secondsPerRound");
		String duration = seconds.isNumber() ? Table.number(seconds, " of %.0f s") : "";
		int rounds = root.path("rounds").asInt();
		return "; " + rounds + ((rounds == 1) ? " round" : " rounds") + duration;
	}

	static List<Table> sideBySide(Run run) {
		return List.of(ratios(run), detail(run, Run.load("record", 64)));
	}

	static List<Table> javaTls(Run run) {
		return List.of(ratios(run));
	}

	static List<Table> payloads(Run run) {
		List<String> loads = run.results().stream().map(Run::load).distinct().toList();
		return List.of(ratios(run, loads, PAYLOADS_COMPARED, "grpc-blocking"));
	}

	private static Table ratios(Run run) {
		List<String> loads = run.results().stream().map(Run::load).distinct().toList();
		List<String> compared = new ArrayList<>(COMPARED);
		compared.remove("bare");
		return ratios(run, loads, compared, "bare");
	}

	/**
	 * Return the CPU time relative to a baseline, with a row for each of the loads and a
	 * column for each of the contenders, as far as they were measured.
	 */
	private static Table ratios(Run run, List<String> loads, List<String> contenders, String baseline) {
		List<String> measuredLoads = new ArrayList<>(loads);
		measuredLoads.retainAll(run.results().stream().map(Run::load).toList());
		List<String> measured = new ArrayList<>(contenders);
		measured.retainAll(run.results().stream().map(Run::contender).toList());
		List<String> head = new ArrayList<>(List.of("Load"));
		measured.forEach((contender) -> head.add(Table.code(contender)));
		Table table = new Table(head);
		for (String load : measuredLoads) {
			List<String> row = new ArrayList<>(List.of(load));
			for (String contender : measured) {
				JsonNode result = run.find(load, contender);
				row.add(result.isObject() ? cpuRatio(run, result, baseline) : Table.MISSING);
			}
			table.add(row);
		}
		return table;
	}

	private static Table detail(Run run, String load) {
		Table table = new Table("Contender (" + load + ")", "Calls/s", "p50 µs", "p99 µs", "CPU s per 100,000 calls",
				"Client allocation, bytes per call", "Server allocation, bytes per call");
		for (String contender : COMPARED) {
			JsonNode median = run.find(load, contender).path("median");
			if (median.isObject()) {
				table.add(Table.code(contender), whole(median, "callsPerSecond"), whole(median, "p50Micros"),
						whole(median, "p99Micros"), Table.number(median.path("cpuSecondsPer100k"), "%.2f"),
						whole(median, "clientBytesPerCall"), whole(median, "serverBytesPerCall"));
			}
		}
		return table;
	}

	static List<Table> watching(Run run) {
		Table table = new Table("Load", "Contender", "CPU relative to `bare`");
		for (JsonNode result : run.results()) {
			table.add(Run.load(result), contender(result), cpuRatio(run, result, "bare"));
		}
		return List.of(table);
	}

	/** Compare one variant with RpcNet's defaults. */
	static List<Table> variant(Run run, String variant) {
		Table table = new Table("Load", "Contender", "Calls or items/s", "CPU µs for each", "CPU relative to `rpcnet`");
		for (JsonNode result : run.results()) {
			if (Set.of("rpcnet", variant).contains(Run.contender(result))
					&& run.find(Run.load(result), variant).isObject()) {
				table.add(Run.load(result), contender(result), whole(result.path("median"), "callsPerSecond"),
						cpuMicros(result), cpuRatio(run, result, "rpcnet"));
			}
		}
		return List.of(table);
	}

	static List<Table> blocking(Run run) {
		Table table = new Table("Load", "Contender", "Calls/s", "p99 µs", "CPU s per 100,000 calls",
				"CPU relative to `grpc-blocking`");
		for (JsonNode result : run.results()) {
			if (BLOCKING.contains(Run.contender(result))) {
				JsonNode median = result.path("median");
				String cpu = Table.number(median.path("cpuSecondsPer100k"), "%.2f");
				table.add(Run.load(result), contender(result), whole(median, "callsPerSecond"),
						whole(median, "p99Micros"), cpu, cpuRatio(run, result, "grpc-blocking"));
			}
		}
		return List.of(table);
	}

	static List<Table> http(Run run) {
		Table table = new Table("Web stack", "Method", "Connections", "Controller, µs", "`/rpc`, µs",
				"`/rpc` relative to the controller");
		for (JsonNode result : run.results()) {
			table.add(Table.code(result.path("stack").asString()), result.path("method").asString(),
					result.path("connections").asString(), whole(result, "controllerMicros"),
					whole(result, "gatewayMicros"), Table.ratio(result.path("ratio")));
		}
		return List.of(table);
	}

	static List<Table> idleConnections(Run run) {
		Table table = new Table("Server", "Heap", "Direct", "Heap + direct", "Off-heap");
		for (JsonNode result : run.results()) {
			table.add(contender(result), whole(result, "heap"), whole(result, "direct"), whole(result, "heapAndDirect"),
					whole(result, "outsideHeap"));
		}
		return List.of(table);
	}

	static List<Table> startUp(Run run) {
		Table times = new Table("Application", "Time until ready, ms", "Added time, ms", "Added CPU, ms",
				"Added heap, KB");
		for (JsonNode result : run.results()) {
			String ready = Table.range(result.path("millis"), "%,.0f (%,.0f–%,.0f)");
			String heap = Tool.format("%,.0f", result.path("addedHeap").asDouble() / 1024);
			times.add(contender(result), ready, whole(result, "addedMillis"), whole(result, "addedCpuMillis"), heap);
		}
		Table comparisons = new Table("Application", "Baseline", "Time relative to the baseline", "Difference, ms");
		for (JsonNode comparison : run.root().path("comparisons")) {
			String baseline = Table.code(comparison.path("baseline").asString());
			String difference = Table.range(comparison.path("addedMillis"), "%.0f (%.0f to %.0f)");
			comparisons.add(contender(comparison), baseline, Table.ratio(comparison.path("ratio")), difference);
		}
		return List.of(times, comparisons);
	}

	static List<Table> overload(Run run) {
		Table table = new Table("Work", "Contender", "Peak goodput, calls/s",
				"Goodput under overload, relative to peak", "p99 under overload, relative to low load");
		for (JsonNode result : run.results()) {
			table.add(result.path("work").asString(), contender(result), whole(result, "bestGoodput"),
					Table.ratio(result.path("goodputRatio")), Table.ratio(result.path("p99Ratio")));
		}
		return List.of(table);
	}

	static List<Table> handlerStyles(Run run) {
		return List.of(byScenario(run, "Goodput, relative to peak", true, "goodput", "%.2f"),
				byScenario(run, "Last failure after the overload, in timeouts", true, "recovery", "%.1f"),
				byScenario(run, "Rejected calls", false, "rejected", "%,.0f"),
				byScenario(run, "Lost calls", false, "lostPercent", "%.1f%%"));
	}

	/** Show one value of the scenarios with, or of those without, a lasting overload. */
	private static Table byScenario(Run run, String title, boolean overload, String field, String format) {
		Map<String, Map<String, String>> cells = new LinkedHashMap<>();
		Set<String> scenarios = new LinkedHashSet<>();
		for (JsonNode trial : run.results()) {
			if (trial.path("result").path("goodput").isNumber() == overload) {
				String scenario = Table.code(trial.path("scenario").asString());
				scenarios.add(scenario);
				cells.computeIfAbsent(contender(trial), (key) -> new HashMap<>())
					.put(scenario, Table.number(trial.path("result").path(field), format));
			}
		}
		Table table = new Table(Stream.concat(Stream.of(title), scenarios.stream()).toList());
		cells
			.forEach(
					(contender,
							row) -> table
								.add(Stream
									.concat(Stream.of(contender),
											scenarios.stream()
												.map((scenario) -> row.getOrDefault(scenario, Table.MISSING)))
									.toList()));
		return table;
	}

	static List<Table> fairness(Run run) {
		String size = run.root().path("mebibytes").asString() + " MB";
		Map<String, String> traffic = Map.of("NOTHING", "none", "DOWNLOAD", "responses of " + size, "UPLOAD",
				"requests of " + size, "READ", "a stream of records to the client", "WRITE",
				"a stream of records to the server");
		Table table = new Table("Contender", "Other traffic", "p50 µs", "p99 µs", "p99 relative to no other traffic",
				"MB/s", "MB ahead", "Records/s");
		for (JsonNode result : run.results()) {
			table.add(contender(result), traffic.getOrDefault(result.path("beside").asString(), ""),
					whole(result, "p50Micros"), whole(result, "p99Micros"), Table.ratio(result.path("p99RatioToAlone")),
					whole(result, "mebibytesPerSecond"), Table.number(result.path("mebibytesAhead"), "%.1f"),
					whole(result, "recordsPerSecond"));
		}
		return List.of(table);
	}

	private static String cpuMicros(JsonNode result) {
		return Tool.format("%.1f", result.path("median").path("cpuSecondsPer100k").asDouble() * 10);
	}

	private static String cpuRatio(Run run, JsonNode result, String baseline) {
		return Table.ratio(run.cpuRatio(Run.load(result), Run.contender(result), baseline));
	}

	private static String contender(JsonNode result) {
		return Table.code(Run.contender(result));
	}

	private static String whole(JsonNode values, String name) {
		return Table.number(values.path(name), "%,.0f");
	}

}
