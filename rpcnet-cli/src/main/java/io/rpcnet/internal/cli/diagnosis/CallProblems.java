package io.rpcnet.internal.cli.diagnosis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.rpcnet.internal.cli.diagnosis.CallerRates.Rate;
import io.rpcnet.internal.cli.diagnosis.Problem.Kind;
import io.rpcnet.internal.cli.diagnosis.Problem.Level;

/**
 * Groups failures by their origin, and finds who is affected.
 */
final class CallProblems {

	/** A victim may fail for other reasons, so origins must account for this share. */
	private static final double MIN_EXPLAINED_SHARE = 0.1;

	private static final int MAX_RELATED_PROBLEMS = 3;

	private final List<Problem> ofNodes;

	private final CallerRates rates;

	private final FailureGraph graph;

	private final Set<Failure> explained = new HashSet<>();

	CallProblems(List<Report> reports, List<Problem> ofNodes, CallerRates rates) {
		this.ofNodes = ofNodes;
		this.rates = rates;
		this.graph = new FailureGraph(reports);
	}

	/** Return the problems of calls and of nodes, each with its failures. */
	List<Problem> find() {
		List<Problem> found = new ArrayList<>();
		List<Failure> all = this.graph.all()
			.stream()
			.filter((failure) -> this.graph.causes(failure).isEmpty())
			.sorted(mainFirst(false))
			.toList();
		Map<Object, List<Failure>> failing = Lists.group(all, this::key);
		failing.values().removeIf((origins) -> !isProblem(origins));
		byRootCause(failing).forEach((key, origins) -> found
			.add(explain((key instanceof Problem ofNode) ? ofNode : describe(origins), origins)));
		for (Failure failure : this.graph.all()) {
			if (needsOwnProblem(failure)) {
				// Its causes form a cycle, or are too rare to be a problem themselves
				List<Failure> origins = this.graph.follow(failure);
				found.add(explain((origins.size() > 1) ? describeCycle(origins) : describe(origins), origins));
			}
		}
		// A restart has usually erased the origin
		found.removeIf((problem) -> problem.isNote() && problem.kind() == Kind.UNKNOWN);
		List<Failure> rare = all.stream()
			.filter((origin) -> !this.explained.contains(origin) && !origin.isCancellation())
			.toList();
		byRootCause(Lists.group(rare, this::key)).forEach((key, origins) -> {
			if (!(key instanceof Problem) && !areFewOldTimeouts(origins)) {
				found.add(describeRare(origins));
			}
		});
		return Lists.union(found, this.ofNodes.stream().filter((ofNode) -> !failing.containsKey(ofNode)).toList());
	}

	private boolean needsOwnProblem(Failure failure) {
		if (this.explained.contains(failure) || !failure.isOfFailingMethod()) {
			return false;
		}
		// A method may fail in several ways, of which none is frequent
		return failure.count >= Failure.MIN_COUNT || (failure.isIncoming() && failure.ofMethod()
			.stream()
			.noneMatch((other) -> this.explained.contains(other) || other.hasPaused() || other.isCancellation()));
	}

	private static Map<Object, List<Failure>> byRootCause(Map<Object, List<Failure>> groups) {
		Map<Object, List<Failure>> merged = new LinkedHashMap<>();
		groups.forEach((key, origins) -> {
			Object shared = RootCause.behind(origins)
				.filter((cause) -> !(key instanceof Problem))
				.<Object>map((cause) -> List.of(cause, origins.stream().allMatch(Failure::hasEnded)))
				.orElse(key);
			merged.computeIfAbsent(shared, (absent) -> new ArrayList<>()).addAll(origins);
		});
		merged.values().forEach((origins) -> origins.sort(mainFirst(Failure.mostLackThread(origins))));
		return merged;
	}

	private static Comparator<Failure> mainFirst(boolean lackingThread) {
		return Comparator.comparing(Failure::hasEnded)
			.thenComparing(Failure::hasPaused)
			.thenComparing((failure) -> failure.lacksThread() != lackingThread)
			.thenComparingLong((failure) -> -failure.count);
	}

	private static boolean areFewOldTimeouts(List<Failure> origins) {
		return Failure.count(origins) < Failure.MIN_COUNT && origins.stream()
			.allMatch((origin) -> origin.status.equals("DEADLINE_EXCEEDED") && origin.age >= Failure.QUIET_SECONDS);
	}

