package io.rpcnet.internal.wiring;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicInteger;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Mono;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.token.RpcTokenProvider;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the parts of clients while the application stops.
 */
class ClientRuntimeTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip();

	@Test
	void tokenIsRenewedWhenAStoppedApplicationStartsAgain() {
		AtomicInteger issued = new AtomicInteger();
		// Without the restart, it would be renewed in many years
		String claims = Base64.getUrlEncoder()
			.withoutPadding()
			.encodeToString("{\"exp\":4000000000}".getBytes(StandardCharsets.UTF_8));
		RpcTokenProvider provider = () -> Mono.just("e30." + claims + ".c2l" + issued.incrementAndGet());
		new ApplicationContextRunner().withUserConfiguration(Base.class)
			.withBean(RpcTokenProvider.class, () -> provider)
			.run((context) -> {
				context.getBean(ClientRuntime.class).tokens().get().ofConnections().get().block(SOON);
				context.stop();
				context.start();
				Awaitility.await().atMost(SOON).until(() -> issued.get() == 2);
			});
	}

	@Test
	void beanCreatesTheFirstClientWhileItIsDestroyed() {
		ConfigurableApplicationContext caller = this.nodes.start(LastCall.class,
				NodesExtension.seed(this.nodes.start(Shop.class)));
		LastCall bean = caller.getBean(LastCall.class);
		caller.close();
		assertThat(bean.price).isEqualTo(new Price(1));
	}

	public record Price(int cents) {
	}

	@RpcContract(name = "runtime.Prices")
	interface Prices {

		Price price();

	}

	@EnableAutoConfiguration
	static class Base {

	}

	@RpcService
	static class Shop extends Base implements Prices {

		@Override
		public Price price() {
			return new Price(1);
		}

	}

	static class LastCall extends Base implements DisposableBean {

		private final RpcClientFactory clients;

		private Price price;

		LastCall(RpcClientFactory clients) {
			this.clients = clients;
		}

		@Override
		public void destroy() {
			this.price = this.clients.create(Prices.class).price();
		}

	}

}
