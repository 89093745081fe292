package io.rpcnet.internal.server.pool;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;

import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;

/**
 * Decides which waiting call gets the next handler thread: the oldest call of the
 * contract that holds the fewest threads. Not thread-safe.
 * <p>
 * When all regular threads are busy, a contract gets a reserve thread if it holds fewer
 * threads than are left in the reserve. So the contract that has filled the pool gets
 * none, each other contract at most half of the rest, and a contract without a thread
 * gets even the last one.
 * <p>
 * Up to a bound, a thread that waits for the response of another call does not count.
 * Otherwise, services that call each other back would deadlock.
 */
final class HandlerQueue {

	private static final int SHORT = 64;

	private final int threads;

	private final int reserve;

	private final int compensated;

	private final long capacity;

	private final int processors;

	private final Map<String, ContractQueue> contracts = new HashMap<>();

	/** The contracts that have waiting calls. */
	private final List<ContractQueue> waiting = new ArrayList<>();

	private int queued;

	private int running;

	/** The running handlers that wait for a response. */
	private int blocked;

	private long endedWaits;

	/**
	 * Create an empty queue.
	 * @param threads the number of regular threads
	 * @param reserve the number of reserve threads
	 * @param compensated the number of waiting threads that further threads replace
	 * @param capacity the number of calls that may wait
	 */
	HandlerQueue(int threads, int reserve, int compensated, long capacity, int processors) {
		this.threads = threads;
		this.reserve = reserve;
		this.compensated = compensated;
		this.capacity = capacity;
		this.processors = processors;
	}

	ContractQueue.Method addMethod(String contract) {
		return this.contracts.computeIfAbsent(contract, (name) -> new ContractQueue(this.threads, this.processors))
			.addMethod();
	}

	/**
	 * Add a task.
	 * @param now the time in nanoseconds of {@code System.nanoTime()}
	 * @return false if the task would miss its deadline
	 * @throws RejectedExecutionException if the queue is full
	 */
	boolean offer(PoolTask task, long now) {
		ContractQueue contract = task.method.contract;
		boolean idle = contract.first() == null;
		long beyond = (long) this.queued + busy() - this.threads;
		boolean waits = beyond >= 0 && !(idle && mayUseReserve(contract));
		if (waits && beyond >= this.capacity) {
			throw Exceptions.failWithRejected("The queue of blocking handlers is full");
		}
		if (!contract.admit(task, waits, now)) {
			return false;
		}
		if (idle) {
			this.waiting.add(contract);
		}
		task.arrival = now;
		contract.add(task);
		this.queued++;
		return true;
	}

	/**
	 * Return whether a few more tasks can wait, without any risk of filling the queue.
	 */
	boolean isShort() {
		return this.queued < SHORT && this.capacity - this.queued > SHORT;
	}

	private boolean mayUseReserve(ContractQueue contract) {
		return contract.running() < Math.min(this.reserve, (long) this.threads + this.reserve - busy());
	}

	private int busy() {
		return this.running - Math.min(this.blocked, this.compensated);
	}

	int running() {
		return this.running;
	}

	/** Record that a running handler begins or ends to wait for responses. */
	void setWaiting(boolean waiting) {
		this.blocked += waiting ? 1 : -1;
		this.endedWaits += waiting ? 0 : 1;
	}

	long endedWaits() {
		return this.endedWaits;
	}

	/** Return whether no queued call can start before a response arrives. */
	boolean isStalled() {
		return this.queued > 0 && this.blocked == this.running && busy() >= this.threads;
	}

	/** Return the task that may start next, or null if there is none. */
	@Nullable PoolTask peek() {
		PoolTask best = null;
		for (int i = 0; i < this.waiting.size(); i++) {
			PoolTask candidate = Objects.requireNonNull(this.waiting.get(i).first());
			if (best == null || precedes(candidate, best)) {
				best = candidate;
			}
		}
		return (best != null && (busy() < this.threads || mayUseReserve(best.method.contract))) ? best : null;
	}

	private static boolean precedes(PoolTask one, PoolTask other) {
		int more = one.method.contract.running() - other.method.contract.running();
		return (more != 0) ? more < 0 : one.arrival - other.arrival < 0;
	}

	/** Take the task that may start next, and count its thread. Null if there is none. */
	@Nullable PoolTask start() {
		PoolTask task = peek();
		if (task != null) {
			remove(task);
			task.method.contract.started(task);
			this.running++;
		}
		return task;
	}

	/**
	 * Record the end of a task, and remove the calls of its contract that will now miss
	 * their deadline. Its thread counts until it is {@link #release released}.
	 * @param nanos how long the task has run
	 * @param late receives these calls
	 */
	void finish(PoolTask task, long nanos, long now, List<PoolTask.Sheddable> late) {
		ContractQueue contract = task.method.contract;
		contract.finished(task, nanos, now);
		for (PoolTask found = contract.findLate(now); found != null; found = contract.findLate(now)) {
			remove(found);
			late.add(Objects.requireNonNull(found.call));
		}
	}

	void release(PoolTask finished) {
		finished.method.contract.released();
		this.running--;
	}

	/** Remove a task, if it is still waiting. */
	void remove(PoolTask task) {
		if (task.queued) {
			ContractQueue contract = task.method.contract;
			contract.remove(task);
			this.queued--;
			if (contract.first() == null) {
				this.waiting.remove(contract);
			}
		}
	}

}
