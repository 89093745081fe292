package io.rpcnet.internal.settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.mock.env.MockEnvironment;

import io.rpcnet.RpcService;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link OneMachine}.
 */
class OneMachineTests {

	@ParameterizedTest
	@ValueSource(strings = { "rpcnet.dev.enabled", "rpcnet.dev.directory", "rpcnet.cluster.seeds",
			"rpcnet.cluster.seeds[0]", "rpcnet.server.address", "rpcnet.server.advertised-address" })
	void whereOthersMayConnectThereIsNoSuchHost(String key) {
		MockEnvironment environment = new MockEnvironment().withProperty("rpcnet.dev.enabled", "true")
			.withProperty(key, "false");
		assertThat(OneMachine.host("rpcnet.server", environment)).isNull();
	}

	@Test
	void nodesOfAMachineStayReachableWhenItsNetworkChangesUnlessTheyAreContainers() {
		MockEnvironment environment = new MockEnvironment().withProperty("rpcnet.dev.enabled", "true");
		assertThat(OneMachine.host("rpcnet.server", environment, () -> false)).isEqualTo("127.0.0.1");
		assertThat(OneMachine.host("rpcnet.server", environment, () -> true)).isNull();
		environment.setProperty("KUBERNETES_SERVICE_HOST", "10.0.0.1");
		assertThat(OneMachine.host("rpcnet.server", environment)).isNull();
	}

	@Test
	void listenerTellsThisAddress() {
		try (ConfigurableApplicationContext node = new SpringApplicationBuilder(Node.class).web(WebApplicationType.NONE)
			.run("--rpcnet.dev.enabled=true", "--rpcnet.server.port=0", "--rpcnet.server.ssl.enabled=false",
					"--rpcnet.cluster.enabled=false")) {
			String host = OneMachine.host("rpcnet.server", node.getEnvironment());
			String told = node.getBean(RpcServer.class).advertisedAddress();
			assertThat(told.startsWith("127.0.0.1:")).isEqualTo(host != null);
		}
	}

	@EnableAutoConfiguration
	@Import(Service.class)
	static class Node {

	}

	interface Stock {

		int count();

	}

	@RpcService
	static class Service implements Stock {

		@Override
		public int count() {
			return 3;
		}

	}

}
