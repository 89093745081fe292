package io.rpcnet.internal.cli.diagnosis;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import io.rpcnet.cli.json.Json;

/**
 * Describes where slow handlers were found.
 */
final class Waits {

	private Waits() {
	}

	/** Return a line for each of the two most frequent places, unless it is rare. */
	static List<String> describe(Stream<Json> samples) {
		List<Json> all = samples.filter((sample) -> sample.has("detail")).toList();
		long total = Lists.sum(all, "count");
		return Lists.group(all, (sample) -> sample.text("detail"))
			.values()
			.stream()
			.sorted(Comparator.comparingLong((List<Json> same) -> Lists.sum(same, "count")).reversed())
			.limit(2)
			.filter((same) -> 5 * Lists.sum(same, "count") >= total)
			.map((same) -> "Waiting in %s, %s of %s samples".formatted(same.get(0).text("detail"),
					Lists.sum(same, "count"), total))
			.toList();
	}

}
