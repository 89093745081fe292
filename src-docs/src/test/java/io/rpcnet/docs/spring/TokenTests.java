package io.rpcnet.docs.spring;

import io.rsocket.RSocketErrorException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import reactor.test.StepVerifier;

import io.rpcnet.docs.EachFormat;
import io.rpcnet.docs.GuideApplication;
import io.rpcnet.docs.GuideTokens;
import io.rpcnet.docs.shop.ShopApplication;
import io.rpcnet.docs.spring.Shop.Order;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for calls by Spring's {@code RSocketRequester} that carry a token.
 */
@Tag("slow")
class TokenTests {

	@RegisterExtension
	static final GuideApplication server = GuideApplication.ofRpc(ShopApplication.class,
			"shop.yml,shop-issuer.yml,shop-orders.yml");

	@RegisterExtension
	static final Clients clients = new Clients(server);

	@EachFormat
	void requestCarriesAToken(String format) {
		Shop shop = clients.bean(format, Shop.class);
		StepVerifier.create(shop.findFor(GuideTokens.token(server, "ada", "orders:read"), "o-1"))
			.expectNext(new Order("o-1", "ada", 3))
			.verifyComplete();
		StepVerifier.create(shop.findFor(GuideTokens.token(server, "ada"), "o-1"))
			.verifyErrorSatisfies((ex) -> assertThat(ShopError.of((RSocketErrorException) ex).status())
				.isEqualTo("PERMISSION_DENIED"));
	}

}
