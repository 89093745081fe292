package io.rpcnet.docs.invoices;

import java.util.List;

import io.rpcnet.RpcContract;

/**
 * The invoices of the shop.
 */
// tag::contract[]
@RpcContract(name = "shop.Invoices")
interface Invoices {

	List<String> of(String customer);

}
// end::contract[]
