package io.rpcnet.internal.cli.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.rpcnet.internal.cli.diagnosis.Problem.Kind;
import io.rpcnet.internal.cli.diagnosis.Problem.Level;

/**
 * Describes failures that have no other failure as their cause.
 *
 * @param graph all failures
 * @param rates the callers of all methods
 * @param origins failures with the same {@link #key}, the most frequent first
 */
record OriginText(FailureGraph graph, CallerRates rates, List<Failure> origins) {

	/** A usual duration must exceed a timeout by more than the error of measurement. */
	private static final double TIMEOUT_MARGIN = 1.1;

	/** Return a key that is equal for the origins of one problem. */
	static List<Object> key(Failure failure, FailureGraph graph) {
		Failure origin = isOfStuckHandlers(failure, graph.reports) ? failure : mainSymptom(failure, graph.reports);
		if (graph.isLostOnTheWay(origin)) {
			return List.of(Reason.LOST,
					graph.largePayloads(origin).isPresent() ? origin.node.application : origin.route);
		}
		if (isOfStuckHandlers(origin, graph.reports)) {
			return List.of(Kind.STUCK, origin.node.application);
		}
		if (origin.isUnforwarded()) {
			return List.of(origin.reason, origin.contract());
		}
		Optional<AwaitedResource> resource = AwaitedResource.of(origin, graph.reports);
		if (resource.isPresent()) {
			return List.of(origin.reason, origin.status, origin.subject, resource.get());
		}
		return switch (origin.reason) {
			case NO_NODE -> List.of(origin.reason, origin.contract());
			case TOKEN, KEYS -> List.of(origin.reason, origin.node.application, origin.subject);
			case LIMIT -> List.of(origin.reason, origin.node.application, origin.subject, origin.limitScope());
			case TIMEOUT -> List.of(origin.reason, origin.status, origin.isOutgoing(), origin.isUnsent(), origin.route);
			case REMOTE -> List.of(origin.reason, origin.status, origin.subject, remoteScope(origin, graph));
			default -> List.of(origin.reasonText, origin.isOutgoing(), origin.route, origin.status, origin.subject);
		};
	}

	// Without enough threads, some calls of a method time out, and others get no thread
	private static Failure mainSymptom(Failure origin, List<Report> reports) {
		List<Failure> symptoms = Failure.of(reports)
			.filter((other) -> !other.isOutgoing() && other.route.equals(origin.route)
					&& other.hasEnded() == origin.hasEnded())
			.filter((other) -> other.lacksThread() || (other.is(Reason.TIMEOUT) && !other.isCancellation()))
			.toList();
		boolean limit = Failure.mostLackThread(symptoms);
		return (symptoms.contains(origin) && origin.lacksThread() != limit)
				? symptoms.stream().filter((other) -> other.lacksThread() == limit).findFirst().orElse(origin) : origin;
	}

	// Nothing tells the failures of nodes without a report apart
	private static String remoteScope(Failure call, FailureGraph graph) {
		List<Report> called = graph.called(call);
		return (called.isEmpty() || called.stream().anyMatch((node) -> node.recent.present())) ? call.route
				: Lists.names(called, (node) -> node.application);
	}

	/**
	 * Return whether handlers that are stuck use up a limit, and this is a rejection or
	 * their own timeout, on any node of the application.
	 */
	private static boolean isOfStuckHandlers(Failure origin, List<Report> reports) {
		if (origin.is(Reason.TIMEOUT) && !origin.isOutgoing()) {
			return origin.node.recent.busyOf(origin.route).findAny().isPresent() && reports.stream()
				.filter((node) -> node.application.equals(origin.node.application))
				.map((node) -> Occupants.of(node.failures))
				.filter(Occupants::areStuck)
				.flatMap((occupants) -> occupants.overdue().stream())
				.anyMatch((busy) -> busy.route().equals(origin.route));
		}
		return Occupants.of(List.of(origin)).areStuck();
	}

