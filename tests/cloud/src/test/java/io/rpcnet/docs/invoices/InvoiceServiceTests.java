package io.rpcnet.docs.invoices;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClient;
import io.rpcnet.test.AutoConfigureRpcTest;
import io.rpcnet.test.WithRpcCaller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests of {@link InvoiceService}, as the guide shows them.
 */
@Tag("slow")
@DirtiesContext
// tag::test[]
@SpringBootTest(classes = InvoiceApplication.class)
@AutoConfigureRpcTest
@ImportRpcClients(types = Invoices.class)
class InvoiceServiceTests {

	@RpcClient
	private Invoices invoices;

	@Test
	@WithRpcCaller(name = "ada")
	void customerSeesOnlyOwnInvoices() {
		assertThat(this.invoices.of("ada")).containsExactly("Invoice 1 for ada");
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> this.invoices.of("bob"))
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.PERMISSION_DENIED));
	}

}
// end::test[]
