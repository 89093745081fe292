package io.rpcnet.internal.balancer.strategy;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.random.RandomGenerator;

/**
 * Draws numbers from 0 on in proportion to their weights, in the same time for any number
 * of them. Immutable.
 *
 * @see "Vose: A Linear Algorithm for Generating Random Numbers with a Given Distribution, 1991"
 */
final class WeightedDraw {

	/** The part of each column that belongs to its own number. */
	private final double[] own;

	/** The number that the rest of each column belongs to. */
	private final int[] others;

	/**
	 * Create a draw.
	 * @param weights the weight of each number, above zero
	 */
	WeightedDraw(double[] weights) {
		double mean = Arrays.stream(weights).sum() / weights.length;
		this.own = Arrays.stream(weights).map((weight) -> weight / mean).toArray();
		this.others = new int[weights.length];
		Deque<Integer> light = new ArrayDeque<>();
		Deque<Integer> heavy = new ArrayDeque<>();
		for (int i = 0; i < weights.length; i++) {
			this.others[i] = i;
			((this.own[i] < 1) ? light : heavy).push(i);
		}
		while (!light.isEmpty() && !heavy.isEmpty()) {
			int filled = light.pop();
			int giving = heavy.pop();
			this.others[filled] = giving;
			this.own[giving] -= 1 - this.own[filled];
			((this.own[giving] < 1) ? light : heavy).push(giving);
		}
	}

	int next(RandomGenerator random) {
		double drawn = random.nextDouble() * this.own.length;
		int column = (int) drawn;
		return (drawn - column < this.own[column]) ? column : this.others[column];
	}

}
