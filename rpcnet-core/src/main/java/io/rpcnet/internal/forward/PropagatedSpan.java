package io.rpcnet.internal.forward;

import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.CallSpan;
import io.rpcnet.internal.call.CallTracer;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.wire.TraceParent;

/**
 * The span of a request that is passed on by a node without tracing. The called node
 * continues the trace of the caller.
 *
 * @param header the span of the caller
 */
record PropagatedSpan(TraceParent header) implements CallSpan {

	/** Returns the span that is in the Reactor context, if any. */
	static final CallTracer TRACER = new Tracer();

	@Override
	public RpcContext.Scope makeCurrent() {
		return () -> {
		};
	}

	@Override
	public Context putInto(Context context) {
		return context.put(CallSpan.class, this);
	}

	@Override
	public void end(@Nullable RpcStatus status, @Nullable Throwable failure) {
	}

	private static final class Tracer implements CallTracer {

		@Override
		public boolean isActive() {
			return true;
		}

		@Override
		public @Nullable CallSpan server(ContractMethod method, String requestId, java.net.SocketAddress peer,
				@Nullable TraceParent caller, @Nullable String baggage) {
			return null;
		}

		@Override
		public @Nullable CallSpan client(ContractMethod method, String requestId, ContextView reactor) {
			return reactor.getOrDefault(CallSpan.class, null);
		}

	}

}
