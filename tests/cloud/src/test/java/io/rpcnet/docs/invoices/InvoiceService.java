package io.rpcnet.docs.invoices;

import java.util.List;

import org.springframework.security.access.prepost.PreAuthorize;

import io.rpcnet.RpcService;

// tag::service[]
@RpcService
class InvoiceService implements Invoices {

	@Override
	@PreAuthorize("#customer == authentication.name")
	public List<String> of(String customer) {
		return List.of("Invoice 1 for " + customer);
	}

}
// end::service[]
