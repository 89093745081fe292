package io.rpcnet.internal.cli.diagnosis;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

import io.rpcnet.internal.cli.diagnosis.NodeState.Expiring;
import io.rpcnet.internal.cli.diagnosis.NodeState.Failed;
import io.rpcnet.internal.cli.diagnosis.NodeState.Obstacle;
import io.rpcnet.internal.cli.diagnosis.Problem.Kind;
import io.rpcnet.internal.cli.diagnosis.Problem.Level;
import io.rpcnet.internal.cli.diagnosis.Recent.Calls;
import io.rpcnet.internal.cli.diagnosis.Recent.Heap;
import io.rpcnet.internal.cli.diagnosis.Recent.Wait;
import io.rpcnet.internal.cli.report.ClusterChecks;
import io.rpcnet.internal.cli.report.MissingViews;
import io.rpcnet.internal.cli.session.NodeIds;
import io.rpcnet.internal.cli.session.NodeMessages;
import io.rpcnet.internal.cli.terminal.Times;

/**
 * Finds the problems that the state of nodes shows, whether or not calls fail.
 */
final class NodeProblems {

	private static final Duration LONG_DRAIN = Duration.ofMinutes(2);

	/** A node that is paused for more of its time does little else. */
	private static final int MAX_PAUSED_PERCENT = 50;

	/** Longer pauses slow a node down, but do not explain its failures. */
	private static final int SLOW_PAUSED_PERCENT = 20;

	private static final String EXPLICIT_COLLECTION = "System.gc()";

	private static final double FULL_HEAP_SHARE = 0.8;

	/** A collector has too little room if it cannot free more of the heap. */
	private static final double MAX_RETAINED_SHARE = 0.85;

	static final int MEGABYTE = 1024 * 1024;

	/** A slow node takes this many times as long as comparable nodes. */
	private static final int SLOW_FACTOR = 3;

	/** A smaller difference between nodes does not matter, whatever the factor. */
	private static final long SLOW_MARGIN_MILLIS = 50;

	/** Below this share of the latency, the handlers are not what makes a node slow. */
	private static final double MAX_OWN_SHARE = 0.5;

	/** An event loop counts as blocked for this long after its last sample. */
	private static final int BLOCKED_SECONDS = 15;

	private static final String AFTER_EXIT = "check its log for an OutOfMemoryError, its exit status, its memory limit and its liveness probe";

	private final List<Report> reports;

	private final Set<Problem> found = new LinkedHashSet<>();

	NodeProblems(List<Report> reports) {
		this.reports = reports;
	}

	List<Problem> find(Instant now) {
		this.reports.forEach(this::garbageCollection);
		Seen.group(this.reports, NodeProblems::blocking, Wait::route).forEach(this::blockedLoops);
		Seen.group(this.reports, (report) -> report.state.failed(), Failed::label).forEach(this::failed);
		this.reports.forEach(this::availability);
		crashes();
		unservedContracts();
		certificates(now);
		this.reports.forEach(this::connections);
		unreachable();
		this.reports.forEach(this::readiness);
		// A caller that is stalled measures its own delay
		List<Report> responsive = this.reports.stream()
			.filter((report) -> !collectsGarbage(report) && blocking(report).isEmpty())
			.toList();
		Map<String, List<Seen<Calls>>> latencies = Seen.group(responsive, (report) -> report.recent.peers(),
				Calls::nodeId);
		for (List<Report> equals : Lists.group(this.reports, Report::work).values()) {
			slowNodes(equals, latencies);
			versions(equals);
		}
		rejectedProperties();
		return List.copyOf(this.found);
	}

	private void add(Problem problem) {
		this.found.add(problem);
	}

	private static boolean collectsGarbage(Report report) {
		return report.recent.heap().pausedPercent() > MAX_PAUSED_PERCENT;
	}

