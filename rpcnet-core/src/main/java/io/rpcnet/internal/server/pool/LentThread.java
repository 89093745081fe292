package io.rpcnet.internal.server.pool;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

/**
 * A thread of a servlet container that runs the tasks of its own request, among them a
 * blocking handler. The handler then sees the thread-locals of filters and interceptors.
 * <p>
 * {@link HandlerPool} decides when the handler starts, and counts the thread as one of
 * its own meanwhile, so its limits still apply. Thread-safe.
 */
public final class LentThread {

	private final Thread thread = Thread.currentThread();

	private final Queue<Runnable> tasks = new ArrayDeque<>(4);

	private boolean open = true;

	private volatile boolean reserved;

	private volatile boolean busy;

	/**
	 * Add a task.
	 * @return false if the thread has left {@link #runWhile}, so that it will not run
	 */
	public boolean offer(Runnable task) {
		synchronized (this) {
			if (!this.open) {
				return false;
			}
			this.tasks.add(task);
		}
		wake();
		return true;
	}

	/** Let the thread check the condition of {@link #runWhile} again. */
	public void wake() {
		if (!isCurrent()) {
			LockSupport.unpark(this.thread);
		}
	}

	/**
	 * Run tasks until none is left and a condition is false. The thread must call this.
	 */
	public void runWhile(BooleanSupplier waiting) {
		for (Runnable task = next(waiting); task != null; task = next(waiting)) {
			this.busy = true;
			try {
				task.run();
			}
			catch (RuntimeException | Error ex) {
				// A handler among the other tasks holds a place in the pool
				runWhile(() -> false);
				throw ex;
			}
			finally {
				this.busy = false;
				// Tomcat fails to write while the flag is set
				Thread.interrupted();
			}
		}
	}

	private @Nullable Runnable next(BooleanSupplier waiting) {
		while (true) {
			synchronized (this) {
				if (!this.tasks.isEmpty() || !waiting.getAsBoolean()) {
					this.open = !this.tasks.isEmpty();
					return this.tasks.poll();
				}
			}
			LockSupport.park(this);
			Thread.interrupted();
		}
	}

	/** Set whether the call has a blocking handler for which the thread must stay. */
	public void setReserved(boolean reserved) {
		this.reserved = reserved;
		wake();
	}

	public boolean isReserved() {
		return this.reserved;
	}

	private boolean isCurrent() {
		return Thread.currentThread() == this.thread;
	}

	/** Return whether the thread is running a task, as seen from another thread. */
	public boolean isHeldUp() {
		return this.busy && !isCurrent();
	}

}
