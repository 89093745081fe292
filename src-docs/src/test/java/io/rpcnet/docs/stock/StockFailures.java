package io.rpcnet.docs.stock;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.service.RpcExceptionMapper;

// tag::mapper[]
@Component
class StockFailures implements RpcExceptionMapper {

	@Override
	public @Nullable RpcException map(Throwable failure) {
		if (failure instanceof AwaitingDeliveryException late) {
			return new RpcException(RpcStatus.NOT_FOUND, "The delivery has not arrived.", late)
				.withType("shop/awaiting-delivery")
				.withRetryAfter(late.delivery());
		}
		return null; // falls through to the next mapper, or to INTERNAL
	}

}
// end::mapper[]