	private void garbageCollection(Report report) {
		Heap heap = report.recent.heap();
		boolean pauses = heap.pausedPercent() > SLOW_PAUSED_PERCENT;
		boolean full = heap.retainedBytes() > MAX_RETAINED_SHARE * heap.maxBytes();
		if (!pauses && !full) {
			return;
		}
		List<String> details = new ArrayList<>();
		if (pauses && heap.cause().equals(EXPLICIT_COLLECTION)) {
			details.add(
					"Calls of System.gc() cause the collections: remove them, or check whether direct memory is exhausted");
		}
		else if (full || heap.usedBytes() > FULL_HEAP_SHARE * heap.maxBytes()) {
			details.add("The heap is nearly full: check a heap dump for a leak, or raise the limit");
		}
		else if (!heap.cause().isEmpty()) {
			details.add("Main cause of the collections: " + heap.cause());
		}
		// Concurrent collectors hardly pause, but stall threads, which then seem to run
		List<Wait> running = report.recent.waits().stream().filter(Wait::running).toList();
		boolean stalls = full && 2 * Lists.sum(running, Wait::count) >= Lists.sum(report.recent.waits(), Wait::count);
		String text = pauses ? "%s spends %s%% of its time in garbage collection, and uses %s of %s MB of heap"
				: "%1$s still uses %3$s of %4$s MB of heap after garbage collection";
		Kind kind = (collectsGarbage(report) || stalls) ? Kind.GARBAGE_COLLECTION : Kind.SLOW;
		details.addAll(Waits.describe(running.stream()));
		add(new Problem(pauses ? Level.WARNING : Level.NOTE, kind, Runbook.CALLS, text, report.label,
				heap.pausedPercent(), (pauses ? heap.usedBytes() : heap.retainedBytes()) / MEGABYTE,
				heap.maxBytes() / MEGABYTE)
			.on(report.label)
			.with(details));
	}

	private void blockedLoops(String route, List<Seen<Wait>> same) {
		add(new Problem(Level.WARNING, Kind.BLOCKED, Runbook.SLOW, "%s blocks an event loop on %s",
				route.isEmpty() ? "Code that handles the result of a call" : route, Lists.names(same, Seen::label))
			.on(same.stream().map(Seen::label), List.of())
			.with(Waits.describe(same.stream().map(Seen::entry))));
	}

	// Loading classes also stops a loop, but not repeatedly in one place
	private static List<Wait> blocking(Report report) {
		return Stream.concat(report.recent.waits().stream(), report.recent.callbacks().stream())
			.filter((wait) -> wait.eventLoop() && wait.count() >= Failure.MIN_COUNT && wait.age() < BLOCKED_SECONDS)
			.toList();
	}

	private void availability(Report report) {
		if (hangs(report)) {
			add(down(Kind.NO_RESPONSE, report.label, report.contracts, "does not respond: "
					+ (report.queryFailure.isEmpty() ? "gossip suspects it" : report.queryFailure)));
		}
		else if (ClusterChecks.isUnresponsive(report.entry)) {
			boolean silent = !report.state.present();
			add(new Problem(Level.NOTE, silent ? Kind.NO_RESPONSE : Kind.NO_RPC_RESPONSE, Runbook.DOWN, "%s %s: %s",
					report.label,
					silent ? "does not respond" : "has responded to this query over gossip, but not on its RPC port",
					report.queryFailure)
				.on(report.label));
		}
	}

	// A node may be just too busy for this query, or about to leave
	private boolean hangs(Report report) {
		boolean unresponsive = ClusterChecks.isUnresponsive(report.entry);
		return report.up && !report.state.present() && (unresponsive || MissingViews.hasNoListener(report.entry))
				&& ((unresponsive && NodeIds.isAttached(report.id))
						|| this.reports.stream().anyMatch((other) -> other.state.suspected().contains(report.id)));
	}

	// A node that has failed cannot report why
	private void failed(String label, List<Seen<Failed>> same) {
		if (this.reports.stream().noneMatch((node) -> node.label.equals(label))) {
			add(down(Kind.FAILED, label, same.get(0).entry().contracts(), "has failed and has not rejoined")
				.with("If its process has exited, " + AFTER_EXIT)
				.with("If it still runs, check for a full heap (jstat -gcutil), and check the network"));
		}
	}

	private Problem down(Kind kind, String label, List<String> contracts, String text) {
		List<String> lost = contracts.stream()
			.filter((name) -> this.reports.stream().noneMatch((other) -> other.serves(name) && !hangs(other)))
			.toList();
		return new Problem(Level.ERROR, kind, Runbook.DOWN, "%s %s", label, text).on(label)
			.with(lost.isEmpty() ? List.of() : List.of("No node serves %s any more".formatted(Lists.inOrder(lost))));
	}

	private Optional<Problem> downProblem(String label) {
		return this.found.stream()
			.filter((problem) -> problem.runbook() == Runbook.DOWN && problem.level() == Level.ERROR
					&& problem.nodes().contains(label))
			.findFirst();
	}

	// A process that is visible again was only cut off
	private void crashes() {
		List<NodeState.Crash> ended = this.reports.stream()
			.flatMap((report) -> report.state.crashes().stream())
			.distinct()
			.filter((crash) -> this.reports.stream().noneMatch((node) -> node.id.equals(crash.id())))
			.toList();
		Lists.group(ended, NodeState.Crash::label).forEach((label, same) -> {
			String text = "%s has crashed or was killed %s in the last 10 minutes".formatted(label,
					(same.size() > 1) ? same.size() + " times" : "once");
			Optional<Problem> down = downProblem(label);
			down.ifPresent(this.found::remove);
			add(down.map((problem) -> (same.size() > 1) ? problem.with(text) : problem)
				.orElse(new Problem((same.size() > 1) ? Level.WARNING : Level.NOTE, Kind.CRASHED, Runbook.DOWN, "%s",
						text)
					.on(label)
					.with("It did not leave the cluster gracefully: " + AFTER_EXIT)));
		});
	}

