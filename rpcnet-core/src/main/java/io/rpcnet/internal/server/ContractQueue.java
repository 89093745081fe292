package io.rpcnet.internal.server;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * The calls of one contract that wait for a handler thread, first in, first out. Finds
 * the calls that would miss their deadline. Not thread-safe.
 * <p>
 * A burst may use all the time until its deadlines. Once a call has not fit, the contract
 * is overloaded, and calls with a similar timeout may wait only for a part of it.
 * Otherwise, the queue would stay so long that most responses arrive just too late.
 */
final class ContractQueue {

	private static final long SHORTEST_CALM = TimeUnit.MILLISECONDS.toNanos(100);

	private static final long LONGEST_CALM = TimeUnit.SECONDS.toNanos(1);

	/** Under overload, a call may wait for this fraction of its spare time. */
	private static final int WAIT_DIVISOR = 4;

	private final int threads;

	private final List<Method> methods = new ArrayList<>();

	private final ProcessorLoad load;

	private @Nullable PoolTask first;

	private @Nullable PoolTask last;

	private int waiting;

	private int running;

	/** Whether calls have waited since a call last found a free thread. */
	private boolean backlog;

	private long backlogBegan;

	private long overloadedAt;

	/** The longest timeout to which the overload applies, or 0 without overload. */
	private long overloadedTimeout;

	/**
	 * Create an empty queue.
	 * @param threads the size of the pool, without its reserve
	 */
	ContractQueue(int threads, int processors) {
		this.threads = threads;
		this.load = new ProcessorLoad(processors, threads);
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
		task.measuresCpu = this.overloadedTimeout != 0;
	}

	void released() {
		this.running--;
	}

	void finished(PoolTask task, long nanos, long now) {
		task.method.time.record(nanos);
		if (task.measuresCpu) {
			this.load.record(task.cpuNanos, now);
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
		endOverload(now);
		if (task.call == null || (!waits && this.overloadedTimeout == 0)) {
			return true;
		}
		long timeout = task.call.deadline() - now;
		double spare = timeout - task.method.time.fastest();
		double work = waits ? queuedWork() : 0;
		if (waits && isLasting(timeout, now) && shortestWait(work, this.waiting) > spare) {
			recordOverload(timeout, now);
			return false;
		}
		double allowed = spare / WAIT_DIVISOR;
		if (timeout <= this.overloadedTimeout && ((waits && work / Math.max(1, this.running) > allowed)
				|| this.load.exceeds(this.running + this.waiting + 1, allowed))) {
			prolongOverload(timeout, now);
			return false;
		}
		return true;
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
		return (tail.call != null && isLasting(tail.call.deadline() - tail.arrival, now)
				&& isLate(tail, shortestWait(queuedWork() - tail.method.time.mean(), this.waiting - 1), now)) ? tail
						: null;
	}

	// The first calls of a burst may be much slower than the rest, as with a cold cache
	private boolean isLasting(long timeout, long now) {
		return now - this.backlogBegan >= timeout / 2;
	}

	private boolean isLate(PoolTask task, double wait, long now) {
		if (task.call == null || wait + task.method.time.fastest() <= task.call.deadline() - now) {
			return false;
		}
		recordOverload(task.call.deadline() - task.arrival, now);
		return true;
	}

	// All running calls may be about to finish, so that the first round starts at once
	private double shortestWait(double workAhead, int callsAhead) {
		return (callsAhead < this.threads) ? 0 : workAhead / callsAhead * (callsAhead / this.threads);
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

	// Callers with the same timeout arrive with slightly different times left
	private void recordOverload(long timeout, long now) {
		endOverload(now);
		if (this.overloadedTimeout == 0) {
			this.load.reset(now);
		}
		this.overloadedTimeout = Math.max(this.overloadedTimeout, timeout + timeout / 2);
		prolongOverload(timeout, now);
	}

	// Calls with a much shorter timeout prove nothing about those with the longest
	private void prolongOverload(long timeout, long now) {
		if (timeout >= this.overloadedTimeout / 3) {
			this.overloadedAt = now;
		}
	}

	// Once the shortened queue has had time to empty, the next burst may fit again
	private void endOverload(long now) {
		long longestWait = this.overloadedTimeout / WAIT_DIVISOR / 2;
		if (now - this.overloadedAt > Math.max(SHORTEST_CALM, Math.min(longestWait, LONGEST_CALM))) {
			this.overloadedTimeout = 0;
		}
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
