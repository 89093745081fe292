package io.rpcnet.internal.operations;

import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ConfigurableApplicationContext;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClientAutoConfiguration;
import io.rpcnet.internal.server.limit.RequestLimits;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the refresh of a server that excludes {@link RpcClientAutoConfiguration}.
 */
class RefreshWithoutClientsTests {

	private static final String LIMIT = "rpcnet.server.max-concurrent-requests";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone();

	@Test
	void validLimitIsAppliedAndInvalidLimitIsReported() {
		ConfigurableApplicationContext node = this.nodes.start(Stock.class);
		refresh(node, 7);
		refresh(node, -1);
		assertThat(node.getBean(RequestLimits.class).maxConcurrent()).isEqualTo(7);
		assertThat(node.getBean(NodeManagement.class).report().view("policies")).asString()
			.contains("value=7, source=" + LIMIT, "'" + LIMIT + "' is invalid");
	}

	private static void refresh(ConfigurableApplicationContext node, int limit) {
		TestPropertyValues.of(LIMIT + "=" + limit).applyTo(node);
		node.publishEvent(new EnvironmentChangeEvent(Set.of(LIMIT)));
	}

	@EnableAutoConfiguration(exclude = RpcClientAutoConfiguration.class)
	@RpcService
	@RpcContract(name = "refresh.Stock")
	public static class Stock {

		public int count() {
			return 1;
		}

	}

}
