package io.rpcnet.internal.simulation;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

import reactor.core.Disposable;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Runs the tasks of all simulated processes on the calling thread, in the order of their
 * virtual time. The state is static, because {@link SimulatedJdk} replaces static
 * methods. Use it only under {@link SimulationExtension}, which isolates it and Reactor
 * from other tests.
 */
public final class VirtualTime {

	/** Adds tasks to the process that is running. */
	public static final Scheduler SCHEDULER = new CurrentProcessScheduler();

	private static final Queue<Task> later = new PriorityQueue<>();

	// Most tasks have no delay, and need no sorting
	private static final Queue<Task> due = new ArrayDeque<>();

	private static final Random random = new Random();

	private static long now;

	private static long tasks;

	private static Process current = new Process();

	private VirtualTime() {
	}

	/**
	 * Discard all tasks, and start at time zero.
	 * @param seed determines all random choices
	 */
	public static void reset(long seed) {
		Schedulers.setFactory(new Factory());
		later.clear();
		due.clear();
		random.setSeed(seed);
		now = 0;
	}

	public static Random random() {
		return random;
	}

	public static long nanos() {
		return now;
	}

	/**
	 * Run all tasks that are due within a time.
	 * @param time the virtual time to pass
	 */
	public static void pass(Duration time) {
		long end = now + time.toNanos();
		while (!due.isEmpty() || (!later.isEmpty() && later.peek().time <= end)) {
			Task task = due.isEmpty() ? later.poll() : due.poll();
			now = task.time;
			task.process.accept(task);
		}
		now = end;
	}

	/**
	 * A process with one processor. Tasks that become due while it is busy wait in line.
	 */
	public static final class Process {

		private final Queue<Task> backlog = new ArrayDeque<>();

		private long busyUntil;

		private boolean exited;

		/**
		 * Run code now, so that the tasks that it schedules belong to this process.
		 * @param code the code
		 */
		public void run(Runnable code) {
			Process before = current;
			current = this;
			code.run();
			current = before;
		}

		public Disposable schedule(Runnable work, long delayNanos) {
			Task task = new Task(this, work, now + delayNanos);
			((delayNanos > 0) ? later : due).add(task);
			return task;
		}

		/**
		 * Delay all tasks, as a pause or a computation does.
		 * @param time how long the processor is occupied
		 */
		public void occupy(Duration time) {
			this.busyUntil = Math.max(this.busyUntil, now) + time.toNanos();
		}

		public void exit() {
			this.exited = true;
			this.backlog.clear();
		}

		private void accept(Task task) {
			if (this.exited || task.work == null) {
				return;
			}
			if (task.resumes) {
				resume();
			}
			else if (this.backlog.isEmpty() && this.busyUntil <= now) {
				run(task.work);
			}
			else {
				if (this.backlog.isEmpty()) {
					resumeLater();
				}
				this.backlog.add(task);
			}
		}

		private void resume() {
			while (!this.backlog.isEmpty() && this.busyUntil <= now) {
				Runnable work = this.backlog.poll().work;
				if (work != null) {
					run(work);
				}
			}
			if (!this.backlog.isEmpty()) {
				resumeLater();
			}
		}

		private void resumeLater() {
			((Task) schedule(this::resume, this.busyUntil - now)).resumes = true;
		}

	}

	private static final class Task implements Disposable, Comparable<Task> {

		private final long number = tasks++;

		private final Process process;

		private final long time;

		private Runnable work;

		private boolean resumes;

		private Task(Process process, Runnable work, long time) {
			this.process = process;
			this.work = work;
			this.time = time;
		}

		@Override
		public void dispose() {
			this.work = null;
		}

		@Override
		public int compareTo(Task other) {
			return (this.time != other.time) ? Long.compare(this.time, other.time)
					: Long.compare(this.number, other.number);
		}

	}

	private static final class CurrentProcessScheduler implements Scheduler, Scheduler.Worker {

		@Override
		public Disposable schedule(Runnable task) {
			return current.schedule(task, 0);
		}

		@Override
		public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
			return current.schedule(task, unit.toNanos(delay));
		}

		@Override
		public Disposable schedulePeriodically(Runnable task, long initialDelay, long period, TimeUnit unit) {
			throw new UnsupportedOperationException("A fixed rate makes up for all missed runs after a pause");
		}

		@Override
		public Worker createWorker() {
			return this;
		}

		@Override
		public void init() {
			// There are no threads to start
		}

		@Override
		public void dispose() {
			// Tasks end with their process
		}

		@Override
		public boolean isDisposed() {
			return false;
		}

	}

	private static final class Factory implements Schedulers.Factory {

		@Override
		public Scheduler newBoundedElastic(int threads, int queued, ThreadFactory factory, int idleSeconds) {
			return SCHEDULER;
		}

		@Override
		public Scheduler newParallel(int threads, ThreadFactory factory) {
			return SCHEDULER;
		}

		@Override
		public Scheduler newSingle(ThreadFactory factory) {
			return SCHEDULER;
		}

	}

}
