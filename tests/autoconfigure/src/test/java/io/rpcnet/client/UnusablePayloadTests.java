package io.rpcnet.client;

import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for payload types that one side cannot read or return: a warning at startup, and
 * a failure of each call that says why.
 */
@ExtendWith(OutputCaptureExtension.class)
class UnusablePayloadTests {

	private static final String CLOSED = "UnusablePayloadTests.Closed has no constructor that Jackson can use";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withFixedMembership();

	@Test
	void whatCannotBeReadOrReturnedIsSaidAtStartAndByEachCall(CapturedOutput output) {
		ConfigurableApplicationContext server = this.nodes.start(ServerApplication.class);
		this.nodes.join("one", server, Map.of(), "unusable.Orders");
		assertThat(output).containsOnlyOnce("will fail")
			.containsSubsequence(" WARN ", "'unusable.Orders.place'", CLOSED);
		Orders orders = this.nodes.start(ClientApplication.class).getBean(Orders.class);
		assertThat(output).containsSubsequence(" WARN ", "'unusable.Orders.find'", CLOSED)
			.containsSubsequence(" WARN ", "'unusable.Orders.hidden'", "is not public")
			.doesNotContain("'unusable.Orders.count'");
		assertFails(() -> orders.place(new Closed("a", 1)), CLOSED);
		assertFails(orders::find, CLOSED);
		assertFails(orders::hidden, "public");
		assertThat(orders.count()).isEqualTo(1);
	}

	private static void assertFails(Runnable call, String reason) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(call::run)
			.withMessageContaining(reason)
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.INTERNAL));
	}

	public static final class Closed {

		private final String article;

		Closed(String article, int ignored) {
			this.article = article;
		}

		public String getArticle() {
			return this.article;
		}

	}

	record Hidden(String text) {

	}

	@RpcContract(name = "unusable.Orders")
	public interface Orders {

		String place(Closed order);

		Closed find();

		Hidden hidden();

		int count();

	}

	@RpcService
	static class OrderService implements Orders {

		private int calls;

		@Override
		public String place(Closed order) {
			throw new IllegalStateException("Nobody can place an order");
		}

		@Override
		public Closed find() {
			this.calls++;
			return new Closed("a", 1);
		}

		@Override
		public Hidden hidden() {
			this.calls++;
			return new Hidden("a");
		}

		@Override
		public int count() {
			return this.calls;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(OrderService.class)
	static class ServerApplication {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Orders.class)
	static class ClientApplication {

	}

}
