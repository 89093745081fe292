package io.rpcnet.internal.server;

import java.io.UncheckedIOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedByInterruptException;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LateFailure}.
 */
class LateFailureTests {

	@Test
	void exceptionWithoutACauseIsOfAnInterruptOnlyIfItFollowsOne() {
		assertThat(LateFailure.isOfInterrupt(new SocketException(), true)).isTrue();
		assertThat(LateFailure.isOfInterrupt(new SocketException(), false)).isFalse();
	}

	@Test
	void closedChannelIsAlwaysOfAnInterrupt() {
		assertThat(LateFailure.isOfInterrupt(new UncheckedIOException(new ClosedByInterruptException()), false))
			.isTrue();
	}

	@Test
	void readTimeoutIsNeverOfAnInterrupt() {
		assertThat(LateFailure.isOfInterrupt(new UncheckedIOException(new SocketTimeoutException()), true)).isFalse();
	}

}