	private Problem describeRare(List<Failure> origins) {
		String line = "Too rare to count as a problem: " + Lists.count(Failure.count(origins), "failure");
		return origins.stream().anyMatch((origin) -> origin.saturated)
				? explain(describe(origins), origins).at(Level.WARNING)
				: explain(describe(origins).with(line), origins).at(Level.NOTE);
	}

	private boolean isProblem(List<Failure> origins) {
		long count = Failure.count(origins);
		return origins.get(0).is(Reason.FIELD) || (count >= Failure.MIN_COUNT && this.graph.withEffects(origins)
			.stream()
			.anyMatch((failure) -> failure.isOfFailingMethod()
					&& (origins.contains(failure) || count >= MIN_EXPLAINED_SHARE * failure.count)));
	}

	private Object key(Failure origin) {
		return Kind.SILENT.stream()
			.flatMap((kind) -> this.ofNodes.stream().filter((problem) -> problem.kind() == kind))
			.filter((problem) -> explains(problem, origin))
			.<Object>map((problem) -> problem)
			.findFirst()
			.orElseGet(() -> OriginText.key(origin, this.graph));
	}

	private boolean explains(Problem problem, Failure origin) {
		Kind kind = problem.kind();
		boolean own = problem.nodes().contains(origin.node.label);
		if (origin.is(Reason.DENIED)) {
			// Callers cannot open the connection that would carry their renewed token
			return own && kind == Kind.CERTIFICATE && origin.status.equals("UNAUTHENTICATED");
		}
		if (origin.is(Reason.NO_NODE)) {
			return kind == Kind.FAILED && concerns(problem, origin) && !this.graph.isServed(origin.contract());
		}
		if (own && kind == Kind.GARBAGE_COLLECTION) {
			return origin.is(Reason.TIMEOUT, Reason.LOST) || origin.lacksThread()
					|| (origin.is(Reason.LIMIT) && !problem.isNote())
					|| origin.subject.equals(OutOfMemoryError.class.getName());
		}
		boolean silences = !problem.isNote() || kind == Kind.NO_RESPONSE || kind == Kind.GARBAGE_COLLECTION;
		boolean called = problem.nodes().contains(origin.peer)
				|| this.graph.called(origin).stream().anyMatch((node) -> problem.nodes().contains(node.label));
		return origin.is(Reason.TIMEOUT, Reason.LOST) && silences && (called || (own && kind == Kind.BLOCKED));
	}

	private Problem describe(List<Failure> origins) {
		return new OriginText(this.graph, this.rates, origins).describe(this.graph.withEffects(origins))
			.with(this.ofNodes.stream()
				.filter((other) -> origins.get(0).is(Reason.NO_NODE) && concerns(other, origins.get(0)))
				.limit(MAX_RELATED_PROBLEMS)
				.map((other) -> "Meanwhile: " + other.text())
				.toList());
	}

	private boolean concerns(Problem ofNode, Failure withoutNode) {
		Stream<String> failed = withoutNode.node.state.failed()
			.stream()
			.filter((node) -> node.contracts().contains(withoutNode.contract()))
			.map(NodeState.Failed::label);
		Stream<String> serving = this.graph.reports.stream()
			.filter((node) -> node == withoutNode.node || node.contracts.contains(withoutNode.contract()))
			.map((node) -> node.label);
		return ofNode.kind() == Kind.CANNOT_JOIN || Stream.concat(failed, serving).anyMatch(ofNode.nodes()::contains);
	}

	private Problem describeCycle(List<Failure> cycle) {
		List<Failure> limits = cycle.stream().filter((step) -> step.is(Reason.LIMIT)).toList();
		return !limits.isEmpty() ? describe(limits)
				: new Problem(Level.ERROR, Kind.CYCLE, Runbook.CALLS, "Calls fail in a cycle of %s on %s: %s",
						Lists.names(cycle, (step) -> step.route), Lists.names(cycle, (step) -> step.node.label),
						cycle.get(0).status)
					.on(cycle.stream().map((step) -> step.node.label), List.of());
	}

