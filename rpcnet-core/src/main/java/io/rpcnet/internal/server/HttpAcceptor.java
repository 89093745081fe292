package io.rpcnet.internal.server;

import java.net.SocketAddress;

import io.rsocket.Payload;
import io.rsocket.RSocket;
import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.RpcPeer;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.security.RejectedCall;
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

	private final Callers.Connection counter;

	public HttpAcceptor(ServerRuntime runtime, RequestLimits limits) {
		this.runtime = runtime;
		this.limits = limits.connect();
		this.counter = runtime.callers().connect(CALLER_NAME, null);
	}

	/**
	 * Return the responder of one request. Its failures are the errors that RSocket would
	 * send. When a drain cuts a stream, the error may be signalled concurrently with an
	 * item.
	 * @param caller the caller if it is already authenticated, or null
	 * @param thread a thread that may run a blocking handler, or null
	 */
	public RSocket open(SocketAddress peer, RpcPeer.Link link, @Nullable Caller caller, @Nullable LentThread thread) {
		return responder(peer, link, new CallOrigin(caller, thread));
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
		responder(peer, RpcPeer.Link.NONE, new CallOrigin(null, null)).reportRejection(request, failure);
	}

	// A responder that serves one call needs no event loop to confine its state, but its
	// handler must not run on the thread that has verified a token
	private RpcResponder responder(SocketAddress address, RpcPeer.Link link, CallOrigin origin) {
		return new RpcResponder(
				this.runtime, new RpcPeer(address, null, (task) -> RpcScheduler.CALLS.get().schedule(task),
						this.counter.name(), false, false, link),
				PayloadCodecs.JSON, null, origin, this.counter, this.limits);
	}

}
