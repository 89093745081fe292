package io.rpcnet.docs.standalone;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.docs.GuideApplication;
import io.rpcnet.docs.shop.Orders;
import io.rpcnet.docs.shop.ShopApplication;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the guide's example of two applications without a cluster.
 */
@Tag("slow")
class WithoutClusterTests {

	@RegisterExtension
	static final GuideApplication server = GuideApplication.ofRpc(ShopApplication.class, "standalone-server.yml");

	@Test
	void clientCallsTheServerAtItsAddress() {
		try (ConfigurableApplicationContext client = server.start(CheckoutApplication.class, "standalone-client.yml",
				"--rpcnet.client.contracts.[shop.Orders].addresses=localhost:" + server.port())) {
			assertThat(client.getBean(Orders.class).customerOf("o-1").block()).isEqualTo("ada");
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportRpcClients(types = Orders.class)
	static class CheckoutApplication {

	}

}
