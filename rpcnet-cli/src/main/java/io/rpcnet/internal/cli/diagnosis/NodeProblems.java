package io.rpcnet.internal.cli.diagnosis;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

import io.rpcnet.cli.json.Json;
import io.rpcnet.internal.cli.diagnosis.Problem.Level;
import io.rpcnet.internal.cli.report.MissingViews;
import io.rpcnet.internal.cli.session.NodeIds;
import io.rpcnet.internal.cli.session.NodeMessages;
import io.rpcnet.internal.cli.terminal.Times;

/**
 * Finds the problems that the state of nodes shows, whether or not calls fail.
 */
final class NodeProblems {

	private static final Duration LONG_DRAIN = Duration.ofMinutes(2);

	/** A method that takes longer on average is worth a note. */
	private static final long SLOW_MILLIS = 300;

	private final List<Report> reports;

	private final Instant now;

	private final Map<String, Problem> found = new LinkedHashMap<>();

	NodeProblems(List<Report> reports, Instant now) {
		this.reports = reports;
		this.now = now;
	}

	List<Problem> find() {
		blockedLoops();
		this.reports.forEach(this::availability);
		unservedContracts();
		certificates();
		this.reports.forEach(this::connections);
		unreachable();
		this.reports.forEach(this::readiness);
		Map<String, List<Seen>> latencies = seen((report) -> report.recent.at("peers"), "nodeId");
		for (List<Report> equals : Lists.group(this.reports, Report::work).values()) {
			slowNodes(equals, latencies);
			versions(equals);
		}
		slowMethods();
		rejectedProperties();
		rejectedPeers();
		return List.copyOf(this.found.values());
	}

	private Problem add(Level level, String reason, Runbook runbook, String format, Object... values) {
		return this.found.computeIfAbsent(format.formatted(values),
				(text) -> new Problem(level, reason, runbook, text));
	}

	/** Group the entries of a list of all nodes by a field. */
	private Map<String, List<Seen>> seen(Function<Report, Json> list, String field) {
		return Lists.group(seen(list), (seen) -> seen.entry().text(field));
	}

	private List<Seen> seen(Function<Report, Json> list) {
		return this.reports.stream()
			.flatMap((report) -> list.apply(report).items().stream().map((entry) -> new Seen(report, entry)))
			.toList();
	}

	private void blockedLoops() {
		seen(NodeProblems::blocking, "route").forEach((route, same) -> {
			Problem problem = add(Level.WARNING, "blocked", Runbook.SLOW, "%s blocks an event loop on %s", route,
					Lists.names(same, Seen::label));
			same.forEach((seen) -> problem.on(seen.label()));
			problem.details.addAll(Waits.describe(same.stream().map(Seen::entry)));
		});
	}

	// Loading classes also stops a loop, but not repeatedly in one place
	private static Json blocking(Report report) {
		return Json.of(report.recent.stream("waits")
			.filter((wait) -> wait.at("eventLoop").isTrue() && wait.number("count") >= Failure.MIN_COUNT
					&& wait.number("age") < 15)
			.toList());
	}

	private void availability(Report report) {
		// A node may be just too busy for this query, or about to leave
		if (MissingViews.isUnresponsive(report.entry)) {
			boolean confirmed = NodeIds.isAttached(report.id()) || this.reports.stream()
				.anyMatch((other) -> other.view.items("suspected").contains(report.node.at("id")));
			add((confirmed && report.isUp() && report.view.isNull()) ? Level.ERROR : Level.NOTE,
					report.view.isNull() ? "no response" : "no RPC response", Runbook.DOWN, "%s does not respond%s: %s",
					report.label, report.view.isNull() ? "" : " on its RPC port", report.entry.text("failure"))
				.on(report.label);
		}
		for (Json failed : report.view.items("failed")) {
			String label = failed.text("label");
			if (this.reports.stream().noneMatch((other) -> other.label.equals(label))) {
				add(Level.ERROR, "failed", Runbook.DOWN, "%s has failed and has not rejoined", label).on(label);
			}
		}
	}

