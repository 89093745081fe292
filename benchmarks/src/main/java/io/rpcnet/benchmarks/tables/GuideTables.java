package io.rpcnet.benchmarks.tables;

import java.util.List;

import tools.jackson.databind.JsonNode;

/**
 * The tables of the guide's page on performance. Each is an excerpt of one of the
 * {@link ResultTables}.
 */
final class GuideTables {

	private static final List<String> LOADS = List.of(Run.load("record", 1), Run.load("record", 64),
			Run.load("64k", 64), Run.load("stream", 1));

	private static final List<Row> OBSERVED = List.of(new Row("rpcnet-unobserved", "No metrics or access log"),
			new Row("rpcnet", "Default"), new Row("rpcnet-traced", "Tracing, not sampled"),
			new Row("rpcnet-sampled", "Tracing, sampled"), new Row("rpcnet-relayed", "Relayed user tokens"));

	private static final List<Row> OVERLOADED = List.of(new Row("rpcnet-default", "RpcNet"),
			new Row("rpcnet", "RpcNet with a concurrency limit"), new Row("grpc", "gRPC"),
			new Row("grpc-limited", "gRPC with the same limit"));

	private GuideTables() {
	}

	/**
	 * Render a table above a line that describes its run.
	 */
	static String asciidoc(Run run, Table table) {
		return "%s\n_Measured on %s._\n".formatted(table.asciidoc(), run.platform());
	}

	static Table calls(Run run) {
		return ResultTables.ratios(run, LOADS, List.of("rpcnet", "spring", "grpc-direct", "grpc"));
	}

	static Table watching(Run run) {
		Table table = new Table("Configuration", "CPU µs per call", "Relative to rsocket-java");
		for (Row row : OBSERVED) {
			JsonNode result = run.find(Run.load("record", 64), row.contender());
			if (result.isObject()) {
				table.add(row.label(), ResultTables.cpuMicros(result), ResultTables.cpuRatio(run, result, "bare"));
			}
		}
		return table;
	}

	static Table overload(Run run) {
		Table table = new Table("Server", "Goodput, relative to peak", "p99 latency, relative to low load");
		for (Row row : OVERLOADED) {
			for (JsonNode result : run.results()) {
				if (result.path("work").asString().equals("pool") && Run.contender(result).equals(row.contender())) {
					String goodput = Table.ratio(result.path("goodputRatio"));
					table.add(row.label(), goodput, Table.ratio(result.path("p99Ratio")));
				}
			}
		}
		return table;
	}

	private record Row(String contender, String label) {

	}

}
