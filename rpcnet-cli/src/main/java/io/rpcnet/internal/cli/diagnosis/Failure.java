package io.rpcnet.internal.cli.diagnosis;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.rpcnet.cli.json.Json;

/**
 * Equal failures that one node has recorded.
 */
final class Failure {

	/** Fewer failures are no problem. */
	static final int MIN_COUNT = 3;

	private static final double MIN_SHARE = 0.05;

	private static final Pattern METHOD_LIMIT = Pattern.compile("\\.methods(\\.[^.\\]]+|\\[[^.\\]]+])\\.[a-z-]+$");

	final Report node;

	final Json row;

	final String side;

	final String route;

	final String status;

	final String reason;

	final String subject;

	final String peer;

	final long count;

	Failure(Report node, Json row) {
		this.node = node;
		this.row = row;
		this.side = row.text("side");
		this.route = row.text("route");
		this.status = row.text("status");
		// A caller that cancels most calls has a timeout of its own
		this.reason = row.text("reason").replace("CANCELLED", "TIMEOUT");
		this.subject = row.text("subject");
		this.peer = row.text("peer");
		this.count = row.number("count");
	}

	static Stream<Failure> of(List<Report> nodes) {
		return nodes.stream().flatMap((node) -> node.failures.stream());
	}

	boolean is(String... reasons) {
		return List.of(reasons).contains(this.reason);
	}

	boolean isCancellation() {
		return this.status.equals("CANCELLED");
	}

	/** Return whether callers neither see these failures nor retry the calls. */
	boolean isOneWay() {
		return this.row.at("oneWay").isTrue();
	}

	boolean isOutgoing() {
		return !this.side.equals("server");
	}

	/** A call that a director forwards is both incoming and outgoing. */
	boolean isIncoming() {
		return !this.side.equals("client");
	}

	String handler() {
		return this.row.text("handler");
	}

	String contract() {
		return contractOf(this.route);
	}

	private static String contractOf(String route) {
		return route.substring(0, Math.max(0, route.lastIndexOf('.')));
	}

	/**
	 * Return whether calls of a route count towards the limit that has rejected these
	 * calls. Its property shows whether it applies to a method, a contract or the node.
	 */
	boolean sharesLimitWith(String route) {
		if (METHOD_LIMIT.matcher(this.subject).find()) {
			return route.equals(this.route);
		}
		return !this.subject.contains(".contracts") || contractOf(route).equals(contract());
	}

	long millis() {
		return this.row.number("millis");
	}

	long requests() {
		return Math.max(1, this.row.number("requests"));
	}

	long age() {
		return this.row.number("age");
	}

	/**
	 * Return whether ten more failures would have occurred by now at the earlier rate.
	 */
	boolean hasEnded() {
		long later = this.row.number("later");
		// Payloads are only sampled
		return is("FIELD") ? age() > 15 && later > 10
				: age() >= 5 && (double) later * this.count / Math.max(1, requests() - later) >= 10;
	}

	/** Return the failures of the same method on the same node and side. */
	List<Failure> ofMethod() {
		return this.node.failures.stream()
			.filter((other) -> other.side.equals(this.side) && other.route.equals(this.route))
			.toList();
	}

	boolean isOfFailingMethod() {
		List<Failure> all = ofMethod();
		return count(all) >= MIN_COUNT
				&& all.stream().mapToDouble((one) -> (double) one.count / one.requests()).sum() > MIN_SHARE;
	}

	static long count(Collection<Failure> failures) {
		return failures.stream().mapToLong((one) -> one.count).sum();
	}

	/** Return the share of failures among the calls of their methods. */
	static double share(Collection<Failure> failures) {
		Map<List<Object>, Long> requests = new HashMap<>();
		failures.forEach((one) -> requests.merge(List.of(one.node, one.side, one.route), one.requests(), Math::max));
		return Math.min(1, (double) count(failures) / requests.values().stream().mapToLong(Long::longValue).sum());
	}

}
