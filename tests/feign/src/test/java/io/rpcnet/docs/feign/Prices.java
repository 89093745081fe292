package io.rpcnet.docs.feign;

import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

import io.rpcnet.RpcContract;

// tag::contract[]
@RpcContract(name = "shop.Prices") // added
@FeignClient("prices")
public interface Prices {

	@GetMapping("/price")
	int priceOf(@RequestParam String article);

}
// end::contract[]
