package io.rpcnet.docs.feign;

import org.springframework.stereotype.Component;

import io.rpcnet.client.RpcFallback;

// tag::fallback[]
@Component
class PriceFallback implements RpcFallback<Prices> {

	@Override
	public Prices create(Throwable cause) {
		return (article) -> -1; // unknown
	}

}
// end::fallback[]
