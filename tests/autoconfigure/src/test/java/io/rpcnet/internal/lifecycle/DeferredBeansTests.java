package io.rpcnet.internal.lifecycle;

import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.client.RpcClient;
import io.rpcnet.client.RpcFallback;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DeferredBeans}, with the first call of a client in a destroy method.
 */
class DeferredBeansTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip().properties("rpcnet.client.wait-for-worker=1ms");

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void fallbackThatIsLazyOrAlreadyDestroyedStillApplies(boolean lazy) {
		ConfigurableApplicationContext node = this.nodes.start(Shop.class, "--spring.main.lazy-initialization=" + lazy);
		LastCall call = node.getBean(LastCall.class);
		node.close();
		assertThat(call.result).isEqualTo("fallback");
	}

	@RpcContract(name = "deferred.Stock")
	interface Stock {

		String count();

	}

	@EnableAutoConfiguration
	@Import({ LastCall.class, StockFallback.class })
	static class Shop {

	}

	static class LastCall implements DisposableBean {

		private final Stock stock;

		private String result;

		LastCall(@RpcClient Stock stock) {
			this.stock = stock;
		}

		@Override
		public void destroy() {
			this.result = this.stock.count();
		}

	}

	static class StockFallback implements RpcFallback<Stock>, DisposableBean {

		@Override
		public Stock create(Throwable failure) {
			return () -> "fallback";
		}

		@Override
		public void destroy() {
		}

	}

}
