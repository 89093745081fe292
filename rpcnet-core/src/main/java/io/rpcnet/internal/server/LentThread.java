package io.rpcnet.internal.server;

import org.jspecify.annotations.Nullable;

/**
 * A thread of a servlet container that offers to run the blocking handler of its own
 * call. Handing a small call to the pool and back costs more than the call itself.
 * <p>
 * {@link HandlerPool} accepts the offer only if the handler could start at once, and
 * counts the thread as one of its own meanwhile. So its limits apply in either case.
 */
public final class LentThread {

	private final Thread thread = Thread.currentThread();

	private boolean available = true;

	private @Nullable Runnable handler;

	private volatile boolean busy;

	/** Return whether this is the current thread, and can still take a handler. */
	boolean isAvailable() {
		return Thread.currentThread() == this.thread && this.available;
	}

	void assign(Runnable handler) {
		this.available = false;
		this.handler = handler;
	}

	/**
	 * End the offer, and run the handler if one was assigned. The thread must call this.
	 */
	public void runHandler() {
		this.available = false;
		if (this.handler != null) {
			this.busy = true;
			this.handler.run();
			this.busy = false;
		}
	}

	/**
	 * Return whether the thread is still running the handler, as seen from another
	 * thread.
	 * @return false on the thread itself
	 */
	public boolean isHeldUp() {
		return this.busy && Thread.currentThread() != this.thread;
	}

}
