package io.rpcnet.cli;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.cli.connection.Address;
import io.rpcnet.cli.connection.CallFailedException;
import io.rpcnet.cli.json.Json;

/**
 * Asks questions about a cluster, one on each line, and says what to do where the answer
 * is no.
 */
final class CheckCommand {

	private final Session session;

	private boolean fine = true;

	CheckCommand(Session session) {
		this.session = session;
		session.line().require();
	}

	/**
	 * Ask all questions.
	 * @return whether all answers are yes
	 */
	boolean run() {
		try (Node node = connect()) {
			if (node != null) {
				ask(node);
			}
		}
		catch (CallFailedException ex) {
			if (!ex.isUnimplemented()) {
				throw ex;
			}
			this.session.terminal().say("! This node runs an older RpcNet version and cannot report on its cluster.");
		}
		return this.fine;
	}

	/** Return the first node that can be asked, or null. */
	private @Nullable Node connect() {
		List<String> unreachable = new ArrayList<>();
		List<String> silent = new ArrayList<>();
		Node first = null;
		for (Address address : this.session.target().addresses()) {
			Node node = connect(address, unreachable);
			if (node != null && isHealthy(node, silent) && first == null) {
				first = node;
			}
			else if (node != null) {
				node.close();
			}
		}
		print(new Question("Can the nodes be reached?", unreachable, "A node is down"));
		if (first != null || !silent.isEmpty()) {
			print(new Question("Do they answer?", "Do they respond?", silent, "A node is down"));
		}
		return first;
	}

	private @Nullable Node connect(Address address, List<String> problems) {
		try {
			return this.session.target().connect(address);
		}
		catch (CallFailedException ex) {
			problems.add(ex.text());
			return null;
		}
	}

	private static boolean isHealthy(Node node, List<String> problems) {
		try {
			node.ask("rpcnet.Health.health", null);
			return true;
		}
		catch (CallFailedException ex) {
			problems.add(ex.text());
			return false;
		}
	}

	private void ask(Node node) {
		Instant asked = Instant.now();
		List<Json> calls = node.views("calls").get(0);
		Instant answered = Instant.now();
		List<List<Json>> views = node.views("node", "cluster", "workers", "certificates");
		List<Json> nodes = views.get(0);
		List<Json> clusters = views.get(1);
		print(ClusterQuestions.answers(nodes));
		print(ClusterQuestions.failed(clusters));
		print(ClusterQuestions.members(clusters));
		print(ClusterQuestions.unreachable(clusters));
		print(ClusterQuestions.versions(nodes));
		print(ClusterQuestions.certificates(views.get(3), answered));
		print(ClusterQuestions.drains(nodes, answered));
		print(ClusterQuestions.regions(views.get(2)));
		print(ClusterQuestions.clocks(calls, asked, answered));
		ClusterQuestions.sharedContracts(clusters).forEach((note) -> this.session.terminal().say("! " + note));
		List<String> refusing = ClusterQuestions.refusing(nodes);
		if (!refusing.isEmpty()) {
			this.session.terminal()
				.say(("! Access to %s through this node was denied, so the results do not cover all nodes. You need "
						+ "the 'rpcnet:read' permission on each node. If this node is not a director, choose one with --to.")
					.formatted(String.join(", ", refusing)));
		}
	}

	private void print(Question question) {
		this.fine &= question.isFine();
		Terminal terminal = this.session.terminal();
		if (this.session.json()) {
			terminal.print(question.json(), true);
			return;
		}
		terminal.print((question.isFine() ? "yes  " : "NO   ") + question.text());
		question.problems().forEach((problem) -> terminal.print("     " + problem));
		if (!question.isFine()) {
			terminal.print("     See the runbook '%s'".formatted(question.runbook()));
		}
	}

}
