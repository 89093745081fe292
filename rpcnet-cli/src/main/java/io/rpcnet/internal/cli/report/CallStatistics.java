package io.rpcnet.internal.cli.report;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.rpcnet.internal.cli.json.Json;

/**
 * How many calls there were, how many failed, and how long they took.
 *
 * @param requests the number of calls
 * @param failures how many of them failed
 * @param within how many took at most so many milliseconds
 * @param measured how many calls {@code within} is about
 * @param estimated whether {@code measured} may include calls without a latency
 */
public record CallStatistics(long requests, long failures, Map<Long, Long> within, long measured, boolean estimated) {

	/**
	 * Add up entries of the {@code calls} view.
	 */
	static CallStatistics of(List<Json> entries) {
		long requests = 0;
		long failures = 0;
		long measured = 0;
		Map<Long, Long> within = new HashMap<>();
		for (Json entry : entries) {
			requests += entry.number("requests");
			failures += entry.number("failures") + entry.number("refusals");
			// Only received calls have the number of those with a latency
			measured += entry.number(entry.at("timed").isNull() ? "requests" : "timed");
			entry.at("within")
				.fields()
				.forEach((limit, count) -> within.merge(Json.of(limit).number(), count.number(), Long::sum));
		}
		return new CallStatistics(requests, failures, within, measured,
				entries.stream().anyMatch((entry) -> entry.at("timed").isNull()));
	}

	/**
	 * Return the statistics of the interval since an earlier sample.
	 */
	CallStatistics since(CallStatistics earlier) {
		Map<Long, Long> newer = new HashMap<>();
		this.within.forEach((limit, count) -> newer.put(limit, count - earlier.within.getOrDefault(limit, 0L)));
		// Some registries count the last minutes alone
		boolean fallen = newer.values().stream().anyMatch((count) -> count < 0);
		long requests = Math.max(0, this.requests - earlier.requests);
		return new CallStatistics(requests, Math.max(0, this.failures - earlier.failures), fallen ? this.within : newer,
				fallen ? this.within.values().stream().max(Comparator.naturalOrder()).orElse(0L)
						: Math.max(0, this.measured - earlier.measured),
				this.estimated);
	}

	/**
	 * Return the share of failed calls, as {@code 0.5 %}, or nothing without calls.
	 */
	public String failed() {
		if (this.requests == 0) {
			return "";
		}
		double percent = 100.0 * this.failures / this.requests;
		return String.format(Locale.ROOT, (percent == 0 || percent >= 10) ? "%.0f %%" : "%.1f %%", percent);
	}

	/**
	 * Return how long 99 of 100 calls took at most, or nothing without calls.
	 */
	public String slowest() {
		if (this.measured == 0 || this.within.isEmpty()) {
			return "";
		}
		List<Long> limits = this.within.keySet().stream().sorted().toList();
		for (long limit : limits) {
			if (this.within.getOrDefault(limit, 0L) >= 0.99 * this.measured) {
				return "≤ %d ms".formatted(limit);
			}
		}
		// The remaining calls may be streams or rejected calls instead of slow ones
		return this.estimated ? "" : "> %d ms".formatted(limits.get(limits.size() - 1));
	}

}
