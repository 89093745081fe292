package io.rpcnet.internal.client;

import java.time.Duration;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RetryBudget}, with simulated time.
 */
class RetryBudgetTests {

	private final RetryBudget budget = new RetryBudget(0);

	@Test
	void fewCallsMayBeRepeatedTenTimes() {
		assertThat(take(0, 20)).isEqualTo(10);
		assertThat(take(8, 20)).isZero();
		assertThat(take(11, 20)).isEqualTo(10);
	}

	@Test
	void manyCallsMayBeRepeatedByTheirShare() {
		callEachSecond(0, 10, 100);
		assertThat(take(9, 1000)).isEqualTo(200);
		callEachSecond(10, 15, 100);
		assertThat(take(15, 1000)).isZero();
	}

	@Test
	void callsOfAnEarlierRushDoNotCount() {
		callEachSecond(0, 10, 1000);
		assertThat(take(60, 1000)).isEqualTo(10);
	}

	private void callEachSecond(int from, int to, int calls) {
		IntStream.range(from, to)
			.forEach((second) -> IntStream.range(0, calls).forEach((i) -> this.budget.count(at(second))));
	}

	private int take(int second, int times) {
		return (int) IntStream.range(0, times).filter((i) -> this.budget.tryTake(20, at(second))).count();
	}

	private static long at(int second) {
		return Duration.ofSeconds(second).plusMillis(1).toNanos();
	}

}
