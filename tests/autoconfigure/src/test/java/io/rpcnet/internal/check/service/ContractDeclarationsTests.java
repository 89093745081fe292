package io.rpcnet.internal.check.service;

import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.Finding.Severity;
import io.rpcnet.service.RpcServiceAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ContractDeclarations}.
 */
class ContractDeclarationsTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(RpcServiceAutoConfiguration.class))
		.withPropertyValues("rpcnet.server.ssl.enabled=false");

	@Test
	void severalUnannotatedInterfacesPreventStartup() {
		this.contextRunner.withUserConfiguration(ResettableStock.class)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("can call all of [Resettable.reset, Stock.fill]", "[implicit-contract:"));
	}

	@Test
	void unannotatedClassIsAWarning() {
		this.contextRunner.withUserConfiguration(Till.class)
			.run((context) -> assertThat(new ContractDeclarations().check(new ApplicationView(context)))
				.extracting(Finding::subject, Finding::severity)
				.containsExactly(tuple(Till.class.getName(), Severity.WARNING)));
	}

	@Test
	void acceptsAnnotatedClassAndSoleInterface() {
		this.contextRunner.withUserConfiguration(AnnotatedTill.class, StockService.class)
			.run((context) -> assertThat(new ContractDeclarations().check(new ApplicationView(context))).isEmpty());
	}

	@Test
	void mockMayOverrideDefaultMethods() {
		this.contextRunner.withUserConfiguration(Mocked.class).run((context) -> assertThat(context).hasNotFailed());
	}

	@RpcContract
	interface Shelf {

		int count();

		default boolean isEmpty() {
			return count() == 0;
		}

	}

	static class Mocked {

		@Bean
		@RpcService
		Shelf shelf() {
			return mock(Shelf.class);
		}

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
