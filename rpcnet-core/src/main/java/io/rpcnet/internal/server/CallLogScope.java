package io.rpcnet.internal.server;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.call.CallSpan;
import io.rpcnet.internal.call.MonitoredCall;

/**
 * Gives the lines that are logged for a call outside its handler the same MDC keys and
 * trace ids as those of the handler. Never throws, because the caller still waits for the
 * response.
 */
record CallLogScope(RpcContext.Scope keys, RpcContext.@Nullable Scope traced) implements RpcContext.Scope {

	/**
	 * Open a scope, to be closed on the same thread.
	 */
	static CallLogScope open(MonitoredCall call, @Nullable CallSpan span) {
		RpcContext.Scope keys = call.labels().log(call.requestId());
		return new CallLogScope(keys, makeCurrent(span));
	}

	private static RpcContext.@Nullable Scope makeCurrent(@Nullable CallSpan span) {
		try {
			return (span != null) ? span.makeCurrent() : null;
		}
		catch (Throwable ex) {
			// This may be the failure that is about to be logged
			return null;
		}
	}

	@Override
	public void close() {
		try {
			if (this.traced != null) {
				this.traced.close();
			}
		}
		catch (Throwable ex) {
			// The line is written, and a tracer that throws has also failed the handler
		}
		finally {
			this.keys.close();
		}
	}

}