	// A contract that is called has a problem of its own
	private void unservedContracts() {
		Map<String, String> last = new TreeMap<>();
		seen((report) -> report.view.at("failed"), "label").forEach((label,
				same) -> same.get(0).entry().items("contracts").forEach((name) -> last.put(name.text(), label)));
		this.reports.forEach((report) -> report.contracts().forEach((name) -> last.put(name, report.label)));
		this.reports.stream().filter(Report::isUp).forEach((report) -> report.contracts().forEach(last::remove));
		Failure.of(this.reports)
			.filter((call) -> call.is("NO_NODE") && call.isOfFailingMethod())
			.forEach((call) -> last.remove(call.contract()));
		last.forEach((name, label) -> add(Level.WARNING, "no node", Runbook.NO_WORKERS,
				"No node serves %s. It was last served by %s", name, label));
	}

	private void readiness(Report report) {
		String drain = report.view.text("drain");
		if (!drain.isEmpty() && !drain.equals("ACTIVE")) {
			Json since = report.view.at("drainSince");
			Duration time = since.isNull() ? Duration.ZERO
					: Duration.between(Times.read(since), Times.read(report.view.at("time")));
			add((time.compareTo(LONG_DRAIN) > 0) ? Level.WARNING : Level.NOTE, "drained", Runbook.NOT_READY,
					"%s has been %s for %s and accepts no calls", report.label, drain.toLowerCase(Locale.ROOT),
					Times.describe(time))
				.on(report.label);
		}
		else if (report.view.text("ready").equals("false")) {
			add(Level.NOTE, "not ready", Runbook.NOT_READY, "%s is not ready, so callers avoid it", report.label)
				.on(report.label);
		}
	}

	private void certificates() {
		for (List<Seen> same : seen((report) -> report.view.at("expiring"), "notAfter").values()) {
			Duration left = Duration.between(this.now, Times.read(same.get(0).entry().at("notAfter")));
			Problem problem = add(left.isNegative() ? Level.ERROR : Level.WARNING, "certificate", Runbook.CERTIFICATE,
					"The certificate of %s %s (bundle %s)", Lists.names(same, Seen::label),
					left.isNegative() ? "has expired" : "expires in " + Times.describe(left),
					Lists.names(same, (seen) -> seen.entry().text("bundle")));
			same.stream().filter((seen) -> left.isNegative()).forEach((seen) -> problem.on(seen.label()));
		}
		seen((report) -> report.view.at("refused"), "problem").forEach((reason, same) -> add(Level.WARNING,
				"certificate", Runbook.CERTIFICATE, "%s rejected the updated files of bundle %s: %s",
				Lists.names(same, Seen::label), same.get(0).entry().text("bundle"), reason));
	}

	private void connections(Report report) {
		if (report.view.has("notJoined")) {
			add(Level.ERROR, "not joined", Runbook.APART, "%s has not joined the cluster. %s", report.label,
					report.view.text("notJoined"))
				.on(report.label);
		}
		report.view.items("joinFailures")
			.forEach((failure) -> add(Level.WARNING, "cannot join", Runbook.APART, "%s", failure.text()));
		for (Json region : report.view.items("regions")) {
			add(Level.WARNING, "region", Runbook.REGION, "Region %s is not connected to %s%s", region.text("name"),
					report.label, region.at("obstacle").isNull() ? "" : ": " + region.text("obstacle"));
		}
	}

	private void unreachable() {
		// Without its token, a node opens no connection
		seen((report) -> report.failures.stream().anyMatch((failure) -> failure.is("TOKEN")) ? Json.NULL
				: report.view.at("unreachable"), "label")
			.forEach((label, same) -> {
				List<String> reasons = same.stream()
					.map((seen) -> seen.entry().text("reason"))
					.filter((reason) -> !NodeMessages.CONNECTING.matcher(reason).find())
					.toList();
				boolean up = this.reports.stream().anyMatch((report) -> report.label.equals(label) && report.isUp());
				add((reasons.isEmpty() || !up) ? Level.NOTE : Level.ERROR, "unreachable", Runbook.BLOCKED,
						"%s cannot connect to %s%s", Lists.names(same, Seen::label), label,
						reasons.isEmpty() ? " yet" : ": " + reasons.get(0))
					.on(label);
			});
	}

