package io.rpcnet.internal.forward;

import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.CallSpan;
import io.rpcnet.internal.call.ForwardedRequest;

/**
 * The responses to a forwarded request that is traced. Ends its span with them.
 */
final class TracedResponses extends ForwardedResponses implements Subscription {

	private final CallSpan span;

	private Subscription upstream = Operators.emptySubscription();

	TracedResponses(CoreSubscriber<?> actual, ForwardedRequest request, CallSpan span) {
		super(actual, request);
		this.span = span;
	}

	@Override
	public Context currentContext() {
		return this.span.putInto(super.currentContext());
	}

	@Override
	public void onSubscribe(Subscription subscription) {
		this.upstream = subscription;
		super.onSubscribe(this);
	}

	@Override
	public void request(long n) {
		this.upstream.request(n);
	}

	@Override
	public void cancel() {
		this.upstream.cancel();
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
