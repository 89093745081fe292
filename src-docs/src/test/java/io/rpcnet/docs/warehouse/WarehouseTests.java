package io.rpcnet.docs.warehouse;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClientFactory;
import io.rpcnet.test.AutoConfigureRpcTest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the guide's example of a business error.
 */
@Tag("slow")
@SpringBootTest(classes = WarehouseTests.Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
@AutoConfigureRpcTest
class WarehouseTests {

	@Test
	void callerCatchesTheException(@Autowired RpcClientFactory clients) {
		assertThat(order(clients.create(Warehouse.class))).isEqualTo("You can order 2.");
	}

	private static String order(Warehouse warehouse) {
		// tag::catch[]
		try {
			warehouse.take("tea", 5);
			return "Ordered.";
		}
		catch (OutOfStockException ex) {
			return "You can order %d.".formatted(ex.getLeft());
		}
		// end::catch[]
	}

	@RpcService
	static class WarehouseService implements Warehouse {

		@Override
		public void take(String item, int quantity) {
			throw new OutOfStockException(item, 2);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(WarehouseService.class)
	static class Application {

	}

}
