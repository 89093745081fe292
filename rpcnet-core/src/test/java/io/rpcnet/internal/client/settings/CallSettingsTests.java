package io.rpcnet.internal.client.settings;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;

import io.rpcnet.client.RpcClientProperties;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CallSettings}.
 */
class CallSettingsTests {

	@Test
	void defaultTimeoutIsThatOfTheProperty() {
		RpcClientProperties defaults = new Binder(List.of()).bindOrCreate("rpcnet.client", RpcClientProperties.class);
		assertThat(CallSettings.DEFAULT_TIMEOUT).isEqualTo(defaults.timeout());
	}

}
