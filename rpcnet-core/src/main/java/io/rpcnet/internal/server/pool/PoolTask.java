package io.rpcnet.internal.server.pool;

import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;

/**
 * A task of a {@link HandlerPool}, and its node in a {@link ContractQueue}. Disposing it
 * removes it from the queue or interrupts it, but never a later task of its thread.
 */
public final class PoolTask implements Disposable {

	final ContractQueue.Method method;

	/** The call, or null if the task must never be rejected because of a deadline. */
	final @Nullable Sheddable call;

	/** The thread that is to run the task, or null for one of the pool. */
	final @Nullable LentThread lent;

	private final Runnable work;

	private final HandlerPool pool;

	// The lock of the pool guards the fields of the queue

	@Nullable PoolTask previous;

	@Nullable PoolTask next;

	boolean queued;

	/** In nanoseconds of {@code System.nanoTime()}. */
	long arrival;

	boolean measuresCpu;

	/** The CPU time that the task has used, if it is measured. */
	long cpuNanos;

	/** Guarded by this task, because an interrupt may take long. */
	private @Nullable Thread thread;

	private volatile boolean disposed;

	PoolTask(HandlerPool pool, ContractQueue.Method method, Runnable work, @Nullable Sheddable call,
			@Nullable LentThread lent) {
		this.pool = pool;
		this.method = method;
		this.work = work;
		this.call = call;
		this.lent = lent;
	}

	/** Run the task unless it is disposed, and leave the thread uninterrupted. */
	void run() {
		synchronized (this) {
			if (this.disposed) {
				return;
			}
			this.thread = Thread.currentThread();
		}
		long cpuBefore = this.measuresCpu ? ProcessorLoad.ofCurrentThread() : 0;
		try {
			this.work.run();
		}
		finally {
			this.cpuNanos = this.measuresCpu ? ProcessorLoad.ofCurrentThread() - cpuBefore : 0;
			synchronized (this) {
				this.thread = null;
				this.disposed = true;
			}
			Thread.interrupted();
		}
	}

	@Override
	public void dispose() {
		this.pool.remove(this);
		synchronized (this) {
			if (!this.disposed && this.thread != null && this.thread != Thread.currentThread()) {
				this.thread.interrupt();
			}
			this.disposed = true;
		}
	}

	@Override
	public boolean isDisposed() {
		return this.disposed;
	}

	/** A call whose caller waits for a response until a deadline. */
	public interface Sheddable {

		/** Return the deadline, in nanoseconds of {@code System.nanoTime()}. */
		long deadline();

		/** Reject the call. Its task will not run. */
		void shed();

	}

}
