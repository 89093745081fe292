package io.rpcnet.data;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.rpcnet.client.RpcClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link RpcClient} needs neither an import nor an auto-configuration in a
 * slice.
 */
@WebMvcTest
class ClientInSliceTests {

	@MockitoBean
	private Stock stock;

	@Test
	void mockIsInjected(@Autowired Checkout checkout) {
		assertThat(List.of(checkout.byField, checkout.byConstructor)).containsOnly(this.stock);
	}

	interface Stock {

		int count();

	}

	@Configuration(proxyBeanMethods = false)
	static class Checkout {

		@RpcClient(tags = "zone=a")
		private Stock byField;

		private final Stock byConstructor;

		Checkout(@RpcClient Stock stock) {
			this.byConstructor = stock;
		}

	}

}
