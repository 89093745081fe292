package io.rpcnet.docs.invoices;

import java.util.List;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

import io.rpcnet.client.RpcClient;

// tag::controller[]
@RestController
class InvoiceController {

	private final Invoices invoices;

	InvoiceController(@RpcClient Invoices invoices) {
		this.invoices = invoices;
	}

	@GetMapping("/customers/{customer}/invoices")
	List<String> list(@PathVariable String customer) {
		return this.invoices.of(customer);
	}

}
// end::controller[]
