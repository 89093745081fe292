package io.rpcnet.internal.server.pool;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Exceptions;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.net.EventLoops;

/**
 * The platform threads of blocking handlers. {@link HandlerQueue} decides which call runs
 * next. Disposing the pool interrupts no task, and starts no further one.
 * <p>
 * Waking a thread costs more than a small call. So only one thread is being woken at any
 * time, the one that has been idle the shortest. It wakes the next if calls are left. An
 * event loop first queues all calls of its current read, so that one thread can run many.
 * <p>
 * Thread-safe. The lock is never held while application code runs or a thread is woken.
 */
final class HandlerPool implements Scheduler {

	static final Logger logger = LoggerFactory.getLogger(HandlerPool.class);

	private final HandlerQueue queue;

	private final StalledPoolWarning stalled;

	/** The method of the tasks that an application submits itself. */
	private final ContractQueue.Method other;

	private final ThreadFactory threads;

	private final long idleNanos;

	/** Runs the timers and workers that an application may request from the bean. */
	private final Scheduler general;

	/** The idle threads, the most recent first. */
	private final Deque<PoolThread> idle = new ArrayDeque<>();

	private final Runnable wakeOne = this::wakeOne;

	private boolean waking;

	private volatile boolean disposed;

	HandlerPool(HandlerQueue queue, ThreadFactory threads, Duration idleTime, Scheduler general) {
		this.queue = queue;
		this.stalled = new StalledPoolWarning(queue, this);
		this.other = queue.addMethod("");
		this.threads = threads;
		this.idleNanos = idleTime.toNanos();
		this.general = general;
	}

	synchronized HandlerExecutor addMethod(String contract) {
		return new MethodExecutor(this, this.queue.addMethod(contract));
	}

	private void setWaiting(boolean waiting) {
		PoolThread chosen;
		synchronized (this) {
			this.queue.setWaiting(waiting);
			this.stalled.check();
			chosen = waiting ? chooseThread() : null;
		}
		wake(chosen);
	}

	@Override
	public Disposable schedule(Runnable task) {
		return schedule(this.other, task, null, null);
	}

	private Disposable schedule(ContractQueue.Method method, Runnable handler, PoolTask.@Nullable Sheddable call,
			@Nullable LentThread lent) {
		PoolTask task = new PoolTask(this, method, Schedulers.onSchedule(handler), call, lent);
		long now = System.nanoTime();
		boolean admitted;
		PoolThread chosen;
		synchronized (this) {
			if (this.disposed) {
				throw Exceptions.failWithRejected();
			}
			admitted = this.queue.offer(task, now);
			this.stalled.check();
			if (lent != null) {
				startOnLentThread();
			}
			chosen = (this.queue.isShort() && EventLoops.deferToEndOfRead(this.wakeOne)) ? null : chooseThread();
		}
		wake(chosen);
		if (!admitted && call != null) {
			call.shed();
		}
		return task;
	}

	private void wakeOne() {
		PoolThread chosen;
		synchronized (this) {
			chosen = chooseThread();
		}
		wake(chosen);
	}

	private boolean handOver(PoolTask task) {
		return task.lent != null && task.lent.offer(() -> runOnLentThread(task));
	}

	// Saves waking a thread of the pool that would only hand the task over
	private void startOnLentThread() {
		PoolTask next = this.disposed ? null : this.queue.peek();
		if (next != null && handOver(next)) {
			this.queue.start();
		}
	}

	private void runOnLentThread(PoolTask task) {
		long started;
		// Waits until the thread that has handed the task over has also counted it
		synchronized (this) {
			started = System.nanoTime();
		}
		runSafely(task::run);
		long now = System.nanoTime();
		List<PoolTask.Sheddable> late = new ArrayList<>();
		synchronized (this) {
			this.queue.finish(task, now - started, now, late);
		}
		late.forEach((call) -> runSafely(call::shed));
		PoolThread chosen;
		synchronized (this) {
			this.queue.release(task);
			startOnLentThread();
			chosen = chooseThread();
		}
		wake(chosen);
	}

	static void runSafely(Runnable step) {
		try {
			step.run();
		}
		catch (Throwable ex) {
			UserCodeErrors.log("A task of a handler thread", ex);
		}
	}

	synchronized void remove(PoolTask task) {
		this.queue.remove(task);
	}

