package io.rpcnet.internal.frame;

import org.junit.jupiter.api.Test;

import io.rpcnet.RpcException;
import io.rpcnet.internal.wire.RemoteMessages;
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
		assertThat(RemoteMessages.exceedsServerPayloadLimit(received(request))).isTrue();
		assertThat(RemoteMessages.exceedsClientPayloadLimit(received(request))).isFalse();
		assertThat(RemoteMessages.exceedsClientPayloadLimit(received(response))).isTrue();
		assertThat(RemoteMessages.exceedsServerPayloadLimit(received(response))).isFalse();
	}

	@Test
	void fullConnectionIsNoExcess() {
		assertThat(RemoteMessages.exceedsServerPayloadLimit(received(this.server.tooMuchHeld()))).isFalse();
	}

	@Test
	void messageNamesThePropertyAsReleasedDirectorsExpect() {
		assertThat(this.server.excess(0, 2049)).hasMessageContaining("'rpcnet.server.max-payload-size'");
	}

	@Test
	void messageOfALocalFailureIsNotRead() {
		assertThat(RemoteMessages.exceedsServerPayloadLimit(this.server.excess(0, 2049))).isFalse();
	}

	private static RpcException received(RpcException sent) {
		return WireErrors.decode(WireErrors.encode(sent, "id"), "id", false);
	}

}
