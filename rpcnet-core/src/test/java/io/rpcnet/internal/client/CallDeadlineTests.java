package io.rpcnet.internal.client;

import java.time.Duration;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.rpcnet.internal.client.settings.CallSettings;
import io.rpcnet.internal.client.settings.RetryPolicy;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CallDeadline}: what a call says of the time that it was given.
 */
class CallDeadlineTests {

	private static final CallSettings settings = new CallSettings(Duration.ofSeconds(10), "rpcnet.client.timeout",
			false, Map.of(), RetryPolicy.DEFAULT);

	@Test
	void configuredLimitNamesItsKey() {
		assertThat(deadline(true, null).describe(settings)).contains("350 ms", "'rpcnet.client.timeout'");
	}

	@Test
	void limitOfTheCallerNamesNone() {
		assertThat(deadline(false, null).describe(settings)).contains("350 ms").doesNotContain("rpcnet.client");
	}

	@Test
	void whenTheFirstItemIsLateThenItsLimitCounts() {
		CallDeadline endless = new CallDeadline(false, 0, null, true, 0, settings.timeout(), false, null, null);
		assertThat(endless.describe(settings)).contains("10 s", "'rpcnet.client.timeout'");
	}

	private static CallDeadline deadline(boolean configured, Duration firstItem) {
		return new CallDeadline(true, System.nanoTime(), Duration.ofMillis(350), configured, 0, firstItem, false, null,
				null);
	}

}
