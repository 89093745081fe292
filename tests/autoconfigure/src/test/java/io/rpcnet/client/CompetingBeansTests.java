package io.rpcnet.client;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.rpcnet.NodesExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for injection when other beans have the type of an imported contract.
 */
@ExtendWith(OutputCaptureExtension.class)
class CompetingBeansTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone();

	@Test
	void leftoverFallbackCausesAWarningThatNamesBoth(CapturedOutput output) {
		assertThat(start(Leftover.class).getBean(Stock.class)).isInstanceOf(Leftover.class);
		assertThat(output).contains("Leftover' is injected instead of the RPC client of " + Stock.class.getName());
	}

	@ParameterizedTest
	@ValueSource(classes = { Leftover.class, Decorator.class })
	void lazyBeanCausesAWarningUnlessItDecoratesTheClient(Class<?> bean, CapturedOutput output) {
		this.nodes.start(Caller.class, (builder) -> builder.sources(bean), "--spring.main.lazy-initialization=true");
		assertThat(output.toString().contains("[hidden-client")).isEqualTo(bean == Leftover.class);
	}

	@Test
	void collectionsOmitTheClientThatADecoratorStillGets(CapturedOutput output) {
		ConfigurableApplicationContext node = start(Decorator.class);
		Decorator local = node.getBean(Decorator.class);
		Injected injected = node.getBean(Injected.class);
		assertThat(local.client()).hasToString("RPC client of Stock");
		assertThat(
				List.of(injected.list(), List.copyOf(injected.map().values()), injected.provider().stream().toList()))
			.containsOnly(List.of(local));
		assertThat(output).doesNotContain("[hidden-client");
	}

	@Test
	void withoutAnotherBeanCollectionsContainTheClient() {
		assertThat(this.nodes.start(Caller.class).getBean(Injected.class).list()).hasToString("[RPC client of Stock]");
	}

	@Test
	void httpProtocolNeedsAnHttpClient() {
		assertThatRuntimeException()
			.isThrownBy(() -> this.nodes.start(Caller.class, "--rpcnet.client.contracts.stock.protocol=http"))
			.withMessageContaining("no bean is an HTTP client");
	}

	private ConfigurableApplicationContext start(Class<?> bean) {
		return this.nodes.start(Caller.class, (builder) -> builder.sources(bean));
	}

	interface Stock {

		int count();

	}

	static class Leftover implements Stock {

		@Override
		public int count() {
			return 0;
		}

	}

	record Decorator(Stock client) implements Stock {

		@Override
		public int count() {
			return this.client.count();
		}

	}

	record Injected(List<Stock> list, Map<String, Stock> map, ObjectProvider<Stock> provider) {
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Stock.class)
	@Import(Injected.class)
	static class Caller {

	}

}
