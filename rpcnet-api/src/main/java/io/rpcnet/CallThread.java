package io.rpcnet;

import org.jspecify.annotations.Nullable;

/**
 * The call context of one thread. Used by that thread alone, except for
 * {@link #context()}.
 */
final class CallThread implements RpcContext.Scope {

	private static final ThreadLocal<CallThread> threads = ThreadLocal.withInitial(CallThread::new);

	private @Nullable RpcContext current;

	private @Nullable CallLabels handled;

	private boolean keepsKeys;

	/** The labels whose keys are still in the MDC after their call has ended. */
	private @Nullable CallLabels kept;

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
		removeKept();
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
	 * Set whether the MDC keys stay after {@link #handle}, until the next call replaces
	 * them.
	 */
	void keepKeys(boolean keeps) {
		this.keepsKeys = keeps;
		removeKept();
	}

	void removeKept() {
		if (this.kept != null) {
			this.kept = null;
			CallLabels.remove();
		}
	}

	/**
	 * Make the context of an incoming call current.
	 * @return the scope, which restores the previous context
	 */
	RpcContext.Scope handle(RpcContext call) {
		CallLabels labels = call.labels();
		if (!this.keepsKeys || this.current != null || labels == null) {
			return call.makeCurrent();
		}
		if (this.kept != labels) {
			removeKept();
		}
		this.kept = null;
		this.handled = labels;
		this.current = call;
		call.putKeys();
		return this;
	}

	@Override
	public void close() {
		this.current = null;
		if (this.keepsKeys) {
			this.kept = this.handled;
		}
		else {
			CallLabels.remove();
		}
	}

}
