package io.rpcnet.docs.checkout;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.autoconfigure.json.JsonTest;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

import io.rpcnet.docs.stock.Stock;
import io.rpcnet.docs.stock.StockV2;

import static org.mockito.BDDMockito.given;

/**
 * Tests of a caller in a slice of its application, as the guide shows them.
 */
// tag::slice[]
@JsonTest // or another slice

@Import(Checkout.class)
class CheckoutSliceTests {

	@MockitoBean
	private Stock stock;

	@MockitoBean
	private StockV2 newStock;

	// end::slice[]

	@Test
	void asksTheNewStock(@Autowired Checkout checkout) {
		given(this.newStock.count("tea")).willReturn(Mono.empty());
		StepVerifier.create(checkout.level("tea")).verifyComplete();
	}
	// tag::slice[]

}
// end::slice[]
