package io.rpcnet;

import org.jspecify.annotations.Nullable;

/**
 * The call context of one thread. Used by that thread alone, except for
 * {@link #context()}.
 * <p>
 * Only event loops keep this object between calls. On a thread of a servlet container, it
 * would keep an undeployed application in memory.
 */
final class CallThread implements RpcContext.Scope {

	private static final ThreadLocal<@Nullable CallThread> threads = new ThreadLocal<>();

	/** Whether this object stays on its thread between calls. */
	private boolean permanent;

	private @Nullable RpcContext current;

	private boolean exclusive;

	private CallThread() {
	}

	/** Return the object of this thread, or null if the thread has no context. */
	static @Nullable CallThread find() {
		return threads.get();
	}

	/** Return the object of this thread, in order to give it a context. */
	static CallThread current() {
		CallThread thread = threads.get();
		if (thread == null) {
			thread = new CallThread();
			threads.set(thread);
		}
		return thread;
	}

	/** Return the object of an event loop, which stays until the thread ends. */
	static CallThread permanent() {
		CallThread thread = current();
		thread.permanent = true;
		return thread;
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
		leaveIfUnused();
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
		leaveIfUnused();
	}

	private void leaveIfUnused() {
		if (!this.permanent && !this.exclusive && this.current == null) {
			// Cheaper than remove(), and the entry refers to no class of the application
			threads.set(null);
		}
	}

	/**
	 * Make the context of an incoming call current.
	 * @return the scope, which restores the previous context and the whole MDC
	 */
	RpcContext.Scope handle(RpcContext call) {
		if (this.permanent && this.current == null) {
			// Operators of earlier handlers also run outside of any scope
			Thread.interrupted();
		}
		if (this.exclusive && this.current == null && call.labels() != null) {
			this.current = call;
			call.putKeys();
			return this;
		}
		if (RpcContext.handled(this.current) == call) {
			return call.makeCurrent();
		}
		RpcContext.Scope mdc = CallLabels.saveMdc();
		RpcContext before = this.current;
		bringIn(call.within(before));
		return () -> {
			// Not bringIn, which would change MDC keys that are replaced next
			CallThread thread = current();
			thread.current = before;
			thread.leaveIfUnused();
			mdc.close();
		};
	}

	@Override
	public void close() {
		this.current = null;
		CallLabels.clearMdc();
		if (this.permanent) {
			Thread.interrupted();
		}
		leaveIfUnused();
	}

}
