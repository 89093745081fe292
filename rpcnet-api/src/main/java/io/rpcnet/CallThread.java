package io.rpcnet;

import org.jspecify.annotations.Nullable;

/**
 * The call context of one thread. Used by that thread alone, except for
 * {@link #context()}.
 */
final class CallThread implements RpcContext.Scope {

	private static final ThreadLocal<CallThread> threads = ThreadLocal.withInitial(CallThread::new);

	private @Nullable RpcContext current;

	private boolean exclusive;

	private CallThread() {
	}

	static CallThread current() {
		return threads.get();
	}

	@Nullable RpcContext context() {
		return this.current;
	}

	/**
	 * Replace the current context, and the MDC keys with it.
	 * @param context the context, or null for none
	 */
	void bringIn(@Nullable RpcContext context) {
		RpcContext left = RpcContext.handled(this.current);
		RpcContext entered = RpcContext.handled(context);
		this.current = context;
		if (entered == left) {
			return;
		}
		if (entered != null && entered.labels() != null) {
			entered.putKeys();
		}
		else if (left != null && left.labels() != null) {
			CallLabels.remove();
		}
	}

	/**
	 * Set whether this thread only handles calls, so that there is no MDC to restore
	 * after each.
	 */
	void setExclusive(boolean exclusive) {
		this.exclusive = exclusive;
	}

	/**
	 * Make the context of an incoming call current.
	 * @return the scope, which restores the previous context and the whole MDC
	 */
	RpcContext.Scope handle(RpcContext call) {
		if (this.exclusive && this.current == null && call.labels() != null) {
			this.current = call;
			call.putKeys();
			return this;
		}
		if (RpcContext.handled(this.current) == call) {
			return call.makeCurrent();
		}
		RpcContext.Scope mdc = CallLabels.saveMdc();
		RpcContext.Scope scope = call.makeCurrent();
		return () -> {
			scope.close();
			mdc.close();
		};
	}

	@Override
	public void close() {
		this.current = null;
		CallLabels.clearMdc();
	}

}