	// A contract that is called has a problem of its own
	private void unservedContracts() {
		Map<String, String> last = new TreeMap<>();
		this.reports.forEach((report) -> report.contracts.forEach((name) -> last.put(name, report.label)));
		this.reports.stream().filter((report) -> report.up).forEach((report) -> report.contracts.forEach(last::remove));
		Failure.of(this.reports)
			.filter((call) -> call.is(Reason.NO_NODE) && call.isOfFailingMethod())
			.forEach((call) -> last.remove(call.contract()));
		last.forEach((name, label) -> add(new Problem(Level.WARNING, Kind.NO_NODE, Runbook.NO_WORKERS,
				"No node serves %s. It was last served by %s", name, label)));
	}

	private void readiness(Report report) {
		if (report.state.drains()) {
			Duration time = report.state.drainTime();
			add(new Problem((time.compareTo(LONG_DRAIN) > 0) ? Level.WARNING : Level.NOTE, Kind.DRAINED,
					Runbook.NOT_READY, "%s has been %s for %s and accepts no calls", report.label,
					report.state.drain().toLowerCase(Locale.ROOT), Times.describe(time))
				.on(report.label));
		}
		else if (report.state.notReady()) {
			String reason = report.state.whyNotReady();
			boolean refusing = report.state.refusing();
			add(new Problem((refusing && !isReplaceable(report)) ? Level.WARNING : Level.NOTE, Kind.NOT_READY,
					Runbook.NOT_READY, "%s is not ready%s, so %s", report.label,
					reason.isEmpty() ? "" : " because " + reason,
					refusing ? "it gets no calls ('rpcnet.lifecycle.readiness-mode' is 'strict')" : "callers avoid it")
				.on(report.label));
		}
	}

	private boolean isReplaceable(Report node) {
		return node.contracts.stream()
			.allMatch(
					(name) -> this.reports.stream().anyMatch((other) -> other.serves(name) && !other.state.refusing()));
	}

	private void certificates(Instant now) {
		for (List<Seen<Expiring>> same : Seen
			.group(this.reports, (report) -> report.state.expiring(), Expiring::notAfter)
			.values()) {
			Duration left = Duration.between(now, same.get(0).entry().notAfter());
			add(new Problem(left.isNegative() ? Level.ERROR : Level.WARNING, Kind.CERTIFICATE, Runbook.CERTIFICATE,
					"The certificate of %s %s (bundle %s)", Lists.names(same, Seen::label),
					left.isNegative() ? "has expired" : "expires in " + Times.describe(left),
					Lists.names(same, (seen) -> seen.entry().bundle()))
				.on(same.stream().filter((seen) -> left.isNegative()).map(Seen::label), List.of()));
		}
		Seen.group(this.reports, (report) -> report.state.rejectedBundles(), Obstacle::reason)
			.forEach((reason,
					same) -> add(new Problem(Level.WARNING, Kind.CERTIFICATE, Runbook.CERTIFICATE,
							"%s rejected the updated files of bundle %s: %s", Lists.names(same, Seen::label),
							same.get(0).entry().name(), reason)));
		// Only a warning, because anyone can present a copy of a certificate
		Seen.group(this.reports, (report) -> report.state.rejectedPeers(), Function.identity())
			.forEach((peer, same) -> add(new Problem(Level.WARNING, Kind.CERTIFICATE, Runbook.CERTIFICATE,
					"%s rejected the connections of %s", Lists.names(same, Seen::label), peer)));
	}

	private void connections(Report report) {
		if (!report.state.notJoined().isEmpty()) {
			add(new Problem(Level.ERROR, Kind.NOT_JOINED, Runbook.APART, "%s has not joined the cluster. %s",
					report.label, report.state.notJoined())
				.on(report.label));
		}
		report.state.joinFailures()
			.forEach((failure) -> add(new Problem(Level.WARNING, Kind.CANNOT_JOIN, Runbook.APART, "%s", failure)));
		for (Obstacle region : report.state.regions()) {
			add(new Problem(Level.WARNING, Kind.REGION, Runbook.REGION, "Region %s is not connected to %s%s",
					region.name(), report.label, region.reason().isEmpty() ? "" : ": " + region.reason()));
		}
	}

