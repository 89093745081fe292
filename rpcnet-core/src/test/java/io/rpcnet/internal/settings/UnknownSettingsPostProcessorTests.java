package io.rpcnet.internal.settings;

import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

import io.rpcnet.TestProperties;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link UnknownSettingsPostProcessor}.
 */
@ExtendWith(OutputCaptureExtension.class)
class UnknownSettingsPostProcessorTests {

	private static final String UNKNOWN = "WARN.*\\[unknown-property:";

	@ParameterizedTest
	@CsvSource({ "rpcnet.client.timeot, rpcnet.client.timeout", "rpcnet.sever.port, rpcnet.server.port",
			"rpcnet.server.ssl.bundel, rpcnet.server.ssl.bundle",
			"rpcnet.director.regions[0].ssl.bundel, rpcnet.director.regions[0].ssl.bundle",
			"rpcnet.client.contracts[shop.Desk].adresses, rpcnet.client.contracts[shop.Desk].addresses",
			"rpcnet.client.contracts.desk.methods.pay.timeot, rpcnet.client.contracts.desk.methods.pay.timeout" })
	void unknownSettingIsToldOfWithTheNearest(String key, String meant, CapturedOutput output) {
		check(TestProperties.environment(key + "=1"));
		assertThat(output).containsOnlyOnce("'%s'".formatted(key))
			.contains("'%s'".formatted(meant))
			.containsPattern(UNKNOWN);
	}

	@ParameterizedTest
	@ValueSource(strings = { "rpcnet.cluster.seeds[0]=a:1", "rpcnet.cluster.readiness.min-workers=1",
			"rpcnet.node.tags.gpu=true", "rpcnet.client.contracts[shop.Desk].tags.zone.east=1",
			"rpcnet.client.contracts.desk.dataMimeType=a/b", "rpcnet.client.contracts.desk.addresses[0]=a:1",
			"rpcnet.director.regions[0].directors[1]=a:1", "rpcnet.server.ssl.clientAuth=none",
			"rpcnet.dev.directory=x", "rpcnet.cluster=" })
	void knownSettingsAreNot(String setting, CapturedOutput output) {
		check(TestProperties.environment(setting));
		assertThat(output).doesNotContainPattern(UNKNOWN);
	}

	@ParameterizedTest
	@CsvSource({ "RPCNET_DIRECTOR_SERVICE_HOST, 10.0.0.1", "RPCNET_DIRECTOR_SERVICE_PORT_RPC, 7945",
			"RPCNET_DIRECTOR_PORT, tcp://10.0.0.1:7945", "RPCNET_DIRECTOR_PORT_7945_TCP_ADDR, 10.0.0.1",
			"RPCNET_PORT_7945_TCP, tcp://10.0.0.1:7945", "RPCNET_CLUSTER_READINESS_REQUIREDCONTRACTS_0, orders",
			"RPCNET_CLUSTER_READINESS_MIN_WORKERS, 1", "RPCNET_MANAGEMENT_URL, http://localhost" })
	void variablesOfKubernetesAndOfOurScriptsAreNot(String name, String value, CapturedOutput output) {
		check(variable(name, value));
		assertThat(output).doesNotContainPattern(UNKNOWN);
	}

	@Test
	void unknownVariableIsToldOf(CapturedOutput output) {
		check(variable("RPCNET_CLIENT_TIMEOT", "1s"));
		assertThat(output).contains("'rpcnet.client.timeout'", "RPCNET_CLIENT_TIMEOT");
	}

	private static Environment variable(String name, String value) {
		MockEnvironment environment = new MockEnvironment();
		environment.getPropertySources()
			.addFirst(new SystemEnvironmentPropertySource(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
					Map.of(name, value)));
		return environment;
	}

	private static void check(Environment environment) {
		new UnknownSettingsPostProcessor(environment).check(new DefaultListableBeanFactory());
	}

}
