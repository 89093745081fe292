package io.rpcnet.internal.cli.diagnosis;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.report.Check;
import io.rpcnet.internal.cli.report.ClusterChecks;
import io.rpcnet.internal.cli.report.MissingViews;

/**
 * What is failing in a cluster, where it begins, and what cannot be seen.
 */
public final class Diagnosis {

	private final List<Report> reports;

	private final CallerRates callers;

	private final List<Problem> problems;

	/**
	 * Evaluate summaries.
	 * @param entries the response of {@code rpcnet.Node.views} for the {@code summary}
	 * view
	 */
	public Diagnosis(List<Json> entries, Instant now) {
		this.reports = entries.stream().map(Report::new).toList();
		this.callers = new CallerRates(this.reports);
		this.problems = rank(link(find(now)));
	}

	// Each search omits what the earlier ones explain
	private List<Problem> find(Instant now) {
		List<Problem> ofNodes = new NodeProblems(this.reports).find(now);
		List<Problem> known = new CallProblems(this.reports, ofNodes, this.callers).find();
		return Lists.union(known, new MethodProblems(this.reports, known).find());
	}

	private static List<Problem> link(List<Problem> found) {
		return SharedPools.nameHolders(MinorFailures.merge(found));
	}

	private static List<Problem> rank(List<Problem> linked) {
		return SharedPools.holdersFirst(linked.stream().sorted(Problem.WORST_FIRST).toList());
	}

	public CallerRates callers() {
		return this.callers;
	}

	/** Return the labels of the nodes that have had more callers than they can list. */
	public String withUnlistedCallers() {
		return Lists.labels(this.reports.stream().filter((report) -> report.recent.callersTruncated()).toList());
	}

	/**
	 * Return whether one-way calls of a method fail, which their senders cannot count.
	 */
	public boolean failsOneWay(String route) {
		return Failure.of(this.reports).anyMatch((failure) -> failure.oneWay && failure.route.equals(route));
	}

	/**
	 * Return the verdict on calls, with the lines of the problems that make them fail.
	 */
	public Check check() {
		List<String> lines = new ArrayList<>();
		this.problems.stream().filter(Problem::failsCalls).map(Problem::lines).forEach(lines::addAll);
		return new Check("Do calls succeed?", lines, "Calls fail").withUnchecked(unknown());
	}

	/** Return the lines of all findings, the worst first. */
	public List<String> lines() {
		List<String> lines = new ArrayList<>();
		if (this.problems.stream().allMatch(Problem::isNote)) {
			lines.add("No problems found on %s of %s nodes.".formatted(
					this.reports.stream().filter((report) -> report.recent.present()).count(), this.reports.size()));
		}
		this.problems.forEach((problem) -> lines.addAll(problem.lines()));
		unknown().forEach((gap) -> lines.add("? " + gap));
		return lines;
	}

	/** Return a sentence for each reason why failures may be missing. */
	public List<String> unknown() {
		List<String> gaps = new ArrayList<>();
		Lists.group(this.reports, Report::gap).forEach((gap, nodes) -> {
			if (!gap.isEmpty()) {
				gaps.add("Unknown (%s): %s%s".formatted(gap, Lists.labels(nodes), advice(nodes)));
			}
		});
		List<Report> directors = this.reports.stream()
			.filter((report) -> MissingViews.lacksAttached(report.entry))
			.toList();
		if (!directors.isEmpty()) {
			gaps.add("Unknown (no report): the attached workers of " + Lists.labels(directors));
		}
		return gaps;
	}

	private static String advice(List<Report> unknown) {
		return ClusterChecks.deniesAccess(unknown.get(0).entry)
				? ". You and the connected node need 'rpcnet:read' on these nodes. For a certificate, grant it in their 'rpcnet.security.identities'"
				: "";
	}

	/**
	 * Return the entries of the nodes where a problem begins, and that have withheld
	 * messages and stack frames.
	 */
	public List<Json> withoutDetails() {
		return this.reports.stream()
			.filter((report) -> report.recent.withholdsDetails())
			.filter((report) -> !report.recent.waits().isEmpty() || !report.recent.callbacks().isEmpty()
					|| Lists.sum(report.recent.busy(), Recent.Busy::overdue) > 0
					|| this.problems.stream()
						.anyMatch((problem) -> problem.origins().stream().anyMatch((origin) -> origin.node == report)))
			.filter((report) -> !this.problems.isEmpty())
			.map((report) -> report.entry)
			.toList();
	}

	public Json json() {
		List<Json> problems = new ArrayList<>();
		List<Json> notes = new ArrayList<>();
		this.problems.forEach((problem) -> (problem.isNote() ? notes : problems).add(problem.json()));
		return Json.EMPTY.with("failing", Json.of(this.problems.stream().anyMatch(Problem::failsCalls)))
			.with("problems", Json.of(problems))
			.with("notes", Json.of(notes))
			.with("unknown", Json.ofStrings(unknown()));
	}

	/** Format a share, without rounding a few calls to none. */
	public static String percent(double share) {
		return (share > 0 && share < 0.005) ? "< 1%" : Math.round(100 * share) + "%";
	}

}
