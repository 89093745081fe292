package io.rpcnet.benchmarks.harness;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * A result relative to that of another contender, which ran directly before or after in
 * each round.
 *
 * @param median the median of the rounds
 * @param least the least of the rounds
 * @param most the most of the rounds
 */
public record Ratio(double median, double least, double most) {

	public static @Nullable Ratio of(List<Measurement> rounds, @Nullable List<Measurement> reference,
			ToDoubleFunction<Measurement> figure) {
		if (reference == null) {
			return null;
		}
		double[] sorted = IntStream.range(0, rounds.size())
			.mapToDouble((i) -> figure.applyAsDouble(rounds.get(i)) / figure.applyAsDouble(reference.get(i)))
			.sorted()
			.toArray();
		return of(sorted);
	}

	public static Ratio of(double[] sorted) {
		return new Ratio(Measurement.median(sorted), sorted[0], sorted[sorted.length - 1]);
	}

}
