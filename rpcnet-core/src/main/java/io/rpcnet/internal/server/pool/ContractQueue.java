package io.rpcnet.internal.server.pool;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The calls of one contract that wait for a handler thread, first in, first out. Finds
 * the calls that would miss their deadline. Not thread-safe.
 */
final class ContractQueue {

	private final int threads;

	private final List<Method> methods = new ArrayList<>();

	private final OverloadState overload;

	private @Nullable PoolTask first;

	private @Nullable PoolTask last;

	private int waiting;

	private int running;

	/** Whether calls have waited since a call last found a free thread. */
	private boolean backlog;

	private long backlogBegan;

	/**
	 * Create an empty queue.
	 * @param threads the size of the pool, without its reserve
	 */
	ContractQueue(int threads, int processors) {
		this.threads = threads;
		this.overload = new OverloadState(new ProcessorLoad(processors, threads));
	}

	Method addMethod() {
		Method method = new Method(this, new ServiceTime(this.threads));
		this.methods.add(method);
		return method;
	}

	@Nullable PoolTask first() {
		return this.first;
	}

	/** Return the number of threads that the contract holds. */
	int running() {
		return this.running;
	}

	void started(PoolTask task) {
		this.running++;
		// Reading the CPU time of a thread is a system call
		task.measuresCpu = this.overload.isActive();
	}

	void released() {
		this.running--;
	}

	void finished(PoolTask task, long nanos, long now) {
		task.method.time.record(nanos);
		if (task.measuresCpu) {
			this.overload.recordCpuTime(task.cpuNanos, now);
		}
	}

	/**
	 * Decide whether a new task is worth adding.
	 * @param waits whether no thread is free for it
	 */
	boolean admit(PoolTask task, boolean waits, long now) {
		if (waits && !this.backlog) {
			this.methods.forEach((method) -> method.time.beginBacklog());
			this.backlogBegan = now;
		}
		this.backlog = waits;
		this.overload.expire(now);
		if (task.call == null || (!waits && !this.overload.isActive())) {
			return true;
		}
		long timeout = task.call.deadline() - now;
		double spare = timeout - task.method.time.fastest();
		double work = waits ? queuedWork() : 0;
		if (waits && isLasting(task, timeout, now) && shortestWait(work, this.waiting) > spare) {
			this.overload.begin(timeout, now);
			return false;
		}
		return this.overload.tryAdmit(timeout, spare, work / Math.max(1, this.running), this.running + this.waiting + 1,
				now);
	}

	/**
	 * Return a waiting task that will miss its deadline, or null. Checks only both ends
	 * of the queue, so that the time does not grow with its length.
	 */
	@Nullable PoolTask findLate(long now) {
		if (!this.backlog || this.first == null || this.last == null) {
			return null;
		}
		if (isLate(this.first, 0, now)) {
			return this.first;
		}
		PoolTask tail = this.last;
		return (tail.call != null && isLasting(tail, tail.call.deadline() - tail.arrival, now)
				&& isLate(tail, shortestWait(queuedWork() - tail.method.time.mean(), this.waiting - 1), now)) ? tail
						: null;
	}

	// The first calls of a burst may be much slower than the rest, as with a cold cache
	private boolean isLasting(PoolTask task, long timeout, long now) {
		// If a slow dependency recovers in time, all queued calls still succeed
		return now - this.backlogBegan >= (task.method.time.hasSlowedDown() ? timeout : timeout / 2);
	}

	private boolean isLate(PoolTask task, double wait, long now) {
		if (task.call == null || wait + task.method.time.fastest() <= task.call.deadline() - now) {
			return false;
		}
		this.overload.begin(task.call.deadline() - task.arrival, now);
		return true;
	}

	// All running calls may be about to finish, so that the first round starts at once
	private double shortestWait(double workAhead, int callsAhead) {
		int parallel = Math.max(this.threads, this.running);
		return (callsAhead < parallel) ? 0 : workAhead / callsAhead * (callsAhead / parallel);
	}

	private double queuedWork() {
		double nanos = 0;
		for (Method method : this.methods) {
			if (method.waiting > 0) {
				nanos += (double) method.waiting * method.time.mean();
			}
		}
		return nanos;
	}

	void add(PoolTask task) {
		task.previous = this.last;
		if (this.last != null) {
			this.last.next = task;
		}
		else {
			this.first = task;
		}
		this.last = task;
		task.queued = true;
		task.method.waiting++;
		this.waiting++;
	}

	void remove(PoolTask task) {
		if (task.previous != null) {
			task.previous.next = task.next;
		}
		else {
			this.first = task.next;
		}
		if (task.next != null) {
			task.next.previous = task.previous;
		}
		else {
			this.last = task.previous;
		}
		task.previous = null;
		task.next = null;
		task.queued = false;
		task.method.waiting--;
		this.waiting--;
	}

	/** A method of the contract. */
	static final class Method {

		final ContractQueue contract;

		private final ServiceTime time;

		private int waiting;

		private Method(ContractQueue contract, ServiceTime time) {
			this.contract = contract;
			this.time = time;
		}

	}

}
