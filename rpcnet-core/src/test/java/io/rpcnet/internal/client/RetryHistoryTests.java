package io.rpcnet.internal.client;

import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.Answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link RetryHistory}.
 */
class RetryHistoryTests {

	@ParameterizedTest
	@CsvSource({ "0, 500", "1, 1000", "2, 2000", "3, 4000", "4, 4000" })
	void delayWithoutMemoryDoublesThreeTimes(int earlierWaits, long limitMillis) {
		ClientCall call = mock(ClientCall.class, Answers.RETURNS_MOCKS);
		given(call.deadline()).willReturn(new CallDeadline(false, 0, null, false, 0, null, false, null, null));
		// The delays are random up to their limit
		long longest = LongStream.range(0, 100).map((i) -> delayAfter(earlierWaits, call)).max().orElseThrow();
		assertThat(TimeUnit.NANOSECONDS.toMillis(longest)).isBetween(limitMillis / 2, limitMillis);
	}

	private static long delayAfter(int earlierWaits, ClientCall call) {
		RetryHistory retries = new RetryHistory(call);
		for (int i = 0; i < earlierWaits; i++) {
			retries.memoryDelay();
		}
		return retries.memoryDelay();
	}

}
