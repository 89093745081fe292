package io.rpcnet.internal.cli.report;

import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Latencies}.
 */
class LatenciesTests {

	private final Latencies latencies = new Latencies();

	@Test
	void percentilesAreRightToTwoPercent() {
		for (int micros = 1; micros <= 1_000_000; micros++) {
			this.latencies.add(micros * 1000L);
		}
		for (double share : new double[] { 0.0001, 0.5, 0.9, 0.99, 0.999 }) {
			assertThat(this.latencies.within(share)).isCloseTo((long) (share * 1_000_000),
					Percentage.withPercentage(2));
		}
		assertThat(this.latencies.within(1)).isEqualTo(1_000_000);
	}

	@Test
	void anyTimeHasItsPlace() {
		this.latencies.add(-1);
		this.latencies.add(Long.MAX_VALUE);
		assertThat(this.latencies.within(0.5)).isZero();
		assertThat(this.latencies.within(1)).isEqualTo(Long.MAX_VALUE / 1000);
	}

}
