package io.rpcnet.docs.payouts;

import java.util.concurrent.CompletableFuture;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClient;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.docs.GuideApplication;
import io.rpcnet.docs.GuideTokens;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the examples of context propagation.
 */
@Tag("slow")
class ContextTests {

	private static final CompletableFuture<Integer> price = new CompletableFuture<>();

	@RegisterExtension
	static final GuideApplication server = GuideApplication.ofRpc(Shop.class,
			"shop-node.yml,shop-issuer.yml,shop-relay.yml");

	@Test
	void callbackRelaysTheTokenAndTheUserOfItsOwnCall() {
		try (ConfigurableApplicationContext caller = start("checkout.yml", "ada")) {
			Users.set(new Users.User("customer-7"));
			CompletableFuture<String> order = caller.getBean(RpcClientFactory.class).create(Orders.class).order();
			Users.set(null);
			Awaitility.await().until(() -> price.getNumberOfDependents() > 0);
			price.complete(5);
			assertThat(order.join()).isEqualTo("5 from ada for customer-7");
		}
	}

	@Test
	void callAsTheApplicationSendsItsOwnToken() {
		try (ConfigurableApplicationContext job = start("checkout.yml,shop-relay.yml", "checkout")) {
			Accounts accounts = job.getBean(RpcClientFactory.class).create(Accounts.class);
			assertThat(new MonthlyFee(accounts).collect().join()).isEqualTo("500 from checkout for nobody");
		}
	}

	private static ConfigurableApplicationContext start(String files, String subject) {
		return server.start(Caller.class, files, "--rpcnet.cluster.seeds=" + server.seed(), "--rpcnet.cluster.port=0",
				"--rpcnet.cluster.address=127.0.0.1", "--rpcnet.client.wait-for-worker=1m",
				"--rpcnet.client.timeout=1m", "--rpcnet.client.token.value=" + GuideTokens.token(server, subject));
	}

	@RpcContract(name = "shop.Orders")
	interface Orders {

		CompletableFuture<String> order();

	}

	@RpcContract(name = "shop.Accounts")
	interface Accounts {

		CompletableFuture<String> charge(int cents);

	}

	@RpcService
	@SuppressWarnings("try")
	static class OrderService implements Orders {

		@RpcClient
		private Accounts accounts;

		private final CompletableFuture<Integer> sharedPrice = price;

		// tag::callback[]
		@Override
		public CompletableFuture<String> order() {
			RpcContext context = RpcContext.capture();
			return this.sharedPrice.thenCompose((cents) -> {
				try (RpcContext.Scope scope = context.makeCurrent()) {
					return this.accounts.charge(cents);
				}
			});
		}
		// end::callback[]

	}

	@RpcService
	static class AccountService implements Accounts {

		@Override
		public CompletableFuture<String> charge(int cents) {
			Users.User user = Users.current();
			return CompletableFuture.completedFuture("%d from %s for %s".formatted(cents,
					RpcContext.current().principal().getName(), (user != null) ? user.id() : "nobody"));
		}

	}

	@SuppressWarnings("try")
	record MonthlyFee(Accounts accounts) {

		// tag::application[]
		CompletableFuture<String> collect() {
			try (RpcContext.Scope scope = RpcContext.asApplication().makeCurrent()) {
				return this.accounts.charge(500);
			}
		}
		// end::application[]

	}

	@EnableAutoConfiguration
	@Import(CurrentUser.class)
	static class Caller {

		@Bean
		Users.Store store() {
			return Users.User::new;
		}

	}

	@Import({ Caller.class, OrderService.class, AccountService.class })
	static class Shop {

	}

}
