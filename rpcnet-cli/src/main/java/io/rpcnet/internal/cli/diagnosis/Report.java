package io.rpcnet.internal.cli.diagnosis;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.rpcnet.cli.json.Json;
import io.rpcnet.internal.cli.call.Catalog;
import io.rpcnet.internal.cli.report.MissingViews;

/**
 * A node with its summary, or with the reason why it has sent none.
 */
final class Report {

	final Json entry;

	final Json node;

	final Json view;

	final Json recent;

	final String label;

	final List<Failure> failures;

	Report(Json entry) {
		this.entry = entry;
		this.node = entry.at("node");
		this.view = entry.at("view");
		this.recent = this.view.at("recent");
		this.label = this.node.text("label");
		List<Failure> all = this.recent.stream("failures").map((row) -> new Failure(this, row)).toList();
		Map<String, List<Failure>> cancelled = Lists.group(all.stream().filter(Failure::isCancellation).toList(),
				(row) -> row.side + row.route);
		this.failures = all.stream()
			.filter((row) -> !row.isCancellation()
					|| Failure.share(cancelled.getOrDefault(row.side + row.route, List.of())) > 0.5)
			.toList();
	}

	String id() {
		return this.node.text("id");
	}

	String application() {
		return this.node.at("application").isNull() ? this.label : this.node.text("application");
	}

	String version() {
		return this.node.text("applicationVersion");
	}

	boolean isUp() {
		return this.node.text("state").equals("UP");
	}

	List<String> contracts() {
		return Catalog.names(this.node.items("contracts"));
	}

	/** Return a key that is equal for nodes that do the same work. */
	String work() {
		return this.node.text("role") + (contracts().isEmpty() ? application() : new TreeSet<>(contracts()));
	}

	/** Return why the failures of this node are not all known, or an empty string. */
	String gap() {
		if (!this.recent.isNull()) {
			return this.recent.at("truncated").isTrue() ? "too many different failures" : "";
		}
		return MissingViews.reason(this.entry);
	}

	double perSecond(long count) {
		return 1000.0 * count / Math.max(1000, this.recent.number("millis"));
	}

	/** Return the entries of a list of recent calls that belong to a method. */
	Stream<Json> recent(String list, String route) {
		return this.recent.stream(list).filter((entry) -> entry.text("route").equals(route));
	}

}