	private Problem explain(Problem problem, List<Failure> origins) {
		Set<Failure> caused = this.graph.withEffects(origins);
		this.explained.addAll(caused);
		boolean ended = origins.stream().allMatch(Failure::hasEnded);
		if (ended && problem.isOfNode()) {
			return problem;
		}
		List<String> details = new ArrayList<>();
		Set<List<String>> edges = new LinkedHashSet<>();
		Failure main = origins.get(0);
		if (problem.kind() == Kind.GARBAGE_COLLECTION || main.is(Reason.TIMEOUT, Reason.LOST)) {
			this.graph.largePayloads(main).ifPresent(details::add);
		}
		if (problem.kind() == Kind.UNKNOWN && origins.stream().allMatch(this.graph::isLostOnTheWay)
				&& Lists.sum(origins, (one) -> one.isCurrent() ? one.count : 0) >= Failure.MIN_COUNT) {
			details.add("Requests or responses may be lost or delayed between the nodes: "
					+ "check the network, proxies and firewalls, and pauses of both processes");
		}
		String victims = victims(origins, caused, edges);
		if (!victims.isEmpty()) {
			details.add((ended ? "Affected " : "Affects ") + victims);
		}
		// Senders get no response, so it is unknown whose calls have failed
		List<Rate> senders = this.rates
			.of(caused.stream().filter((one) -> one.oneWay).map((failure) -> failure.route).toList());
		if (!senders.isEmpty()) {
			details.add("The senders of these one-way calls see no failure: " + Lists.names(senders, Rate::caller));
		}
		long age = origins.stream().mapToLong((origin) -> origin.age).min().orElse(0);
		if (age >= Failure.QUIET_SECONDS && (ended || !main.is(Reason.FIELD))) {
			details.add((ended ? "Ended %s s ago" : "Last seen %s s ago").formatted(age));
		}
		List<String> routes = origins.stream().map((origin) -> origin.route).toList();
		Problem explained = problem.with(details)
			.on(Stream.empty(), problem.methods().isEmpty() ? routes : List.of())
			.causing(origins, caused, edges);
		return explained.at(ended ? Level.NOTE : level(explained, !victims.isEmpty()));
	}

	private Level level(Problem problem, boolean hasVictims) {
		// Cancelling may be intended, as for long polling
		if (problem.failures().stream().allMatch(Failure::isCancellation) && !problem.isOfNode()) {
			return Level.WARNING;
		}
		// Callers send a rejected call to another node
		Failure first = problem.origins().get(0);
		if (!hasVictims && problem.origins().stream().noneMatch((one) -> one.oneWay)
				&& problem.origins().stream().allMatch((origin) -> origin.is(Reason.LIMIT, Reason.UNKNOWN_METHOD))
				&& this.graph.reports.stream().allMatch((report) -> report.gap().isEmpty())) {
			return first.is(Reason.LIMIT) ? Level.WARNING : Level.NOTE;
		}
		return Level.ERROR;
	}

	/** Add the failing edges, and list the callers as the failures reach them. */
	private String victims(List<Failure> origins, Set<Failure> caused, Set<List<String>> edges) {
		Map<Failure, Integer> distances = new HashMap<>();
		Map<String, Integer> victims = new LinkedHashMap<>();
		for (Failure failure : caused) {
			int distance = this.graph.causes(failure)
				.stream()
				.filter(distances::containsKey)
				.mapToInt((cause) -> distances.getOrDefault(cause, 0) + 1)
				.min()
				.orElse(0);
			distances.put(failure, distance);
			// The origin may leave no time for its own calls
			boolean own = !origins.contains(failure) && origins.stream()
				.anyMatch((origin) -> origin.node == failure.node && origin.route.equals(failure.handler));
			if (failure.isOutgoing() && !failure.is(Reason.FIELD) && !own) {
				String handler = failure.handler.isEmpty() ? "" : " (" + failure.handler + ")";
				victims.merge(failure.node.application + handler, distance, Math::max);
				edges.add(List.of(failure.node.label));
				this.graph.called(failure).forEach((called) -> edges.add(List.of(failure.node.label, called.label)));
			}
			failure.node.recent.callersOf(failure.route)
				.filter((calls) -> failure.isIncoming() && calls.failures() > 0)
				.flatMap((calls) -> CallerRates.unreported(calls, this.graph.reports).stream())
				// A director knows an attached worker only by its certificate
				.filter((name) -> caused.stream()
					.noneMatch((call) -> call.isOutgoing() && call.node.id.startsWith("attached/" + name + "/")))
				.forEach((name) -> {
					victims.merge(name, distance + 1, Math::max);
					edges.add(List.of(name, failure.node.label));
				});
		}
		return new TreeMap<>(Lists.group(victims.entrySet(), Map.Entry::getValue)).values()
			.stream()
			.map((same) -> Lists.names(same, Map.Entry::getKey))
			.collect(Collectors.joining(", then "));
	}

}
