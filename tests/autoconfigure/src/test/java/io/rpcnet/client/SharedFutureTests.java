package io.rpcnet.client;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;
import io.rpcnet.Timeouts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for a future that a handler returns to several calls.
 */
class SharedFutureTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.client.wait-for-worker=60s", "rpcnet.client.timeout=60s",
				"rpcnet.server.handlers.interrupt-on-cancel=true");

	@Test
	void callThatJoinsDuringTheCancellationEndsLikeACallAfterIt() {
		ConfigurableApplicationContext node = this.nodes.start(CachedPrices.class);
		Prices prices = node.getBean(RpcClientFactory.class).create(Prices.class);
		SlowlyCancelled shared = node.getBean(CachedPrices.class).price;
		join(prices, shared).cancel(true);
		await().atMost(Timeouts.SOON).until(() -> shared.cancelling);
		CompletableFuture<String> joined = join(prices, shared);
		shared.completeExceptionally(new CancellationException());
		assertThat(status(joined)).isEqualTo(status(prices.price())).isEqualTo(RpcStatus.INTERNAL);
	}

	private static CompletableFuture<String> join(Prices prices, SlowlyCancelled shared) {
		int before = shared.subscribers.get();
		CompletableFuture<String> call = prices.price();
		await().atMost(Timeouts.SOON).until(() -> shared.subscribers.get() > before);
		return call;
	}

	private static RpcStatus status(CompletableFuture<String> call) {
		return call.handle((price, failure) -> ((RpcException) failure).status()).join();
	}

	@RpcContract(name = "shop.Prices")
	public interface Prices {

		CompletableFuture<String> price();

	}

	/** Leaves it to the test to complete its cancellation. */
	static class SlowlyCancelled extends CompletableFuture<String> {

		private final AtomicInteger subscribers = new AtomicInteger();

		private volatile boolean cancelling;

		// Reactor subscribes with this method, after the call has joined
		@Override
		public <U> CompletableFuture<U> handle(BiFunction<? super String, Throwable, ? extends U> stage) {
			this.subscribers.incrementAndGet();
			return super.handle(stage);
		}

		@Override
		public boolean cancel(boolean interrupt) {
			this.cancelling = true;
			return true;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@RpcService
	static class CachedPrices implements Prices {

		private final SlowlyCancelled price = new SlowlyCancelled();

		@Override
		public CompletableFuture<String> price() {
			return this.price;
		}

	}

}
