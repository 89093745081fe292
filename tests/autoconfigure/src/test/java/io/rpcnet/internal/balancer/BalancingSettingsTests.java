package io.rpcnet.internal.balancer;

import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.rpcnet.client.RpcClientAutoConfiguration;
import io.rpcnet.client.RpcClientProperties.LoadBalancing.Strategy;
import io.rpcnet.internal.wiring.ClientRuntime;
import io.rpcnet.transport.TransportAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the settings under {@code rpcnet.client.load-balancing}.
 */
@ExtendWith(OutputCaptureExtension.class)
class BalancingSettingsTests {

	private static final String KEY = "rpcnet.client.load-balancing.";

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, TransportAutoConfiguration.class,
				RpcClientAutoConfiguration.class));

	@Test
	void byDefaultCostDecidesAndNewNodesStartSlowly() {
		this.contextRunner
			.run((context) -> assertThat(context.getBean(ClientRuntime.class).balancing()).satisfies((balancing) -> {
				assertThat(balancing.strategy()).isEqualTo(Strategy.P2C);
				assertThat(balancing.slowStart()).isEqualTo(Duration.ofSeconds(30).toNanos());
				assertThat(balancing.zone()).isNull();
			}));
	}

	@Test
	void allCanBeSet() {
		this.contextRunner
			.withPropertyValues(KEY + "strategy=least-connections", KEY + "slow-start=0", KEY + "prefer-zone=true",
					"rpcnet.node.zone=a")
			.run((context) -> assertThat(context.getBean(ClientRuntime.class).balancing()).satisfies((balancing) -> {
				assertThat(balancing.strategy()).isEqualTo(Strategy.LEAST_CONNECTIONS);
				assertThat(balancing.slowStart()).isZero();
				assertThat(balancing.zone()).isEqualTo("a");
			}));
	}

	@Test
	void whenTheStrategyIsUnknownThenTheStartFails() {
		this.contextRunner.withPropertyValues(KEY + "strategy=round-robin")
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining(KEY + "strategy")
				.hasStackTraceContaining("round-robin"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "-1s", "25h", "400000d" })
	void whenTheSlowStartIsImpossibleThenTheStartFails(String value) {
		this.contextRunner.withPropertyValues(KEY + "slow-start=" + value)
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining(KEY + "slow-start")
				.hasStackTraceContaining("from 0, which disables slow start, to 24h"));
	}

	@Test
	void whenThePreferredZoneIsUnknownThenTheLogSaysWhatToSet(CapturedOutput output) {
		this.contextRunner.withPropertyValues(KEY + "prefer-zone=true")
			.run((context) -> assertThat(output).contains("set 'rpcnet.node.zone'"));
	}

}
