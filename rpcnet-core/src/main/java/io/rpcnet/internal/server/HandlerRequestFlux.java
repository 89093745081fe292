package io.rpcnet.internal.server;

import org.jspecify.annotations.Nullable;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.core.publisher.Flux;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.call.PassingSubscriber;

/**
 * The caller's stream as the handler receives it. Items arrive on the thread that reads
 * frames, so the call is made current for each signal.
 */
final class HandlerRequestFlux extends Flux<Object> {

	private final ServerCall call;

	private final Flux<Object> items;

	HandlerRequestFlux(ServerCall call, Flux<Object> items) {
		this.call = call;
		this.items = items;
	}

	@Override
	public void subscribe(CoreSubscriber<? super Object> actual) {
		this.items.subscribe(new Handler(this.call, actual));
	}

	/**
	 * Delivers each signal with the context, the MDC keys, the span and the caller of the
	 * call.
	 */
	private static final class Handler extends PassingSubscriber<Object, Object> implements Scannable {

		private final ServerCall call;

		private Handler(ServerCall call, CoreSubscriber<? super Object> actual) {
			super(actual);
			this.call = call;
		}

		@Override
		@SuppressWarnings("try")
		public void onNext(Object item) {
			try (RpcContext.Scope scope = this.call.makeCurrent(this.call.context(), false)) {
				actual().onNext(item);
			}
		}

		@Override
		@SuppressWarnings("try")
		public void onError(Throwable failure) {
			try (RpcContext.Scope scope = this.call.makeCurrent(this.call.context(), false)) {
				actual().onError(failure);
			}
		}

		@Override
		@SuppressWarnings("try")
		public void onComplete() {
			try (RpcContext.Scope scope = this.call.makeCurrent(this.call.context(), false)) {
				actual().onComplete();
			}
		}

		@Override
		@SuppressWarnings("rawtypes")
		public @Nullable Object scanUnsafe(Attr key) {
			return (key == Attr.ACTUAL) ? actual() : null;
		}

	}

}
