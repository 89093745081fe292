package io.rpcnet.cli;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.rpcnet.internal.cli.call.Catalog;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.report.CallFlows;
import io.rpcnet.internal.cli.report.CallStatistics;
import io.rpcnet.internal.cli.report.ClusterChecks;
import io.rpcnet.internal.cli.report.NodeCalls;
import io.rpcnet.internal.cli.session.NodeClient;
import io.rpcnet.internal.cli.session.NodeIds;
import io.rpcnet.internal.cli.session.NodeMessages;
import io.rpcnet.internal.cli.session.Session;
import io.rpcnet.internal.cli.terminal.Table;
import io.rpcnet.internal.cli.terminal.Terminal;
import io.rpcnet.internal.cli.terminal.Times;

/**
 * Shows the nodes of a cluster with their calls, once or periodically.
 */
final class NodesCommand {

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private static final Duration TOP_INTERVAL = Duration.ofSeconds(2);

	private final Session session;

	private final Terminal terminal;

	/** The previous {@code calls} view of each node, by node id. */
	private Map<String, Json> earlier = Map.of();

	NodesCommand(Session session) {
		this.session = session;
		this.terminal = session.terminal();
		session.line().require();
	}

	/**
	 * Show the nodes once, with the calls of a second.
	 */
	void run() {
		try (NodeClient node = this.session.target().connect()) {
			this.earlier = byId(node.views("calls").get(0));
			this.terminal.pause(INTERVAL);
			show(node, false);
		}
	}

	/**
	 * Show the nodes, and who calls whom, until the output is closed.
	 */
	void watch() {
		try (NodeClient node = this.session.target().connect()) {
			this.earlier = byId(withSummaries(node, node.views("calls").get(0)));
			while (true) {
				this.terminal.pause(TOP_INTERVAL);
				show(node, true);
			}
		}
	}

	private static Map<String, Json> byId(List<Json> entries) {
		Map<String, Json> views = new HashMap<>();
		entries.forEach((entry) -> views.put(NodeIds.of(entry), entry.at("view")));
		return views;
	}

	private void show(NodeClient node, boolean top) {
		List<List<Json>> views = node.views("calls", "node");
		List<Json> entries = top ? withSummaries(node, views.get(0)) : views.get(0);
		Map<String, Json> states = byId(views.get(1));
		if (this.session.json()) {
			entries.forEach((entry) -> this.terminal.print(describe(entry, states), true));
		}
		else {
			if (top) {
				this.terminal.clear();
			}
			printNodes(entries, states);
			if (top) {
				this.terminal.print("");
				this.terminal.print(new CallFlows(entries, this::calls).table());
			}
			entries.forEach((entry) -> remark(entry, states.getOrDefault(NodeIds.of(entry), Json.NULL)));
		}
		this.earlier = byId(entries);
	}

	/**
	 * Add what only the summaries have: the calls of nodes without a listener, and calls
	 * without a node.
	 */
	private static List<Json> withSummaries(NodeClient node, List<Json> entries) {
		Map<String, Json> summaries = byId(node.views("summary").get(0));
		return entries.stream()
			.map((entry) -> entry.with("view",
					NodeCalls.merge(entry.at("view"), summaries.getOrDefault(NodeIds.of(entry), Json.NULL))))
			.toList();
	}

	private NodeCalls calls(Json entry) {
		// The metrics of a node that has just joined start now
		return new NodeCalls(this.earlier.getOrDefault(NodeIds.of(entry), entry.at("view")), entry.at("view"));
	}

	private void printNodes(List<Json> entries, Map<String, Json> states) {
		Table table = new Table("NODE", "ROLE", "STATE", "VERSION", "CALLS/S", "FAILED", "P99", "SERVICES");
		for (Json entry : entries) {
			Json node = entry.at("node");
			NodeCalls calls = calls(entry);
			CallStatistics received = calls.received();
			table.add(node.text("label"), isAttached(entry) ? "attached" : node.text("role"), state(entry, states),
					node.text("applicationVersion"), calls.perSecond(received.requests()), received.failed(),
					received.slowest(), String.join(", ", Catalog.names(node.items("contracts"))));
		}
		this.terminal.print(table);
	}

	private static String state(Json entry, Map<String, Json> states) {
		if (ClusterChecks.isUnresponsive(entry)) {
			return entry.text("status");
		}
		String state = entry.at("node").text("state");
		return (state.equals("UP") && isNotReady(entry, states)) ? "NOT_READY" : state;
	}

	// A node that denies access has no view
	private static boolean isNotReady(Json entry, Map<String, Json> states) {
		Json ready = states.getOrDefault(NodeIds.of(entry), Json.NULL).at("ready");
		return !ready.isNull() && !ready.isTrue();
	}

	private Json describe(Json entry, Map<String, Json> states) {
		Json node = isNotReady(entry, states) ? entry.at("node").with("ready", Json.of(false)) : entry.at("node");
		for (String problem : new String[] { "status", "failure" }) {
			node = entry.at(problem).isNull() ? node : node.with(problem, entry.at(problem));
		}
		NodeCalls calls = calls(entry);
		CallStatistics received = calls.received();
		String perSecond = calls.perSecond(received.requests());
		// Scripts expect an integer
		node = perSecond.isEmpty() ? node : node.with("callsPerSecond", Math.round(Double.parseDouble(perSecond)));
		return (received.requests() == 0) ? node
				: node.with("failed", received.failed()).with("p99", received.slowest());
	}

	private static boolean isAttached(Json entry) {
		return NodeIds.isAttached(NodeIds.of(entry));
	}

	/** Attached workers get no token, so many of them see an anonymous caller. */
	private static boolean hidesDetails(Json entry) {
		return isAttached(entry) && entry.text("status").equals("UNAUTHENTICATED");
	}

	private void remark(Json entry, Json state) {
		String label = entry.at("node").text("label");
		if (state.has("drainSince")) {
			Duration time = Duration.between(Times.read(state.at("drainSince")), Instant.now());
			this.terminal.warn("%s has been drained for %s. %s", label, Times.describe(time),
					ClusterChecks.howToResume(label));
		}
		if (hidesDetails(entry)) {
			this.terminal.warn("%s reports no details: its 'rpcnet.security.directors' does not list the director.",
					label);
		}
		else if (ClusterChecks.deniesAccess(entry)) {
			String failure = entry.text("failure");
			this.terminal.warn("%s denies access: %s", label, failure.contains(NodeMessages.UNTRUSTED_DIRECTOR)
					? "it does not trust the connected node to forward your identity. Connect to a director that it trusts, "
							+ "or grant the connected node 'rpcnet:read' in its 'rpcnet.security.identities'."
					: failure);
		}
		if (ClusterChecks.isUnresponsive(entry)) {
			this.terminal.warn("%s", ClusterChecks.describeUnresponsive(entry));
		}
	}

}
