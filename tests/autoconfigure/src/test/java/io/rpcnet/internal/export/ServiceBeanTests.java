package io.rpcnet.internal.export;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.service.RpcServiceAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ServiceBean}.
 */
@ExtendWith(OutputCaptureExtension.class)
class ServiceBeanTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(RpcServiceAutoConfiguration.class))
		.withPropertyValues("rpcnet.server.ssl.enabled=false");

	@Test
	void warnsAboutUnannotatedClassAndAboutSeveralInterfaces(CapturedOutput output) {
		this.contextRunner.withUserConfiguration(Till.class, ResettableStock.class)
			.run((context) -> assertThat(output).containsOnlyOnce("can call all of [Till.open]")
				.containsOnlyOnce("can call all of [Resettable.reset, Stock.fill]"));
	}

	@Test
	void acceptsAnnotatedClassAndSoleInterface(CapturedOutput output) {
		this.contextRunner.withUserConfiguration(AnnotatedTill.class, StockService.class)
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain("@RpcContract");
	}

	interface Stock {

		void fill();

	}

	interface Resettable {

		void reset();

	}

	@RpcService
	static class StockService implements Stock {

		@Override
		public void fill() {
		}

	}

	@RpcService
	static class ResettableStock extends StockService implements Resettable {

		@Override
		public void reset() {
		}

	}

	@RpcService
	public static class Till {

		public void open() {
		}

	}

	@RpcService
	@RpcContract
	public static class AnnotatedTill extends Till {

	}

}