	private void unreachable() {
		// Without its token, a node opens no connection
		List<Report> connecting = this.reports.stream()
			.filter((report) -> report.failures.stream().noneMatch((failure) -> failure.is(Reason.TOKEN)))
			.toList();
		Map<String, List<Seen<Obstacle>>> obstacles = Seen.group(connecting, (report) -> report.state.unreachable(),
				Obstacle::name);
		obstacles.keySet().removeIf((label) -> downProblem(label).isPresent());
		obstacles.forEach((label, same) -> {
			List<String> reasons = same.stream()
				.map((seen) -> seen.entry().reason())
				.filter((reason) -> !NodeMessages.CONNECTING.matcher(reason).find())
				.toList();
			boolean up = this.reports.stream().anyMatch((report) -> report.label.equals(label) && report.up);
			add(new Problem((reasons.isEmpty() || !up) ? Level.NOTE : Level.ERROR, Kind.UNREACHABLE, Runbook.BLOCKED,
					"%s cannot connect to %s%s", Lists.names(same, Seen::label), label,
					reasons.isEmpty() ? " yet" : ": " + reasons.get(0))
				.on(label));
		});
	}

	// Measured by callers, because a node that pauses sees nothing unusual itself
	private void slowNodes(List<Report> equals, Map<String, List<Seen<Calls>>> latencies) {
		Function<Report, Stream<Calls>> callsTo = (
				node) -> latencies.getOrDefault(node.id, List.of()).stream().map(Seen::entry);
		List<Calls> all = equals.stream().flatMap(callsTo).toList();
		long allRequests = Lists.sum(all, Calls::requests);
		long allMillis = Lists.sum(all, Calls::millis);
		for (Report node : equals) {
			List<Calls> own = callsTo.apply(node).toList();
			long requests = Lists.sum(own, Calls::requests);
			long mean = Lists.sum(own, Calls::millis) / Math.max(1, requests);
			long usual = Math.max(1, (allMillis - Lists.sum(own, Calls::millis)) / Math.max(1, allRequests - requests));
			if (requests >= Failure.MIN_COUNT && allRequests - requests >= Failure.MIN_COUNT
					&& mean > SLOW_FACTOR * usual && mean > usual + SLOW_MARGIN_MILLIS && !collectsGarbage(node)
					&& !timesOut(node) && !equals.stream().allMatch((other) -> other == node || timesOut(other))) {
				add(new Problem(Level.WARNING, Kind.SLOW, Runbook.SLOW,
						"%s responds in %s ms, %s \u00d7 slower than comparable nodes, and receives %s of the calls",
						node.label, mean, mean / usual, Diagnosis.percent((double) requests / allRequests))
					.on(node.label)
					.with(explainSlowness(node, mean)));
			}
		}
	}

	// Such a node has its own problem, and may seem fast, as timeouts have no latency
	private static boolean timesOut(Report node) {
		return node.failures.stream()
			.anyMatch((failure) -> failure.isIncoming() && failure.is(Reason.TIMEOUT) && failure.isOfFailingMethod()
					&& !failure.hasEnded());
	}

	private static List<String> explainSlowness(Report node, long seenByCallers) {
		List<String> lines = new ArrayList<>(Waits.describe(node.recent.waits().stream()));
		List<Calls> served = node.recent.methods(Side.SERVER).toList();
		long own = Lists.sum(served, Calls::millis) / Math.max(1, Lists.sum(served, Calls::requests));
		if (lines.isEmpty() && !served.isEmpty() && own < MAX_OWN_SHARE * seenByCallers) {
			lines.add(
					"Its handlers take only %s ms: check for CPU throttling, other pauses of the process, and the network"
						.formatted(own));
		}
		return lines;
	}

	private void rejectedProperties() {
		Lists.group(this.reports, (report) -> report.state.rejectedProperties()).forEach((reason, same) -> {
			if (!reason.isEmpty()) {
				add(new Problem(Level.ERROR, Kind.CONFIGURATION, Runbook.CALLS,
						"%s rejected new properties, and uses the previous ones", Lists.labels(same))
					.on(same.stream().map((report) -> report.label), List.of())
					.with(reason));
			}
		});
	}

	private void versions(List<Report> equals) {
		Map<String, List<Report>> versions = Lists.group(equals, (node) -> node.version);
		versions.remove("");
		if (versions.size() > 1) {
			StringJoiner text = new StringJoiner("; ");
			versions.forEach((version, nodes) -> text.add(version + " on " + Lists.labels(nodes)));
			add(new Problem(Level.NOTE, Kind.VERSIONS, Runbook.UPDATE, "Versions differ: %s", text));
		}
	}

}
