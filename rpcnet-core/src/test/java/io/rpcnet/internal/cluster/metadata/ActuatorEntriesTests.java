package io.rpcnet.internal.cluster.metadata;

import java.util.Map;

import org.junit.jupiter.api.Test;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ActuatorEntries}.
 */
class ActuatorEntriesTests {

	private final NodeMetadata metadata = new NodeMetadata(Map.of());

	private final MockEnvironment environment = new MockEnvironment().withProperty("local.server.port", "8080")
		.withProperty("local.management.port", "9090");

	private Map<String, String> entries() {
		new ActuatorEntries(this.environment, this.metadata).add();
		return this.metadata.entries();
	}

	@Test
	void whenActuatorIsWhereItIsExpectedThenNothingIsSaid() {
		this.environment.setProperty("local.management.port", "8080");
		assertThat(entries()).isEmpty();
	}

	@Test
	void whenActuatorHasNoPortThenNothingIsSaid() {
		MockEnvironment none = new MockEnvironment().withProperty("local.server.port", "8080");
		new ActuatorEntries(none, this.metadata).add();
		assertThat(this.metadata.entries()).isEmpty();
	}

	@Test
	void ownSettingsForTlsDecideTheScheme() {
		this.environment.setProperty("management.server.ssl.enabled", "false");
		assertThat(entries()).containsEntry("management.scheme", "http");
	}

	@Test
	void addressIsSaidUnlessItIsForThisMachineAlone() {
		this.environment.setProperty("management.server.address", "127.0.0.1");
		assertThat(entries()).containsOnlyKeys("management.port");
		this.environment.setProperty("management.server.address", "fd00::5");
		assertThat(entries()).containsEntry("management.address", "[fd00:0:0:0:0:0:0:5]");
	}

	@Test
	void whatTheApplicationSaysStays() {
		this.metadata.entry("management.port", "443");
		assertThat(entries()).containsExactly(Map.entry("management.port", "443"));
	}

}
