package io.rpcnet.internal.frame;

import org.junit.jupiter.api.Test;

import io.rpcnet.RpcException;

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
		assertThat(FrameLimits.isExcess(request, FrameLimits.SERVER)).isTrue();
		assertThat(FrameLimits.isExcess(request, FrameLimits.CLIENT)).isFalse();
		assertThat(FrameLimits.isExcess(response, FrameLimits.CLIENT)).isTrue();
		assertThat(FrameLimits.isExcess(response, FrameLimits.SERVER)).isFalse();
	}

	@Test
	void fullConnectionIsNoExcess() {
		assertThat(FrameLimits.isExcess(this.server.tooMuchHeld(), FrameLimits.SERVER)).isFalse();
	}

	@Test
	void messageNamesThePropertyAsReleasedDirectorsExpect() {
		assertThat(this.server.excess(0, 2049)).hasMessageContaining("'rpcnet.server.max-payload-size'");
	}

}
