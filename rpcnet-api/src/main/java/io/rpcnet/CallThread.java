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

	/**
	 * The incoming call whose scope is the innermost. Unlike {@link #current}, no other
	 * code sets it.
	 */
	private @Nullable RpcContext entered;

	private boolean exclusive;

	private ThreadMark mark = ThreadMark.NONE;

	/** The caller from which this thread got its {@link RpcCallLocal} values. */
	private @Nullable CallerSnapshot valuesOwner;

	/** The call whose MDC keys this thread has, although it does not handle that call. */
	private @Nullable RpcContext logged;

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
	 * Return whether the thread is in the scope of a call, and no other code has replaced
	 * its context since.
	 */
	boolean isIn(RpcContext call) {
		RpcContext handled = (this.entered == call) ? RpcContext.handled(this.current) : null;
		return handled != null && handled.incoming() == call;
	}

	ThreadMark mark() {
		return this.mark;
	}

	/** Replace the mark, and return the previous one. */
	ThreadMark setMark(ThreadMark mark) {
		ThreadMark before = this.mark;
		this.mark = mark;
		leaveIfUnused();
		return before;
	}

	@Nullable CallerSnapshot valuesOwner() {
		return this.valuesOwner;
	}

	void setValuesOwner(@Nullable CallerSnapshot owner) {
		this.valuesOwner = owner;
		leaveIfUnused();
	}

	@Nullable RpcContext logged() {
		return this.logged;
	}

	void setLogged(@Nullable RpcContext call) {
		this.logged = call;
		leaveIfUnused();
	}

	/** Return whether the innermost scope of the thread is that of another call. */
	boolean isInOtherThan(RpcContext call) {
		return this.entered != null && this.entered != call;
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
		if (!this.permanent && !this.exclusive && this.current == null && this.entered == null
				&& this.mark == ThreadMark.NONE && this.valuesOwner == null && this.logged == null) {
			// Cheaper than remove(), and the entry refers to no class of the application
			threads.set(null);
		}
	}

	/**
	 * Make the context of an incoming call current.
	 * @param keepsMdc whether the keys in the thread's MDC belong to the call
	 * @return the scope, which restores the previous context and the whole MDC
	 */
	RpcContext.Scope handle(RpcContext call, boolean keepsMdc) {
		boolean idle = this.current == null && this.entered == null;
		if (this.permanent && idle) {
			// Operators of earlier handlers also run outside of any scope
			Thread.interrupted();
		}
		if (this.exclusive && idle && call.labels() != null) {
			this.current = call;
			this.entered = call;
			call.putKeys();
			return this;
		}
		if (isIn(call)) {
			return call.replaceCurrent();
		}
		// A task of the call emits many items, and restores the MDC itself when it ends
		boolean hasMdc = idle && this.logged == call && call.hasOnlyKeys();
		RpcContext.Scope mdc = hasMdc ? null : keepsMdc ? CallLabels.saveMdc() : CallLabels.hideMdc();
		RpcContext before = this.current;
		RpcContext outer = this.entered;
		this.current = call;
		this.entered = call;
		if (!hasMdc) {
			call.putKeys();
		}
		return () -> {
			// Not bringIn, which would change MDC keys that are replaced next
			CallThread thread = current();
			thread.current = before;
			thread.entered = outer;
			thread.leaveIfUnused();
			if (mdc != null) {
				mdc.close();
			}
		};
	}

	@Override
	public void close() {
		this.current = null;
		this.entered = null;
		CallLabels.clearMdc();
		if (this.permanent) {
			Thread.interrupted();
		}
		leaveIfUnused();
	}

}
