package io.rpcnet.benchmarks.harness;

import java.util.DoubleSummaryStatistics;
import java.util.stream.DoubleStream;

/**
 * The conditions under which results may be published.
 */
public final class Validity {

	/** The highest CPU use of the machine before a run. */
	public static final int MAX_CPU_PERCENT = 10;

	/** The highest share of CPU time that other virtual machines take during a run. */
	public static final int MAX_STEAL_PERCENT = 5;

	/** The fewest rounds of {@code side-by-side}. */
	public static final int MIN_ROUNDS = 6;

	/** The highest {@link #variation} of a baseline between rounds. */
	public static final double MAX_BASELINE_VARIATION = 1.5;

	/** The highest {@link #variation} of a ratio between two runs. */
	public static final double MAX_RUN_VARIATION = 1.25;

	private Validity() {
	}

	/**
	 * Return the factor by which results differ.
	 * @param results at least one positive result
	 * @return the highest divided by the lowest
	 */
	public static double variation(DoubleStream results) {
		DoubleSummaryStatistics range = results.summaryStatistics();
		return range.getMax() / range.getMin();
	}

}
