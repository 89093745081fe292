package io.rpcnet.internal.cli.report;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

import io.rpcnet.internal.cli.call.Catalog;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.terminal.Times;

/**
 * The calls of a node between two samples. Nodes report only totals since their startup.
 *
 * @param before its first {@code calls} view
 * @param now its second {@code calls} view
 */
public record NodeCalls(Json before, Json now) {

	/**
	 * Combine the {@code calls} and {@code summary} views of a node, each of which may be
	 * missing.
	 */
	public static Json merge(Json calls, Json summary) {
		if (summary.isNull()) {
			return calls;
		}
		// In a summary, the failures already include the denied calls
		Json merged = !calls.isNull() ? calls : summary.with("sent",
				Json.of(summary.stream("sent").map((sent) -> sent.with("refusals", 0)).toList()));
		return merged.with("recent", summary.at("recent"));
	}

	/**
	 * Return the rate of calls that still fail before they are sent to a node, over the
	 * last 30 seconds.
	 */
	double unsent() {
		Json recent = this.now.at("recent");
		return 1000.0 * recent.stream("failures")
			.filter((row) -> !row.text("side").equals("server") && row.at("peer").isNull()
					&& !row.text("reason").equals("FIELD") && row.number("age") < 5)
			.mapToLong((row) -> row.number("count"))
			.sum() / Math.max(1000, recent.number("millis"));
	}

	/**
	 * Return the calls of the application's services. Sampling would change the metrics
	 * of built-in services.
	 */
	public CallStatistics received() {
		return received(this.now).since(received(this.before));
	}

	private static CallStatistics received(Json view) {
		return CallStatistics
			.of(view.stream("received").filter((entry) -> !Catalog.isBuiltIn(entry.text("contract"))).toList());
	}

	/**
	 * Return the calls to other nodes, by their labels.
	 */
	Map<String, CallStatistics> sent() {
		Map<String, CallStatistics> sent = new LinkedHashMap<>();
		Map<String, List<Json>> earlier = byNode(this.before);
		byNode(this.now).forEach((label, entries) -> sent.put(label,
				CallStatistics.of(entries).since(CallStatistics.of(earlier.getOrDefault(label, List.of())))));
		return sent;
	}

	private static Map<String, List<Json>> byNode(Json view) {
		return view.stream("sent")
			.collect(Collectors.groupingBy((entry) -> entry.text("node"), LinkedHashMap::new, Collectors.toList()));
	}

	/**
	 * Return the calls of callers that cannot be queried for them.
	 */
	List<Caller> callers() {
		Map<String, Json> earlier = index(this.before.at("callers"), "name");
		List<Caller> callers = new ArrayList<>();
		index(this.now.at("callers"), "name").forEach((name, caller) -> {
			Json before = earlier.getOrDefault(name, Json.NULL);
			Map<String, Json> earlierNodes = index(before.at("nodes"), "id");
			Map<String, Long> nodes = new LinkedHashMap<>();
			index(caller.at("nodes"), "id")
				.forEach((id, node) -> nodes.put(id, increase(earlierNodes.getOrDefault(id, Json.NULL), node)));
			callers.add(new Caller(name, increase(before, caller), nodes));
		});
		return callers;
	}

	private static Map<String, Json> index(Json entries, String key) {
		Map<String, Json> index = new LinkedHashMap<>();
		entries.items().forEach((entry) -> index.put(entry.text(key), entry));
		return index;
	}

	private static long increase(Json before, Json now) {
		return Math.max(0, now.number("requests") - before.number("requests"));
	}

	/**
	 * Return the rate of calls, or an empty string if the node reports no metrics.
	 */
	public String perSecond(long requests) {
		if (this.before.at("time").isNull() || this.now.at("time").isNull()) {
			return "";
		}
		long millis = Duration.between(Times.read(this.before.at("time")), Times.read(this.now.at("time"))).toMillis();
		return rate(1000.0 * requests / Math.max(1, millis));
	}

	/** Format a number of calls per second. */
	public static String rate(double rate) {
		// Rare calls must not be rounded to none
		return (rate > 0 && rate < 0.5) ? String.format(Locale.ROOT, "%.1f", Math.max(0.1, rate))
				: String.valueOf(Math.round(rate));
	}

	/**
	 * The calls of all callers with one certificate name.
	 *
	 * @param name the name, empty without a certificate
	 * @param requests the number of calls
	 * @param nodes how many of the calls came from each node id
	 */
	record Caller(String name, long requests, Map<String, Long> nodes) {

	}

}
