package io.rpcnet.internal.forward;

import reactor.core.CoreSubscriber;
import reactor.util.context.Context;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.PassingOperator;
import io.rpcnet.internal.context.CallSpan;

/**
 * The responses to a forwarded request that is traced. Ends its span with them.
 */
final class TracedResponses extends PassingOperator<Object> {

	private final CallSpan span;

	TracedResponses(CoreSubscriber<Object> actual, CallSpan span) {
		super(actual);
		this.span = span;
	}

	@Override
	public Context currentContext() {
		return this.span.putInto(super.currentContext());
	}

	@Override
	public void cancel() {
		super.cancel();
		this.span.end(RpcStatus.CANCELLED, null);
	}

	@Override
	public void onError(Throwable failure) {
		this.span.end((failure instanceof RpcException known) ? known.status() : RpcStatus.INTERNAL, failure);
		super.onError(failure);
	}

	@Override
	public void onComplete() {
		this.span.end(null, null);
		super.onComplete();
	}

}