	Problem describe(Set<Failure> caused) {
		Occupants occupants = Occupants.of(this.origins);
		OriginEvidence evidence = new OriginEvidence(this.graph, this.rates, this.origins);
		List<String> cycle = CallCycle.find(this.graph.reports, this.origins);
		if (!cycle.isEmpty()) {
			return onOrigins(Kind.CYCLE, "A cycle of calls uses up a limit on %s%s", nodes(), outcome())
				.with(evidence.ofCycle(cycle, occupants));
		}
		if (occupants.areStuck()) {
			List<String> routes = occupants.stuckMethods().stream().map((same) -> same.get(0).route()).toList();
			return onOrigins(Kind.STUCK, "Handlers of %s are stuck on %s", Lists.inOrder(routes), nodes())
				.on(Stream.empty(), routes)
				.with(evidence.ofStuck(occupants));
		}
		CallerEvidence callers = new CallerEvidence(this.origins.get(0), caused);
		if (this.origins.stream().allMatch(Failure::lacksCredentials) && !callers.direct().isEmpty()) {
			return describeAnonymous(callers.direct());
		}
		long usual = Lists.max(this.origins, OriginText::usualMillis);
		if (usual > 0 && usual > TIMEOUT_MARGIN * callers.timeoutMillis()) {
			List<Report> impatient = callers.withOwnTimeout().map((call) -> call.node).toList();
			return new Problem(Level.ERROR, Kind.CALLER_LIMIT, Runbook.CALLS,
					"The timeout of %s is too short for %s, which usually takes %s ms%s",
					impatient.isEmpty() ? "a caller" : Lists.names(impatient, (node) -> node.application), routes(),
					usual, outcome())
				.on(impatient.stream().map((node) -> node.label), List.of())
				.with(callers.lines());
		}
		return (isAtOwnLimit() ? onOrigins(Kind.CALLER_LIMIT, "Calls of %s fail at a limit of the caller, on %s%s",
				this.origins.get(0).route, nodes(), outcome()) : describeFailure(caused))
			.with(evidence.lines(caused));
	}

	// The called nodes are right to reject these calls
	private Problem describeAnonymous(List<Failure> calls) {
		return new Problem(Level.ERROR, Kind.FAILURE, Runbook.CALLS, "%s calls %s without credentials, on %s%s",
				Lists.names(calls, (call) -> call.node.application), routes(),
				Lists.names(calls, (call) -> call.node.label), outcome())
			.on(calls.stream().map((call) -> call.node.label), List.of())
			.with("Configure its token. If it relays tokens, check for calls on other threads, which need RpcContext.capture()")
			.with("If it calls as itself, grant its certificate a permission in 'rpcnet.security.identities' on the called nodes");
	}

	/** Return the usual duration of a method that times out but is not held up, or 0. */
	private static long usualMillis(Failure origin) {
		Recent recent = origin.node.recent;
		return (origin.is(Reason.TIMEOUT) && !origin.isOutgoing() && !origin.saturated
				&& recent.busyOf(origin.route).noneMatch(Recent.Busy::isLongOverdue))
						? recent.trendOf(origin.route).map(Recent.Trend::usualMillis).orElse(0L) : 0;
	}

	// A called node without a report may have passed on the failure of its own call
	private boolean isAtOwnLimit() {
		Failure first = this.origins.get(0);
		return first.isAtClientLimit() && this.graph.called(first).stream().allMatch((node) -> node.gap().isEmpty());
	}

	private Problem onOrigins(Kind kind, String format, Object... values) {
		return new Problem(Level.ERROR, kind, Runbook.CALLS, format, values).on(
				this.origins.stream().filter((origin) -> !origin.is(Reason.NO_NODE)).map((origin) -> origin.node.label),
				List.of());
	}

	private Problem describeFailure(Set<Failure> caused) {
		Failure first = this.origins.get(0);
		if (first.is(Reason.NESTED)) {
			return new Problem(Level.ERROR, Kind.UNKNOWN, Runbook.CALLS, "%s", headline(first, caused))
				.with("Origin unknown: a call of the handler has failed, but was not recorded");
		}
		if (!first.isOutgoing() || first.isUnsent() || !first.is(Reason.REMOTE, Reason.TIMEOUT, Reason.LOST)) {
			return onOrigins(Kind.FAILURE, "%s", headline(first, caused));
		}
		String peers = Lists.names(this.origins, (one) -> one.peer);
		Problem problem = new Problem(Level.ERROR, Kind.UNKNOWN, Runbook.CALLS, "Calls of %s from %s to %s fail%s",
				routes(), applications(), peers, outcome());
		return problem.with(this.origins.stream().allMatch(this.graph::isLostOnTheWay)
				? "Few or no such failures are recorded on " + peers
				: "Origin unknown: " + Lists.names(this.origins, this::gap));
	}

