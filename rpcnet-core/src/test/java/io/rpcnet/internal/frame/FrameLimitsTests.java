package io.rpcnet.internal.frame;

import org.junit.jupiter.api.Test;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.wire.LimitException;
import io.rpcnet.internal.wire.WireErrors;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link FrameLimits}.
 */
class FrameLimitsTests {

	private final FrameLimits server = new FrameLimits(1024, 2048, 1024, 1, FrameLimits.SERVER);

	@Test
	void excessIsRecognizedOnlyForItsSide() {
		RpcException request = this.server.excess(0, 2049);
		RpcException response = FrameLimits.ofClient(1024, 2048, 1).excess(0, 2049);
		assertThat(LimitException.exceeds(received(request), LimitException.REQUEST_SIZE)).isTrue();
		assertThat(LimitException.exceeds(received(request), LimitException.RESPONSE_SIZE)).isFalse();
		assertThat(LimitException.exceeds(received(response), LimitException.RESPONSE_SIZE)).isTrue();
		assertThat(LimitException.exceeds(received(response), LimitException.REQUEST_SIZE)).isFalse();
	}

	@Test
	void fullConnectionIsNoExcess() {
		assertThat(LimitException.exceeds(received(this.server.tooMuchHeld()), LimitException.REQUEST_SIZE)).isFalse();
	}

	@Test
	void messageNamesThePropertyAsReleasedDirectorsExpect() {
		assertThat(this.server.excess(0, 2049)).hasMessageContaining("'rpcnet.server.max-payload-size'");
	}

	@Test
	void messageNamesNoLimit() {
		String message = this.server.excess(0, 2049).getMessage();
		assertThat(LimitException.find(received(new RpcException(RpcStatus.RESOURCE_EXHAUSTED, message)))).isEmpty();
	}

	@Test
	void limitIsPassedOnWithItsStatusOnly() {
		RpcException nested = received(this.server.excess(0, 2049));
		assertThat(LimitException.find(received(nested))).isEqualTo(LimitException.REQUEST_SIZE);
		assertThat(LimitException.find(received(new RpcException(RpcStatus.INTERNAL, "Failed", nested)))).isEmpty();
	}

	private static RpcException received(RpcException sent) {
		return WireErrors.decode(WireErrors.encode(sent, "id"), "id", false);
	}

}
