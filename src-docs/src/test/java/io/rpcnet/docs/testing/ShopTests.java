package io.rpcnet.docs.testing;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ActiveProfiles;
import reactor.test.StepVerifier;

import io.rpcnet.docs.shop.Orders;
import io.rpcnet.docs.shop.ShopApplication;

/**
 * Tests of two applications, as the guide shows them.
 */
// tag::two[]
@SpringBootTest(classes = ShopApplication.class)
@ActiveProfiles("test")
class ShopTests {

	@Test
	void isCalledByACheckout(@Value("${local.rpcnet.cluster.port}") int port) {
		try (ConfigurableApplicationContext checkout = new SpringApplicationBuilder(CheckoutApplication.class)
			.profiles("test")
			.run("--rpcnet.cluster.seeds=127.0.0.1:" + port)) {
			Orders orders = checkout.getBean(Orders.class);
			StepVerifier.create(orders.customerOf("o-1")).expectNext("ada").verifyComplete();
		}
	}

}
// end::two[]
