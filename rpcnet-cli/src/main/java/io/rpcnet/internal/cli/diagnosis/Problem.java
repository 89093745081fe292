package io.rpcnet.internal.cli.diagnosis;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

import io.rpcnet.internal.cli.json.Json;

/**
 * A finding of a {@link Diagnosis}, with the failures that it has caused.
 */
final class Problem {

	/**
	 * Problems before notes, and in both what continues before what has probably ended.
	 */
	static final Comparator<Problem> WORST_FIRST = Comparator
		.comparing((Problem problem) -> problem.level == Level.NOTE)
		.thenComparing((problem) -> problem.paused)
		.thenComparing((problem) -> problem.level)
		.thenComparingLong((problem) -> -problem.weight());

	Level level;

	/** Whether its only evidence are crashes, or failures that have probably ended. */
	boolean paused;

	final Kind kind;

	final String text;

	final Runbook runbook;

	final List<String> details = new ArrayList<>();

	/** The labels of the nodes where it begins. */
	final Set<String> nodes = new TreeSet<>();

	/** The methods where it begins. */
	final Set<String> methods = new LinkedHashSet<>();

	/** The methods whose handlers are slow or stuck, in a finding without failures. */
	final Set<Seen<String>> delayed = new LinkedHashSet<>();

	final List<Failure> origins = new ArrayList<>();

	/** The origins and all that they have caused. */
	final Set<Failure> failures = new LinkedHashSet<>();

	/**
	 * The labels of the caller and the called node of failing calls. A call without a
	 * node has only its caller.
	 */
	final Set<List<String>> edges = new LinkedHashSet<>();

	Problem(Level level, Kind kind, Runbook runbook, String text) {
		this.level = level;
		this.kind = kind;
		this.runbook = runbook;
		this.text = text;
	}

	Problem on(String label) {
		this.nodes.add(label);
		return this;
	}

	boolean failsCalls() {
		return this.level == Level.ERROR && !this.failures.isEmpty();
	}

	/** Return the number of calls that still fail, on all nodes. */
	private long weight() {
		return Failure.count(this.failures.stream().filter((failure) -> !failure.hasEnded()).toList());
	}

	List<String> lines() {
		return Stream.concat(Stream.of(this.level.sign + " " + this.text), this.details.stream().map("  "::concat))
			.toList();
	}

	Json json() {
		List<Failure> failed = this.origins.stream().filter((origin) -> !origin.is(Reason.FIELD)).toList();
		List<List<String>> affected = this.edges.stream().filter((edge) -> !this.nodes.contains(edge.get(0))).toList();
		return Json.EMPTY.with("level", this.level.name().toLowerCase(Locale.ROOT))
			.with("reason", (this.kind == Kind.FAILURE) ? this.origins.get(0).reasonText : this.kind.text)
			.with("text", this.text)
			.with("details", Json.ofStrings(this.details))
			.with("nodes", Json.ofStrings(this.nodes))
			.with("methods", Json.ofStrings(this.methods))
			.with("statuses", distinct(failed, (origin) -> origin.status))
			.with("affected", distinct(affected, (edge) -> edge.get(0)))
			.with("edges", Json.of(this.edges.stream().filter((edge) -> edge.size() > 1).map(Json::ofStrings).toList()))
			.with("runbook", this.runbook.id);
	}

	private static <T> Json distinct(Collection<T> values, Function<T, String> name) {
		return Json.ofStrings(values.stream().map(name).distinct().toList());
	}

	/** What a finding is about. Scripts read the texts, so they must not change. */
	enum Kind {

		/** Has the reason of its origins as its text. */
		FAILURE(""),

		UNKNOWN("unknown"), CYCLE("cycle"), BLOCKED("blocked"), NO_RESPONSE("no response"),
		NO_RPC_RESPONSE("no RPC response"), FAILED("failed"), NO_NODE("no node"), DRAINED("drained"),
		NOT_READY("not ready"), CERTIFICATE("certificate"), NOT_JOINED("not joined"), CANNOT_JOIN("cannot join"),
		REGION("region"), UNREACHABLE("unreachable"), SLOW("slow"), CONFIGURATION("configuration"),
		VERSIONS("versions"), STUCK("stuck"), PILE_UP("pile-up"), REFUSED("refused"),
		GARBAGE_COLLECTION("garbage collection"), CALLER_LIMIT("limit"), CRASHED("crashed");

		private final String text;

		Kind(String text) {
			this.text = text;
		}

	}

	enum Level {

		/** Calls fail, or a node is down. */
		ERROR("\u2715"),

		/** Needs attention. */
		WARNING("!"),

		/** Is normal at times, as during a rolling update. */
		NOTE("-");

		private final String sign;

		Level(String sign) {
			this.sign = sign;
		}

	}

}
