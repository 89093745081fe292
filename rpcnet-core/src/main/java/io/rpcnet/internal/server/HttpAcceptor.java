package io.rpcnet.internal.server;

import java.net.SocketAddress;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.OneWayAnswer;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.context.ThreadLocals;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.security.RejectedCall;
import io.rpcnet.internal.server.limit.ConnectionCalls;
import io.rpcnet.internal.server.limit.LimitedRSocket;
import io.rpcnet.internal.server.limit.RequestLimits;
import io.rpcnet.internal.server.pool.LentThread;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.CallMetadata;

/**
 * Passes calls that arrive over HTTP to the same responder as calls over RSocket. Each
 * request has its own responder, because it has its own peer and caller. For the request
 * limits, all requests count as one connection. Thread-safe.
 */
public final class HttpAcceptor {

	/** The name under which {@link Callers} counts these calls. */
	private static final String CALLER_NAME = "(HTTP)";

	private final ServerRuntime runtime;

	private final RequestLimits.Connection limits;

	private final ConnectionCalls calls;

	private final Callers.Connection counter;

	public HttpAcceptor(ServerRuntime runtime, RequestLimits limits) {
		this.runtime = runtime;
		this.limits = limits.connect();
		this.calls = this.limits.open().connect();
		this.counter = runtime.callers().connect(CALLER_NAME, null);
	}

	/**
	 * Make a call with at most one response.
	 * @param caller the caller if it is already authenticated, or null
	 * @param thread a thread that may run a blocking handler, or null
	 * @return the response, or the error that RSocket would send
	 */
	public Mono<Payload> requestResponse(SocketAddress peer, @Nullable Caller caller, Payload request,
			@Nullable LentThread thread) {
		return limited(peer, new CallOrigin(caller, thread)).requestResponse(request);
	}

	/**
	 * Make a call with a response stream.
	 * @param caller the caller if it is already authenticated, or null
	 * @return the items, or the error that RSocket would send. When a drain cuts the
	 * stream, the error may be signalled concurrently with an item
	 */
	public Flux<Payload> requestStream(SocketAddress peer, @Nullable Caller caller, Payload request) {
		return limited(peer, new CallOrigin(caller, null)).requestStream(request);
	}

	/**
	 * Make a one-way call. Cancelling the result does not cancel the call. The call
	 * outlives its request, so it gets only the thread-locals in the subscriber's
	 * context.
	 * @param caller the caller if it is already authenticated, or null
	 * @return completes when the handler is about to be invoked. Fails if the call is
	 * rejected before that
	 */
	public Mono<Void> fireAndForget(SocketAddress peer, @Nullable Caller caller, Payload request) {
		return OneWayAnswer.to(limited(peer, new CallOrigin(caller, null)).fireAndForget(request))
			.then()
			.contextWrite(ThreadLocals::of);
	}

	/**
	 * Report a request that was rejected before it became a call to the metrics and the
	 * access log, and to the audit trail if its caller is not authenticated.
	 * @param request the metadata of the request, released here
	 */
	public void reportRejection(SocketAddress peer, Payload request, RpcException failure) {
		if (failure.status() == RpcStatus.UNAUTHENTICATED) {
			RejectedCall rejected = new RejectedCall(CallMetadata.decodeRoute(request.metadata()), null, null, peer,
					failure.status(), String.valueOf(failure.getMessage()), true);
			this.runtime.rejections().forEach((listener) -> listener.rejected(rejected));
		}
		responder(peer, new CallOrigin(null, null)).reject(request, failure);
		request.release();
	}

	private RSocket limited(SocketAddress peer, CallOrigin origin) {
		RpcResponder responder = responder(peer, origin);
		return new LimitedRSocket(responder, this.limits, this.calls, responder);
	}

	// A responder that serves one call needs no event loop to confine its state, but its
	// handler must not run on the thread that has verified a token
	private RpcResponder responder(SocketAddress address, CallOrigin origin) {
		return new RpcResponder(
				this.runtime, new RpcPeer(address, null, (task) -> RpcScheduler.CALLS.get().schedule(task),
						this.counter.name(), false, false),
				PayloadCodecs.JSON, null, origin, this.counter, this.limits);
	}

}
