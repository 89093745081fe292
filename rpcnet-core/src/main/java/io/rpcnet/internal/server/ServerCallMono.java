package io.rpcnet.internal.server;

import java.util.concurrent.CancellationException;

import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.CallMono;
import io.rpcnet.internal.server.limit.OneWayBacklog;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.BorrowedPayload;

/**
 * A call with at most one result.
 *
 * @param <O> the type that the result is converted to
 */
abstract class ServerCallMono<O> extends CallMono<ServerCall, Object, O> {

	final Payload payload;

	private ServerCallMono(ServerCall call, Payload payload) {
		super(call);
		this.payload = payload;
	}

	/**
	 * Create a call. The result of a one-way call is dropped, and its failure is logged
	 * before it is signalled.
	 * @param payload the request's payload, released when it is read
	 */
	static Mono<Payload> of(ServerCall call, Payload payload) {
		return new WholeCall(call, payload);
	}

	@Override
	protected void begin(long now) {
		OneWayBacklog.Turn turn = this.call.enterBacklog();
		if (turn != null) {
			BorrowedPayload.keep(this.payload);
			turn.await(this::handleLater);
		}
		else if (isLarge(this.payload)) {
			handleLater();
		}
		else {
			invoke();
		}
	}

	private void handleLater() {
		if (isLarge(this.payload)) {
			RpcScheduler.CALLS.get().schedule(this::handle);
		}
		else {
			this.call.peer().loop().execute(this::handle);
		}
	}

	private void invoke() {
		if (this.call.isTooLateForBacklog()) {
			this.call.recordHandlerRejected();
			onError(new RpcException(RpcStatus.UNAVAILABLE,
					"The node is draining and could not finish the call: call another node."));
		}
		else {
			HandlerInvoker.invokeOnce(this.call, this.payload, this);
		}
	}

	private void handle() {
		try {
			if (isOver() || isLate()) {
				this.payload.release();
			}
			else {
				invoke();
			}
		}
		catch (Throwable ex) {
			abort(ex);
		}
	}

	private boolean isLate() {
		// The timer of the deadline runs on the same threads, so it may be late as well
		return isLimited() && deadline() - System.nanoTime() <= 0;
	}

	@Override
	protected final boolean isLimited() {
		return this.call.isLimited();
	}

	@Override
	protected long deadline() {
		return this.call.deadline();
	}

	@Override
	protected final void onSlow() {
		this.call.reportSlowHandler();
	}

	@Override
	protected final boolean tryExpire() {
		return this.call.tryExpire();
	}

	@Override
	protected final void ended(boolean responded) {
		if (!responded) {
			this.call.abandon();
		}
	}

	@Override
	@SuppressWarnings("try")
	protected final void cancelSource(@Nullable Subscription source) {
		try (RpcContext.Scope scope = CallScope.enterQuietly(this.call)) {
			super.cancelSource(source);
		}
	}

	@Override
	protected final void discard(Object item) {
		this.call.discard(item);
	}

	@Override
	protected final @Nullable Throwable tooLate() {
		return failure(this.call.deadlineExceeded());
	}

	/** Ends the call with the result of the handler or the outermost interceptor. */
	private static final class WholeCall extends ServerCallMono<Payload> {

		private WholeCall(ServerCall call, Payload payload) {
			super(call, payload);
		}

		@Override
		protected void begin(long now) {
			if (CallArguments.hasFileResults(this.call)) {
				intercepted().flatMap((file) -> Mono.just(file).subscribeOn(RpcScheduler.PAYLOADS.ifNonBlocking()))
					.subscribe(this);
			}
			else if (this.call.isIntercepted()) {
				intercepted().subscribe(this);
			}
			else {
				super.begin(now);
			}
		}

		private Mono<Object> intercepted() {
			return this.call.isIntercepted()
					? ServerInterceptors.apply(this.call, () -> new InterceptedHandler(this.call, this.payload))
						.singleOrEmpty()
					: new InterceptedHandler(this.call, this.payload);
		}

		@Override
		protected long deadline() {
			return this.call.isIntercepted() ? super.deadline() + ServerInterceptors.GRACE.toNanos() : super.deadline();
		}

		@Override
		public Context context(Context context) {
			return this.call.respondWith(this, context);
		}

		@Override
		protected @Nullable Payload result(Object item) {
			Payload response = this.call.isOneWay() ? null : CallArguments.encodeResult(this.call, item);
			this.call.end(null, null);
			return response;
		}

		@Override
		public void recordEnd(@Nullable RpcStatus status) {
			this.call.end(status, null);
			if (status != null && this.call.isOneWay()) {
				ServerFailures.reportCutOff(this.call);
			}
		}

		@Override
		protected long now() {
			return this.call.started();
		}

		@Override
		public Throwable failure(Throwable failure) {
			return ServerFailures.fail(this.call, failure);
		}

	}

	/** Passes the handler's result, or its mapped failure, to the interceptors. */
	private static final class InterceptedHandler extends ServerCallMono<Object> {

		private InterceptedHandler(ServerCall call, Payload payload) {
			super(call, payload);
		}

		@Override
		protected Object result(Object item) {
			return item;
		}

		@Override
		public Throwable failure(Throwable failure) {
			// The call cancels the handler's future before it cancels the interceptors
			boolean cancelled = failure instanceof CancellationException && this.call.isAbandoned();
			return cancelled ? new RpcException(RpcStatus.CANCELLED, "The call was cancelled.", failure)
					: ServerFailures.map(this.call, failure);
		}

	}

}
