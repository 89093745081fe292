package io.rpcnet.internal.check.payload;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClient;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.internal.check.payload.ExposedFieldsTests.Cart;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for {@link PayloadChecks} in applications.
 */
class PayloadChecksTests {

	private static final String FINDING = "lost-property:" + Cart.class.getName();

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone();

	@ParameterizedTest
	@ValueSource(classes = { Service.class, Client.class })
	void errorPreventsTheStartup(Class<?> application) {
		assertThatRuntimeException().isThrownBy(() -> this.nodes.start(application)).withStackTraceContaining(FINDING);
	}

	@Test
	void errorCanBeAcknowledged() {
		assertThatNoException()
			.isThrownBy(() -> this.nodes.start(Service.class, "--rpcnet.warnings.ignore=" + FINDING));
	}

	@Test
	void errorRejectsEachAttemptToCreateAClientLater() {
		RpcClientFactory clients = this.nodes.start(Empty.class).getBean(RpcClientFactory.class);
		for (int attempt = 0; attempt < 2; attempt++) {
			assertThatRuntimeException().isThrownBy(() -> clients.create(Carts.class)).withMessageContaining(FINDING);
		}
	}

	@RpcContract(name = "Carts")
	public interface Carts {

		Cart current();

	}

	@EnableAutoConfiguration
	static class Empty {

	}

	@EnableAutoConfiguration
	static class Client {

		@RpcClient
		Carts carts;

	}

	@RpcService
	@EnableAutoConfiguration
	static class Service implements Carts {

		@Override
		public Cart current() {
			return new Cart();
		}

	}

}
