package io.rpcnet.client;

import java.util.Map;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for contracts that declare what may be null. A caller that sends null anyway gets
 * a status, and the handler never sees the null.
 */
class NullArgumentTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withFixedMembership();

	private static Careless remote;

	@BeforeAll
	static void start() {
		nodes.join("one", nodes.start(ServerApplication.class), Map.of(), "nulls.Remote");
		remote = nodes.start(ClientApplication.class).getBean(Careless.class);
	}

	@Test
	void nullForAParameterThatMustNotBeIsAnInvalidArgument() {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> remote.one(null))
			.withMessageContaining("must not be null or missing")
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.INVALID_ARGUMENT));
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> remote.two("a", null))
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.INVALID_ARGUMENT));
	}

	@Test
	void nullForAParameterThatMayBeArrives() {
		assertThat(remote.two(null, "b")).isEqualTo("null b");
	}

	@RpcContract(name = "nulls.Remote")
	interface Careless {

		String one(String text);

		String two(String first, String second);

	}

	@NullMarked
	@RpcContract(name = "nulls.Remote")
	interface Exported {

		String one(String text);

		String two(@Nullable String first, String second);

	}

	@RpcService
	static class Service implements Exported {

		@Override
		public String one(String text) {
			return text.trim();
		}

		@Override
		public String two(@Nullable String first, String second) {
			return first + " " + second.trim();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class ServerApplication {

		@Bean
		Service service() {
			return new Service();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Careless.class)
	static class ClientApplication {

	}

}
