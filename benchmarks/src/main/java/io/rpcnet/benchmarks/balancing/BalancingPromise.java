package io.rpcnet.benchmarks.balancing;

import java.util.function.DoubleBinaryOperator;

/**
 * What the guide says of how calls are spread, and the figure that shows it.
 */
enum BalancingPromise {

	SLOW_LATENCY("A worker is ten times slower: p99, ms", "half as long",
			(cost, connections) -> connections / 2 - cost),

	SLOW_SHARE("  calls that go there, %", "under 5", (cost, connections) -> 5 - cost),

	BROKEN("A worker fails each call at once: failed calls, %", "under 5", (cost, connections) -> 5 - cost),

	RECOVERED("  calls that go there 10 s after it has recovered, %", "20 ± 4",
			(cost, connections) -> near(cost, 20, 4)),

	WEIGHT("Weights 1 and 9, 1,000 calls/s: calls to the first, %", "10 ± 2", (cost, connections) -> near(cost, 10, 2)),

	WEIGHT_AT_LOW_RATE("  at 10 calls/s, %", "10 ± 2", (cost, connections) -> near(cost, 10, 2)),

	ZONE("Two zones, 'prefer-zone': calls that stay, %", "95 or more", (cost, connections) -> cost - 95),

	ZONE_STOPPED("  the own zone stops: failed calls", "none", (cost, connections) -> -cost);

	private final String figure;

	private final String goal;

	private final DoubleBinaryOperator margin;

	/**
	 * Create a promise.
	 * @param figure what is measured
	 * @param goal what is promised
	 * @param margin returns how much better the figures are, negative when the promise is
	 * broken
	 */
	BalancingPromise(String figure, String goal, DoubleBinaryOperator margin) {
		this.figure = figure;
		this.goal = goal;
		this.margin = margin;
	}

	private static double near(double value, double expected, double tolerance) {
		return tolerance - Math.abs(value - expected);
	}

	String goal() {
		return this.goal;
	}

	boolean isKept(double cost, double connections) {
		return this.margin.applyAsDouble(cost, connections) >= 0;
	}

	@Override
	public String toString() {
		return this.figure;
	}

}
