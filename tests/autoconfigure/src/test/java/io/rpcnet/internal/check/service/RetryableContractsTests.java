package io.rpcnet.internal.check.service;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.service.RpcServiceAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RetryableContracts}.
 */
@ExtendWith(OutputCaptureExtension.class)
class RetryableContractsTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(RpcServiceAutoConfiguration.class))
		.withUserConfiguration(ShopService.class)
		.withPropertyValues("rpcnet.server.ssl.enabled=false");

	@Test
	void warningNamesTheMethodsThatAreRetriedOnBothSides(CapturedOutput output) {
		this.contextRunner.withUserConfiguration(Retrying.class)
			.run((context) -> assertThat(output).containsOnlyOnce("@Retryable in the contract of [Stock.reserve]")
				.containsOnlyOnce("@Retryable in the contract of [Orders.place]"));
	}

	@Test
	void whenServiceDoesNotApplyRetryableThenNoFinding() {
		this.contextRunner
			.run((context) -> assertThat(new RetryableContracts().check(new ApplicationView(context))).isEmpty());
	}

	@RpcContract
	interface Stock {

		int count();

		@Retryable
		void reserve();

	}

	@Retryable
	@RpcContract
	interface Orders {

		void place();

	}

	@RpcService
	static class ShopService implements Stock, Orders {

		@Override
		@Retryable
		public int count() {
			return 0;
		}

		@Override
		public void reserve() {
		}

		@Override
		public void place() {
		}

	}

	@EnableResilientMethods
	static class Retrying {

	}

}
