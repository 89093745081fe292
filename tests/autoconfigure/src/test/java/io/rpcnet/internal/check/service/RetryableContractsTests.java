package io.rpcnet.internal.check.service;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.Timeouts;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.internal.check.ApplicationView;
import io.rpcnet.service.RpcServiceAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for the warnings about {@code @Retryable} in a contract.
 */
@ExtendWith(OutputCaptureExtension.class)
class RetryableContractsTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withFixedMembership();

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

	@Test
	void warningNamesTheMethodsOfAClientThatSpringDoesNotRetry(CapturedOutput output) {
		ConfigurableApplicationContext node = this.nodes.start(Store.class);
		this.nodes.join("store", node, Map.of(), "Prices");
		node.getBean(Offers.class);
		Prices prices = node.getBean(Prices.class);
		assertThat(prices.future()).failsWithin(Timeouts.SOON);
		assertThat(prices.stage()).failsWithin(Timeouts.SOON);
		assertThatException().isThrownBy(prices.mono()::block);
		assertThat(node.getBean(Store.class).attempts).containsExactly("future", "stage", "mono", "mono");
		assertThat(output).contains("no effect on calls to [Prices.future, Prices.stage],", "'rpcnet.client.retry'",
				"[ineffective-annotation:Prices]", "no effect on calls to [Offers.later],");
	}

	@RpcContract
	interface Prices {

		@Retryable(maxRetries = 1, delay = 1)
		CompletableFuture<String> future();

		@Retryable(maxRetries = 1, delay = 1)
		CompletionStage<String> stage();

		@Retryable(maxRetries = 1, delay = 1)
		Mono<String> mono();

		CompletableFuture<String> once();

	}

	@Retryable
	@RpcContract
	interface Offers {

		CompletableFuture<String> later();

		String now();

	}

	@RpcService
	@RpcContract(name = "Prices")
	@EnableAutoConfiguration
	@EnableResilientMethods
	@ImportRpcClients(types = { Prices.class, Offers.class })
	public static class Store {

		private final List<String> attempts = new CopyOnWriteArrayList<>();

		public String future() {
			return fail("future");
		}

		public String stage() {
			return fail("stage");
		}

		public String mono() {
			return fail("mono");
		}

		private String fail(String method) {
			this.attempts.add(method);
			throw new RpcException(RpcStatus.NOT_FOUND, "Not yet.");
		}

	}

	@RpcContract
	interface Stock {

		int count();

		@Retryable
		void reserve();

		@Retryable
		CompletableFuture<Void> refill();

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
		public CompletableFuture<Void> refill() {
			return CompletableFuture.completedFuture(null);
		}

		@Override
		public void place() {
		}

	}

	@EnableResilientMethods
	static class Retrying {

	}

}
