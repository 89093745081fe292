package io.rpcnet.benchmarks.chaos;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.rpcnet.benchmarks.chaos.DisturbedCalls.Figures;
import io.rpcnet.benchmarks.harness.Tool;

/**
 * What became of the calls of a disturbed cluster, and which promises that keeps.
 *
 * @param idempotent the calls that may be executed again
 * @param others the other calls
 * @param executed how many of the other calls were executed
 * @param repeated how many of those were executed more than once
 */
record ChaosReport(Map<Disturbance, Figures> idempotent, Map<Disturbance, Figures> others, long executed,
		long repeated) {

	private static final Duration SLOWEST = Duration.ofSeconds(3);

	private static final String ROW = "%-12s %-11s %8s %7s %9s %11s  %s%n";

	String table() {
		StringBuilder table = new StringBuilder(
				ROW.formatted("disturbed by", "method", "calls", "failed", "p99 ms", "slowest ms", "by status"));
		for (Disturbance disturbance : Disturbance.values()) {
			append(table, disturbance, "idempotent", this.idempotent);
			append(table, disturbance, "other", this.others);
		}
		return table.toString();
	}

	private static void append(StringBuilder table, Disturbance disturbance, String method,
			Map<Disturbance, Figures> calls) {
		Figures same = calls.get(disturbance);
		if (same != null) {
			table.append(ROW.formatted(disturbance, method, same.calls(), same.failed(),
					Tool.format("%.0f", same.p99Millis()), Tool.format("%.0f", same.slowestMillis()),
					same.failures().isEmpty() ? "" : same.failures()));
		}
	}

	/**
	 * Return what was promised.
	 * @param expected the only statuses with which other calls may fail
	 * @return each promise, and whether it was kept
	 */
	List<Promise> promises(Set<String> expected) {
		double slowest = this.idempotent.values().stream().mapToDouble(Figures::slowestMillis).max().orElse(0);
		long lost = failed(this.idempotent.values().stream());
		long frozen = failed(Stream.ofNullable(this.others.get(Disturbance.SHORT_STOP)));
		Set<String> unexpected = new TreeSet<>();
		this.others.values().forEach((same) -> unexpected.addAll(same.failures().keySet()));
		unexpected.removeAll(expected);
		return List.of(new Promise("no idempotent call fails", lost == 0, lost + " failed"),
				new Promise("no idempotent call takes more than %d s".formatted(SLOWEST.toSeconds()),
						slowest <= SLOWEST.toMillis(), Tool.format("the slowest took %.1f s", slowest / 1000)),
				new Promise("no other call is executed twice", this.executed > 0 && this.repeated == 0,
						"%d of %d were".formatted(this.repeated, this.executed)),
				new Promise("no other call fails because of " + Disturbance.SHORT_STOP, frozen == 0,
						frozen + " failed"),
				new Promise("other calls fail only with " + new TreeSet<>(expected), unexpected.isEmpty(),
						unexpected.isEmpty() ? "no other status" : "there is " + unexpected));
	}

	private static long failed(Stream<Figures> calls) {
		return calls.mapToLong(Figures::failed).sum();
	}

	/**
	 * Something that callers may rely on.
	 *
	 * @param promise what is promised
	 * @param kept whether it was true
	 * @param found what was found
	 */
	record Promise(String promise, boolean kept, String found) {

	}

}
