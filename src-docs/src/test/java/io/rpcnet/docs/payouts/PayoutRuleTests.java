package io.rpcnet.docs.payouts;

import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClient;
import io.rpcnet.test.AutoConfigureRpcTest;
import io.rpcnet.test.WithRpcCaller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests of a service with permissions, as the guide shows them.
 */
// tag::service[]
@SpringBootTest(classes = PayoutApplication.class)
@AutoConfigureRpcTest
@ImportRpcClients(types = Payouts.class)
class PayoutRuleTests {

	@RpcClient
	private Payouts payouts;

	@Test
	@WithRpcCaller(name = "checkout-1", permissions = "payouts:write")
	void checkoutPays() {
		assertThat(this.payouts.pay("ada", 300, null)).isEqualTo("ada gets 300 from checkout-1");
	}
	// end::service[]

	@Test
	void nobodyElseDoes() {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> this.payouts.pay("ada", 300, null))
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.UNAUTHENTICATED));
	}
	// tag::service[]

}
// end::service[]
