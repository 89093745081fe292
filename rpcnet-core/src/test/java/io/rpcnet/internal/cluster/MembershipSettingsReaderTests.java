package io.rpcnet.internal.cluster;

import java.net.InetSocketAddress;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

import io.rpcnet.TestProperties;
import io.rpcnet.cluster.ClusterProperties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link MembershipSettingsReader}.
 */
class MembershipSettingsReaderTests {

	@Test
	void whenDefaultPortIsTakenInDevelopmentThenTakesAFreeOne() {
		assertThat(read(true).anyPortInstead()).isTrue();
		assertThat(read(true).address()).isEqualTo(new InetSocketAddress(7946));
		assertThat(read(false).anyPortInstead()).isFalse();
	}

	@ParameterizedTest
	@CsvSource({ "port, 65536, 65535", "port, -1, 65535", "advertised-port, 0, from 1",
			"advertised-address, host:1, without a port", "advertised-address, 1.2.3.4:1, without a port",
			"seeds, node-1, host:port", "namespace, a/b, 64", "startup-timeout, PT0S, zero",
			"readiness.min-workers, -1, 0", "readiness.required-contracts, .-, text.WordCount",
			"readiness.damping, PT-1S, 0", "expected-size, -1, 0" })
	void whenValueIsImpossibleThenSaysWhatIsExpected(String key, String value, String expected) {
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> read(false, "rpcnet.cluster." + key + "=" + value))
			.satisfies((ex) -> {
				assertThat(ex.getName()).isEqualTo("rpcnet.cluster." + key);
				assertThat(ex.getValue()).hasToString(value);
				assertThat(ex.getReason()).contains(expected);
			});
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2, 4 })
	void whenNoMajorityWouldRemainAfterACrashThenAMinorityCannotGoOutOfService(int size) {
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class).isThrownBy(
				() -> read(false, "rpcnet.cluster.expected-size=" + size, "rpcnet.cluster.on-minority=out-of-service"))
			.satisfies((ex) -> assertThat(ex.getReason()).contains("odd number", "rpcnet.cluster.on-minority"));
	}

	private static MembershipSettings read(boolean anyPort, String... properties) {
		return MembershipSettingsReader.read(TestProperties.bind(ClusterProperties.class, properties),
				TestProperties.environment(properties), null, anyPort, List::of, null);
	}

}