	// Measured by callers, because a node that pauses sees nothing unusual itself
	private void slowNodes(List<Report> equals, Map<String, List<Seen>> latencies) {
		Function<Report, Stream<Json>> callsTo = (
				node) -> latencies.getOrDefault(node.id(), List.of()).stream().map(Seen::entry);
		List<Json> all = equals.stream().flatMap(callsTo).toList();
		long allRequests = Lists.sum(all, "requests");
		long allMillis = Lists.sum(all, "millis");
		for (Report node : equals) {
			List<Json> own = callsTo.apply(node).toList();
			long requests = Lists.sum(own, "requests");
			long mean = Lists.sum(own, "millis") / Math.max(1, requests);
			long usual = Math.max(1, (allMillis - Lists.sum(own, "millis")) / Math.max(1, allRequests - requests));
			if (requests >= Failure.MIN_COUNT && allRequests - requests >= Failure.MIN_COUNT && mean > 3 * usual
					&& mean > usual + 50) {
				add(Level.WARNING, "slow", Runbook.SLOW,
						"%s responds in %s ms, %s \u00d7 slower than comparable nodes, and receives %s of the calls",
						node.label, mean, mean / usual, Diagnosis.percent((double) requests / allRequests))
					.on(node.label).details.addAll(Waits.describe(node.recent.stream("waits")));
			}
		}
	}

	private void slowMethods() {
		seen((report) -> report.recent.at("methods"), "route").forEach((route, all) -> {
			List<Seen> served = all.stream().filter((seen) -> seen.entry().text("side").equals("server")).toList();
			List<Json> calls = served.stream().map(Seen::entry).toList();
			long requests = Lists.sum(calls, "requests");
			long mean = Lists.sum(calls, "millis") / Math.max(1, requests);
			if (requests >= Failure.MIN_COUNT && mean >= SLOW_MILLIS && 20 * Lists.sum(calls, "failures") <= requests) {
				add(Level.NOTE, "slow", Runbook.SLOW, "%s takes %s ms on average on %s", route, mean,
						Lists.names(served, Seen::label)).details
					.addAll(Waits.describe(served.stream().flatMap((seen) -> seen.by().recent("waits", route))));
			}
		});
	}

	private void rejectedProperties() {
		Lists.group(this.reports, (report) -> report.view.text("rejectedProperties")).forEach((reason, same) -> {
			if (!reason.isEmpty()) {
				Problem problem = add(Level.ERROR, "configuration", Runbook.CALLS,
						"%s rejected new properties, and uses the previous ones", Lists.labels(same));
				same.forEach((report) -> problem.on(report.label));
				problem.details.add(reason);
			}
		});
	}

	// Only a warning, because anyone can present a copy of a certificate
	private void rejectedPeers() {
		List<Seen> all = seen((report) -> report.view.at("rejectedPeers"));
		Lists.group(all, (seen) -> seen.entry().text())
			.forEach((peer, same) -> add(Level.WARNING, "certificate", Runbook.CERTIFICATE,
					"%s rejected the connections of %s", Lists.names(same, Seen::label), peer));
	}

	private void versions(List<Report> equals) {
		Map<String, List<Report>> versions = Lists.group(equals, Report::version);
		versions.remove("");
		if (versions.size() > 1) {
			StringJoiner text = new StringJoiner("; ");
			versions.forEach((version, nodes) -> text.add(version + " on " + Lists.labels(nodes)));
			add(Level.NOTE, "versions", Runbook.UPDATE, "Versions differ: %s", text);
		}
	}

	private record Seen(Report by, Json entry) {

		String label() {
			return this.by.label;
		}

	}

}
