package io.rpcnet.cli;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.session.NodeClient;
import io.rpcnet.internal.cli.session.NodeMessages;
import io.rpcnet.internal.cli.session.Session;
import io.rpcnet.internal.cli.terminal.CommandLine;
import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * Drains a node, resumes it, or changes its load-balancing weight.
 *
 * @param session the command line, the terminal and the cluster
 */
record ChangeCommand(Session session) {

	/** How long {@code --wait} takes at most, without {@code --timeout}. */
	private static final Duration WAIT = Duration.ofSeconds(30);

	void run() {
		CommandLine line = this.session.line();
		boolean weight = line.command().equals("weight");
		List<String> words = weight ? line.require("the label of a node", "a weight")
				: line.require("the label of a node");
		Json change = Json.EMPTY.with("action", line.command()).with("node", words.get(0));
		if (weight) {
			if (!words.get(1).matches("[0-9]{1,9}")) {
				throw new UsageException("the weight must be a non-negative integer, not '%s'".formatted(words.get(1)));
			}
			change = change.with("weight", Json.literal(words.get(1)));
		}
		try (NodeClient node = this.session.target().connect()) {
			Json result = change(node, change);
			if (line.has("--wait")) {
				result = await(node, change, result);
			}
			this.session.terminal()
				.print(this.session.json() ? result.toString()
						: words.get(0) + ": " + (weight ? "weight " + words.get(1) : result.text("drain")));
		}
	}

	private Json change(NodeClient node, Json change) {
		try {
			return node.request("rpcnet.Node.change", change);
		}
		catch (CallFailedException ex) {
			if (ex.text().contains(NodeMessages.UNTRUSTED_DIRECTOR)) {
				return changeDirectly(node, change)
					.orElseThrow(() -> ex.withAdvice("Connect to that node or to a trusted director with --to."));
			}
			throw ex.status().equals("NOT_FOUND")
					? new UsageException(
							"there is no node '%s'; run 'rpcnet' to list the nodes".formatted(change.text("node")))
					: ex;
		}
	}

	private Optional<Json> changeDirectly(NodeClient connected, Json change) {
		Json member = connected.view("cluster")
			.stream("members")
			.filter((other) -> other.at("label").equals(change.at("node")) || other.at("id").equals(change.at("node")))
			.findFirst()
			.orElse(Json.NULL);
		try (NodeClient node = this.session.target().connectDirectly(member)) {
			return Optional.ofNullable(node).map((target) -> target.request("rpcnet.Node.change", change));
		}
	}

	/** A second drain changes nothing, and returns the current state. */
	private Json await(NodeClient node, Json change, Json first) {
		long deadline = System.nanoTime() + this.session.line().duration("--timeout", WAIT).toNanos();
		Json result = first;
		while (result.text("drain").equals("DRAINING")) {
			if (System.nanoTime() > deadline) {
				throw new CallFailedException("DEADLINE_EXCEEDED",
						"%s still has in-flight calls.".formatted(change.text("node")),
						"The node continues to drain. Increase --timeout to wait longer.");
			}
			this.session.terminal().pause(Duration.ofMillis(500));
			result = change(node, change);
		}
		return result;
	}

}
