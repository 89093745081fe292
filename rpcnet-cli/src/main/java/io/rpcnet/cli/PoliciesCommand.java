package io.rpcnet.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.rpcnet.internal.cli.json.Json;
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
			entries = node.views("policies").get(0);
		}
		Map<Json, List<String>> nodes = new LinkedHashMap<>();
		for (Json entry : entries) {
			String label = entry.at("node").text("label");
			Json view = entry.at("view");
			view.stream("values")
				.filter((value) -> matches(value.text("method"), name))
				.forEach((value) -> nodes.computeIfAbsent(value, (key) -> new ArrayList<>()).add(label));
			if (view.has("rejection")) {
				terminal.warn("%s rejected new properties: %s", label, view.text("rejection"));
			}
			view.items("needRestart")
				.forEach((key) -> terminal.warn("%s needs a restart for '%s'.", label, key.text()));
		}
		print(nodes);
		MissingViews.asUnknown(entries).forEach((gap) -> terminal.warn("%s", gap));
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
			.sorted(Comparator.comparing((row) -> row.getKey().text("method") + " " + row.getKey().text("policy")))
			.forEach((row) -> {
				Json value = row.getKey();
				table.add(value.text("method"), value.text("policy"), value.text("value"),
						String.join(", ", row.getValue()), value.text("source"));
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
