package io.rpcnet.lifecycle;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.rpcnet.settings.StartupCheckAutoConfiguration;
import io.rpcnet.transport.RpcServer;
import io.rpcnet.transport.TransportAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link IdleNodeAutoConfiguration}.
 */
@ExtendWith(OutputCaptureExtension.class)
class IdleNodeAutoConfigurationTests {

	private static final AutoConfigurations CONFIGURATIONS = AutoConfigurations.of(SslAutoConfiguration.class,
			TransportAutoConfiguration.class, IdleNodeAutoConfiguration.class, StartupCheckAutoConfiguration.class);

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(CONFIGURATIONS);

	@ParameterizedTest
	@ValueSource(strings = { "worker", "PEER" })
	void whenNodeHasNoServiceThenSaysWhatIsMissing(String role, CapturedOutput output) {
		this.contextRunner.withPropertyValues("rpcnet.node.role=" + role)
			.run((context) -> assertThat(output).containsOnlyOnce("'rpcnet.node.role'")
				.contains("'" + role.toLowerCase() + "'", "@RpcService", "'client'"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "rpcnet.node.role=client", "rpcnet.node.role=director", "rpcnet.node.label=any" })
	void whenNoServiceIsExpectedThenSaysNothing(String setting, CapturedOutput output) {
		this.contextRunner.withPropertyValues(setting)
			.run((context) -> assertThat(output).doesNotContain("'rpcnet.node.role'"));
	}

	@Test
	void whenNodeListensOrIsToldNotToThenSaysNothing(CapturedOutput output) {
		ApplicationContextRunner worker = this.contextRunner.withPropertyValues("rpcnet.node.role=worker");
		worker.withPropertyValues("rpcnet.server.enabled=false").run((context) -> assertThat(context).hasNotFailed());
		worker.withBean(RpcServer.class, () -> mock()).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain("'rpcnet.node.role'");
	}

	@Test
	void whenThereIsAWebServerThenSaysNothing(CapturedOutput output) {
		new WebApplicationContextRunner().withConfiguration(CONFIGURATIONS)
			.withPropertyValues("rpcnet.node.role=worker")
			.run((context) -> assertThat(output).doesNotContain("'rpcnet.node.role'"));
	}

}