	// A thread is running, idle or being woken, so the queue limits their number
	private @Nullable PoolThread chooseThread() {
		if (this.disposed || this.waking || this.queue.peek() == null) {
			return null;
		}
		this.waking = true;
		PoolThread chosen = this.idle.isEmpty() ? new PoolThread() : this.idle.removeFirst();
		chosen.woken = true;
		return chosen;
	}

	private void wake(@Nullable PoolThread chosen) {
		if (chosen == null) {
			return;
		}
		if (chosen.thread != null) {
			LockSupport.unpark(chosen.thread);
			return;
		}
		try {
			this.threads.newThread(chosen).start();
		}
		catch (OutOfMemoryError ex) {
			synchronized (this) {
				this.waking = false;
			}
			logger.error("Cannot start a handler thread, so calls wait for the existing threads", ex);
		}
	}

	@Override
	public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
		return this.general.schedule(task, delay, unit);
	}

	@Override
	public Disposable schedulePeriodically(Runnable task, long initialDelay, long period, TimeUnit unit) {
		return this.general.schedulePeriodically(task, initialDelay, period, unit);
	}

	@Override
	public Worker createWorker() {
		return this.general.createWorker();
	}

	@Override
	public void dispose() {
		List<PoolThread> parked;
		synchronized (this) {
			this.disposed = true;
			parked = List.copyOf(this.idle);
		}
		parked.forEach((each) -> LockSupport.unpark(each.thread));
		this.general.dispose();
	}

	@Override
	public boolean isDisposed() {
		return this.disposed;
	}

	private record MethodExecutor(HandlerPool pool, ContractQueue.Method method) implements HandlerExecutor {

		@Override
		public Disposable schedule(Runnable handler, PoolTask.@Nullable Sheddable call, @Nullable LentThread lent) {
			return this.pool.schedule(this.method, handler, call, lent);
		}

		@Override
		public void setWaiting(boolean waiting) {
			this.pool.setWaiting(waiting);
		}

	}

	private final class PoolThread implements Runnable {

		private final List<PoolTask.Sheddable> late = new ArrayList<>();

		/** Null until the thread has started. */
		private volatile @Nullable Thread thread;

		/** Whether this is the thread that is being woken. */
		private volatile boolean woken;

		/** The thread that this one must wake before it runs its next task. */
		private @Nullable PoolThread helper;

		@Override
		public void run() {
			this.thread = Thread.currentThread();
			do {
				runTasks();
			}
			while (awaitWakeUp());
		}

		private void runTasks() {
			PoolTask task;
			synchronized (HandlerPool.this) {
				this.woken = false;
				HandlerPool.this.waking = false;
				task = startOrIdle();
			}
			while (task != null) {
				wake(this.helper);
				task = handOver(task) ? nextAfterHandOver() : runAndTakeNext(task);
			}
		}

		private @Nullable PoolTask nextAfterHandOver() {
			synchronized (HandlerPool.this) {
				return startOrIdle();
			}
		}

		private @Nullable PoolTask runAndTakeNext(PoolTask finished) {
			long started = System.nanoTime();
			runSafely(finished::run);
			long now = System.nanoTime();
			synchronized (HandlerPool.this) {
				HandlerPool.this.queue.finish(finished, now - started, now, this.late);
				if (this.late.isEmpty()) {
					HandlerPool.this.queue.release(finished);
					return startOrIdle();
				}
			}
			// Rejecting runs interceptors, so this thread is not free yet
			this.late.forEach((call) -> runSafely(call::shed));
			this.late.clear();
			synchronized (HandlerPool.this) {
				HandlerPool.this.queue.release(finished);
				return startOrIdle();
			}
		}

		/** Take the next task, or join the idle threads if there is none. */
		private @Nullable PoolTask startOrIdle() {
			PoolTask task = HandlerPool.this.disposed ? null : HandlerPool.this.queue.start();
			this.helper = (task != null) ? chooseThread() : null;
			if (task == null) {
				HandlerPool.this.idle.addFirst(this);
			}
			return task;
		}

		/** Wait until the thread is needed. Return false if it must exit. */
		private boolean awaitWakeUp() {
			long end = System.nanoTime() + HandlerPool.this.idleNanos;
			long left = HandlerPool.this.idleNanos;
			while (!this.woken && !HandlerPool.this.disposed && left > 0) {
				LockSupport.parkNanos(this, left);
				Thread.interrupted();
				left = end - System.nanoTime();
			}
			if (this.woken) {
				return true;
			}
			synchronized (HandlerPool.this) {
				return !HandlerPool.this.idle.removeLastOccurrence(this);
			}
		}

	}

}