	private String headline(Failure first, Set<Failure> caused) {
		String nodes = nodes();
		if (first.isUnsent()) {
			return "Calls of %s end before they are sent, on %s%s".formatted(first.route, nodes, outcome());
		}
		if (first.isUnforwarded()) {
			return "Calls of %s are not forwarded by %s: %s".formatted(routes(), nodes, first.status);
		}
		boolean several = this.origins.stream().anyMatch((origin) -> !origin.route.equals(first.route));
		boolean throwing = this.origins.stream().anyMatch((origin) -> origin.is(Reason.EXCEPTION));
		return switch (throwing ? Reason.EXCEPTION : first.reason) {
			case TIMEOUT ->
				first.isCancellation() ? "Callers stop waiting for %s on %s%s".formatted(routes(), nodes, outcome())
						: "%s %s out on %s%s".formatted(routes(), several ? "time" : "times", nodes, outcome());
			case LIMIT -> "Calls fail at a limit on %s%s".formatted(nodes, outcome());
			case DENIED -> "%s denies access on %s%s".formatted(first.route, nodes, outcome());
			case TOKEN ->
				"%s cannot get a token from %s, on %s%s".formatted(applications(), first.subject, nodes, outcome());
			case KEYS -> "%s cannot fetch the issuer's keys%s, on %s%s".formatted(applications(),
					first.subject.isEmpty() ? "" : " from " + first.subject, nodes, outcome());
			case FIELD -> "%s loses a field of %s: %s".formatted(applications(), payload(first), first.subject);
			case PAYLOAD -> "%s cannot decode %s on %s%s".formatted(applications(), payload(first), nodes, outcome());
			case UNKNOWN_METHOD -> {
				Optional<Failure> call = caused.stream().filter(Failure::isOutgoing).findFirst();
				String caller = call.map((outgoing) -> outgoing.node.application).orElse("A caller");
				String called = Lists.names(this.origins,
						(origin) -> (origin.node.application + " " + origin.node.version).strip());
				yield "%s calls %s, which %s lacks on %s: %s".formatted(caller, first.route, called, nodes,
						first.status);
			}
			case NO_NODE -> (this.graph.isServed(first.contract()) || !first.node.gossips)
					? "No node of %s is available to %s%s".formatted(first.contract(), applications(), outcome())
					: "No member of the cluster serves %s%s".formatted(first.contract(), outcome());
			default ->
				first.isOutgoing() ? "Calls of %s fail in the caller, on %s%s".formatted(routes(), nodes, outcome())
						: "%s %s on %s%s".formatted(routes(), several ? "fail" : "fails", nodes, outcome());
		};
	}

	private String gap(Failure outgoing) {
		List<Report> called = this.graph.called(outgoing);
		String gap = called.stream()
			.map(Report::gap)
			.filter((reason) -> !reason.isEmpty())
			.findFirst()
			.orElse(called.stream().anyMatch((node) -> node.hasRestartedAfter(outgoing)) ? "it has restarted since"
					: "it has recorded no such failures");
		return "%s (%s)".formatted(outgoing.peer, called.isEmpty() ? "not among the visible nodes" : gap);
	}

	private static String payload(Failure failure) {
		return (failure.isOutgoing() ? "the responses of " : "the requests to ") + failure.route;
	}

	private String routes() {
		return Lists.names(this.origins, (origin) -> origin.route);
	}

	private String nodes() {
		return Lists.names(this.origins, (origin) -> origin.node.label);
	}

	private String applications() {
		return Lists.names(this.origins, (origin) -> origin.node.application);
	}

	private String outcome() {
		return ": %s, %s".formatted(Diagnosis.percent(Failure.share(this.origins)),
				Lists.names(this.origins, (origin) -> origin.status));
	}

}
