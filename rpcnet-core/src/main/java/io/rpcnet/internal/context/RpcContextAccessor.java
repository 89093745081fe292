package io.rpcnet.internal.context;

import io.micrometer.context.ThreadLocalAccessor;
import org.jspecify.annotations.Nullable;

import io.rpcnet.InternalRpcContext;
import io.rpcnet.RpcContext;

/**
 * Propagates the current {@link RpcContext} between threads and the Reactor context,
 * through Micrometer's context propagation. Registered as a service.
 */
public final class RpcContextAccessor implements ThreadLocalAccessor<RpcContext> {

	@Override
	public Object key() {
		return RpcContext.class;
	}

	@Override
	public @Nullable RpcContext getValue() {
		return RpcContext.current();
	}

	@Override
	public void setValue(RpcContext value) {
		InternalRpcContext.setCurrent(value);
	}

	@Override
	public void setValue() {
		InternalRpcContext.setCurrent(null);
	}

}
