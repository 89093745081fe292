package io.rpcnet.cli;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.connection.Address;
import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.diagnosis.Diagnosis;
import io.rpcnet.internal.cli.diagnosis.DiagnosisQuery;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.report.Check;
import io.rpcnet.internal.cli.report.ClusterChecks;
import io.rpcnet.internal.cli.report.MissingViews;
import io.rpcnet.internal.cli.session.NodeClient;
import io.rpcnet.internal.cli.session.NodeIds;
import io.rpcnet.internal.cli.session.Session;

/**
 * Checks a cluster, and names the runbook for each problem. A check that could not see
 * all relevant nodes is reported as unknown.
 */
final class CheckCommand {

	private final Session session;

	private Check.Result worst = Check.Result.YES;

	CheckCommand(Session session) {
		this.session = session;
		session.line().require();
	}

	/**
	 * Run all checks.
	 * @return the worst result
	 */
	Check.Result run() {
		try (NodeClient node = checkAddresses()) {
			if (node != null) {
				checkCluster(node);
			}
		}
		return this.worst;
	}

	/**
	 * Return the first node that responds, or null. Its connection stays open, because a
	 * load balancer may send the next one to another node.
	 */
	private @Nullable NodeClient checkAddresses() {
		List<String> unreachable = new ArrayList<>();
		List<String> unresponsive = new ArrayList<>();
		NodeClient first = null;
		for (Address address : this.session.target().addresses()) {
			NodeClient node = null;
			try {
				node = this.session.target().connect(address);
				node.request("rpcnet.Health.health", null);
				first = (first != null) ? first : node;
			}
			catch (CallFailedException ex) {
				((node != null) ? unresponsive : unreachable).add(ex.text());
			}
			if (node != null && node != first) {
				node.close();
			}
		}
		print(new Check("Can the nodes be reached?", unreachable, "A node is down"));
		if (first != null || !unresponsive.isEmpty()) {
			print(new Check("Do they answer?", "Do they respond?", unresponsive, "A node is down"));
		}
		return first;
	}

	private void checkCluster(NodeClient node) {
		Instant requested = Instant.now();
		List<Json> calls = selected(node.views("calls").get(0));
		Instant responded = Instant.now();
		List<List<Json>> views = node.views("node", "cluster", "workers", "certificates")
			.stream()
			.map(this::selected)
			.toList();
		List<Json> nodes = views.get(0);
		List<Json> clusters = views.get(1);
		checks(views, calls, requested, responded).forEach(this::print);
		checkCalls(node);
		ClusterChecks.sharedContracts(clusters).forEach((note) -> this.session.terminal().warn("%s", note));
		if (clusters.size() == 1 && isOutsideCluster(clusters.get(0))) {
			this.session.terminal()
				.warn("Only %s at %s was checked: it is not a member of a cluster, so it cannot query other nodes. "
						+ "If the service has more instances, run 'rpcnet check' for each.",
						clusters.get(0).at("node").text("label"), node.connection().address());
		}
		List<String> denying = ClusterChecks.denying(nodes);
		if (!denying.isEmpty()) {
			this.session.terminal()
				.warn("Access to %s through this node was denied, so the results do not cover all nodes. You need "
						+ "the 'rpcnet:read' permission on each node, and so does this node, unless it is a trusted director.",
						String.join(", ", denying));
		}
	}

	// Without the option, failing calls must not stop the rollout of their fix
	private void checkCalls(NodeClient node) {
		if (this.session.line().has("--calls")) {
			print(new DiagnosisQuery(this.session.target()).run(node).check());
			return;
		}
		try {
			List<String> problems = new Diagnosis(node.views("summary").get(0), Instant.now()).check().problems();
			if (!problems.isEmpty()) {
				this.session.terminal().warn("Calls fail, which counts only with --calls. See 'rpcnet why':");
				problems.forEach(this.session.terminal()::report);
			}
		}
		catch (CallFailedException ex) {
			this.session.terminal().warn("Calls were not checked: %s", ex.text());
		}
	}

	// A member lists at least itself
	private static boolean isOutsideCluster(Json cluster) {
		return cluster.has("view") && cluster.at("view").items("members").isEmpty();
	}

	// A member without an RPC listener only makes calls, and can never be queried
	private List<Json> selected(List<Json> entries) {
		boolean skip = this.session.line().has("--skip-clients");
		return entries.stream()
			.filter((entry) -> !(skip && entry.at("node").text("role").equals("client")))
			.filter((entry) -> !MissingViews.hasNoListener(entry))
			.toList();
	}

	private static List<Check> checks(List<List<Json>> views, List<Json> calls, Instant requested, Instant responded) {
		List<Json> nodes = views.get(0);
		List<Json> clusters = views.get(1);
		List<String> members = MissingViews.of(clusters, (node) -> !NodeIds.isAttached(node.text("id")));
		// Gossip carries the versions, and a node that denies access has responded
		return List.of(ClusterChecks.responses(nodes), ClusterChecks.failed(clusters).withUnchecked(members),
				ClusterChecks.members(clusters).withUnchecked(members),
				ClusterChecks.unreachable(clusters).withUnchecked(MissingViews.of(clusters)),
				ClusterChecks.versions(nodes),
				ClusterChecks.certificates(views.get(3), responded).withUnchecked(MissingViews.of(views.get(3))),
				ClusterChecks.drains(nodes, responded)
					.withUnchecked(MissingViews.of(nodes, (node) -> !node.text("role").equals("client"))),
				ClusterChecks.regions(views.get(2))
					.withUnchecked(MissingViews.of(views.get(2), (node) -> node.text("role").equals("director"))),
				ClusterChecks.clocks(calls, requested, responded).withUnchecked(MissingViews.of(calls)));
	}

	private void print(Check check) {
		this.worst = Collections.max(List.of(this.worst, check.result()));
		this.session.terminal().printIfOpen(this.session.json() ? List.of(check.json().toString()) : check.lines());
	}

}
