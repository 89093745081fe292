package io.rpcnet.transport;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.util.unit.DataSize;

import io.rpcnet.TestProperties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ListenerSettingsReader}.
 */
class ListenerSettingsReaderTests {

	@Test
	void impossibleValuesNameTheirKey() {
		assertInvalid("port", "70000", "0", "65535");
		assertInvalid("advertised-port", "0", "1", "65535");
		assertInvalid("max-frame-size", "16MB", "1024B", "16777215B");
		assertInvalid("max-frame-size", "1B", "1024B", "16777215B");
		assertInvalid("max-metadata-size", "16MB", "1024B", "16777215B");
		assertInvalid("max-payload-size", "1B", "1024B", "2147483647B");
		assertInvalid("advertised-address", "node-1:7945", "port");
	}

	@ParameterizedTest
	@ValueSource(strings = { "max-connections", "max-requests-per-connection", "max-concurrent-requests" })
	void impossibleNumbersNameTheirKey(String key) {
		assertInvalid(key, "0", "1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "handshake-timeout", "setup-timeout", "idle-timeout", "max-connection-age" })
	void impossibleDurationsNameTheirKey(String key) {
		for (String value : List.of("0s", "-1s")) {
			assertInvalid(key, value, "zero");
		}
	}

	@Test
	void defaultsOfLimits() {
		ServerProperties properties = TestProperties.bind(ServerProperties.class);
		assertThat(properties.maxPayloadSize()).isEqualTo(DataSize.ofMegabytes(64));
		assertThat(properties.maxMetadataSize()).isEqualTo(DataSize.ofKilobytes(64));
		assertThat(properties.maxFrameSize()).isEqualTo(DataSize.ofBytes(16 * 1024 * 1024 - 1));
		assertThat(List.of(properties.maxConnections(), properties.maxRequestsPerConnection())).containsOnly(10_000);
		assertThat(properties.maxConcurrentRequests()).isNull();
		assertThat(List.of(properties.handshakeTimeout(), properties.setupTimeout()))
			.containsOnly(Duration.ofSeconds(5));
		assertThat(properties.idleTimeout()).isEqualTo(Duration.ofMinutes(10));
	}

	private static void assertInvalid(String key, String value, String... reason) {
		ServerProperties properties = TestProperties.bind(ServerProperties.class, "rpcnet.server.ssl.enabled=false",
				"rpcnet.server." + key + "=" + value);
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> ListenerSettingsReader.read(properties, new MockEnvironment(), null, null, null))
			.satisfies((ex) -> {
				assertThat(ex.getName()).isEqualTo("rpcnet.server." + key);
				assertThat(ex.getReason()).contains(reason);
			});
	}

}
