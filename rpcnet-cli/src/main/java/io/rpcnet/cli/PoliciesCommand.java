package io.rpcnet.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.rpcnet.cli.json.Json;
import io.rpcnet.internal.cli.report.MissingViews;
import io.rpcnet.internal.cli.session.NodeClient;
import io.rpcnet.internal.cli.session.Session;
import io.rpcnet.internal.cli.terminal.Table;
import io.rpcnet.internal.cli.terminal.Terminal;

/**
 * Shows the effective timeouts, retries and limits of each method, and their sources.
 *
 * @param session the command line, the terminal and the cluster
 */
record PoliciesCommand(Session session) {

	void run() {
		String name = this.session.line().words().isEmpty() ? ""
				: this.session.line().require("at most one contract or method").get(0);
		Terminal terminal = this.session.terminal();
		List<Json> entries;
		try (NodeClient node = this.session.target().connect()) {
			entries = node.optionalViews("policies");
		}
		Map<Json, List<String>> nodes = new LinkedHashMap<>();
		for (Json entry : entries) {
			String label = entry.at("node").at("label").text();
			Json view = entry.at("view");
			view.at("values")
				.items()
				.stream()
				.filter((value) -> matches(value.at("method").text(), name))
				.forEach((value) -> nodes.computeIfAbsent(value, (key) -> new ArrayList<>()).add(label));
			if (!view.at("rejection").isNull()) {
				terminal.warn("%s rejected new properties: %s", label, view.at("rejection").text());
			}
			view.at("needRestart")
				.items()
				.forEach((key) -> terminal.warn("%s needs a restart for '%s'.", label, key.text()));
		}
		print(nodes);
		MissingViews.of(entries).forEach((gap) -> terminal.warn("%s", gap.replaceFirst("Not checked", "Unknown")));
	}

	// Forwarded calls and calls over HTTP have one entry for many methods
	private static boolean matches(String method, String name) {
		return name.isEmpty() || method.equals(name) || method.startsWith(name + ".")
				|| (method.endsWith("*") && name.startsWith(method.substring(0, method.length() - 1)));
	}

	private void print(Map<Json, List<String>> nodes) {
		Table table = new Table("METHOD", "POLICY", "VALUE", "NODES", "SOURCE");
		nodes.entrySet()
			.stream()
			.sorted(Comparator
				.comparing((row) -> row.getKey().at("method").text() + " " + row.getKey().at("policy").text()))
			.forEach((row) -> {
				Json value = row.getKey();
				table.add(value.at("method").text(), value.at("policy").text(), value.at("value").text(),
						String.join(", ", row.getValue()), value.at("source").text());
				if (this.session.json()) {
					this.session.terminal().print(value.with("nodes", Json.ofStrings(row.getValue())), true);
				}
			});
		if (nodes.isEmpty()) {
			this.session.terminal().warn("No values were found. 'rpcnet describe' lists the full names.");
		}
		else if (!this.session.json()) {
			this.session.terminal().print(table);
		}
	}

}
