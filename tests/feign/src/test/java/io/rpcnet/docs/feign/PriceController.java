package io.rpcnet.docs.feign;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

import io.rpcnet.RpcService;

// tag::service[]
@RpcService // added
@RestController
class PriceController implements Prices {

	@Override
	public int priceOf(String article) {
		if (!article.equals("tea")) {
			throw new ResponseStatusException(HttpStatus.NOT_FOUND);
		}
		return 350;
	}

}
// end::service[]
