package io.rpcnet.internal.server;

import java.util.function.Function;

import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Operators;
import reactor.util.context.ContextView;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.call.PassingSubscriber;

/**
 * The items of a handler that returns many results. The call is current on each thread
 * that calls the handler, subscribes to its result, or requests or cancels items.
 */
final class HandlerResultFlux extends Flux<Object> {

	private final ServerCall call;

	private final Function<ContextView, Publisher<Object>> method;

	HandlerResultFlux(ServerCall call, Function<ContextView, Publisher<Object>> method) {
		this.call = call;
		this.method = method;
	}

	@Override
	@SuppressWarnings("try")
	public void subscribe(CoreSubscriber<? super Object> actual) {
		RpcContext chosen = RpcContext.from(actual.currentContext());
		RpcContext current = (chosen != null) ? chosen : this.call.context();
		try (RpcContext.Scope scope = this.call.makeCurrent(current, false)) {
			items(actual.currentContext()).subscribe(new Items(this.call, current, actual));
		}
	}

	private Flux<Object> items(ContextView context) {
		try {
			return Flux.from(this.method.apply(context));
		}
		catch (Throwable ex) {
			return Flux.error(ex);
		}
	}

	private static final class Items extends PassingSubscriber<Object, Object> implements Subscription {

		private final ServerCall call;

		private final RpcContext current;

		private Subscription upstream = Operators.emptySubscription();

		private Items(ServerCall call, RpcContext current, CoreSubscriber<? super Object> actual) {
			super(actual);
			this.call = call;
			this.current = current;
		}

		@Override
		public void onSubscribe(Subscription subscription) {
			this.upstream = subscription;
			actual().onSubscribe(this);
		}

		@Override
		@SuppressWarnings("try")
		public void request(long n) {
			try (RpcContext.Scope scope = this.call.makeCurrent(this.current, false)) {
				this.upstream.request(n);
			}
		}

		@Override
		@SuppressWarnings("try")
		public void cancel() {
			try (RpcContext.Scope scope = this.call.makeCurrent(this.current, false)) {
				this.upstream.cancel();
			}
		}

		@Override
		public void onNext(Object item) {
			actual().onNext(item);
		}

	}

}
