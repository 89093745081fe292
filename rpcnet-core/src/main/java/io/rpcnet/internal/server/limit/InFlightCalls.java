package io.rpcnet.internal.server.limit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.rpcnet.RpcException;

/**
 * The in-flight calls of all connections, and whether new ones are accepted. Thread-safe.
 */
public final class InFlightCalls {

	private final AtomicInteger finished = new AtomicInteger();

	private final Set<ConnectionCalls> connections = ConcurrentHashMap.newKeySet();

	private final Map<String, Integer> cancelledHandlers = new ConcurrentHashMap<>();

	/** The interrupts that wait until the current thread has cut all calls. */
	private final ThreadLocal<List<Runnable>> deferredInterrupts = new ThreadLocal<>();

	private volatile boolean draining;

	private volatile boolean rejecting;

	private volatile boolean rejectingOneWay;

	private volatile boolean rejectingBacklog;

	private volatile long drainTimeout;

	private volatile @Nullable String refusal;

	/**
	 * Return how many requests with at most one response are in flight, including those
	 * to built-in services.
	 * @return the number
	 */
	public int requests() {
		return count(InFlightCall::isSingle);
	}

	/**
	 * Return how many streams and channels are in flight.
	 * @return the number
	 */
	public int streams() {
		return count((call) -> !call.isSingle());
	}

	/**
	 * Return the blocking handlers and futures that are still running although their call
	 * has ended. A handler is added here before its call stops being in flight.
	 * @return the number of handlers, by route
	 */
	public Map<String, Integer> cancelledHandlers() {
		return new TreeMap<>(this.cancelledHandlers);
	}

	public void addCancelledHandler(String route) {
		this.cancelledHandlers.merge(route, 1, Integer::sum);
	}

	public void removeCancelledHandler(String route) {
		this.cancelledHandlers.computeIfPresent(route, (key, count) -> (count > 1) ? count - 1 : null);
	}

	/**
	 * Start to count the calls that end, because the node drains.
	 */
	public void drain() {
		this.finished.set(0);
		this.draining = true;
	}

	/**
	 * Return how many calls have ended since draining began, without those that were cut.
	 * @return the number
	 */
	public int finished() {
		return this.finished.get();
	}

	/**
	 * Reject new calls. Built-in services still respond, and one-way calls still run,
	 * because their callers have moved on. In-flight calls continue.
	 */
	public void rejectNew() {
		this.rejecting = true;
	}

	/** Set how long a drain waits for requests. */
	public void setDrainTimeout(Duration timeout) {
		this.drainTimeout = TimeUnit.NANOSECONDS.convert(timeout);
	}

	/** Return that time in nanoseconds. */
	long drainTimeout() {
		return this.drainTimeout;
	}

	/** Start no more handlers in a {@link OneWayBacklog}: half of the drain is over. */
	public void rejectBacklog() {
		this.rejectingBacklog = true;
	}

	boolean isRejectingBacklog() {
		return this.rejectingBacklog;
	}

	/** Also reject the one-way calls that get an answer, because the drain is ending. */
	public void rejectOneWay() {
		this.rejectingOneWay = true;
	}

	/**
	 * Accept new calls again, and stop counting those that end.
	 */
	public void acceptNew() {
		this.rejecting = false;
		this.rejectingOneWay = false;
		this.rejectingBacklog = false;
		this.draining = false;
	}

	/**
	 * Return whether the node drains, even if it still accepts new calls.
	 * @return true between {@link #drain()} and {@link #acceptNew()}
	 */
	public boolean isDraining() {
		return this.draining;
	}

	/**
	 * Return whether a new call is rejected.
	 * @param returned whether it is a one-way call of a typed client, whose method has
	 * returned
	 */
	public boolean isRejecting(boolean returned) {
		return returned ? this.rejectingOneWay : this.rejecting;
	}

	/**
	 * Set why the application must get no calls, or null if it may get them. Only clients
	 * that do not follow readiness notices are rejected. The others send nothing but
	 * broadcasts and the node's own calls.
	 */
	public void setRefusal(@Nullable String reason) {
		this.refusal = reason;
	}

	public @Nullable String refusal() {
		return this.refusal;
	}

	/**
	 * Cut all in-flight requests with at most one response.
	 * @param failure the failure that their callers receive
	 * @return how many there were
	 */
	public int cutRequests(RpcException failure) {
		return cut(InFlightCall::isSingle, failure);
	}

	/**
	 * Cut all in-flight streams and channels.
	 * @param failure the failure that their callers receive
	 * @return how many there were
	 */
	public int cutStreams(RpcException failure) {
		return cut((call) -> !call.isSingle(), failure);
	}

	private int cut(Predicate<InFlightCall> which, RpcException failure) {
		List<Runnable> interrupts = new ArrayList<>();
		this.deferredInterrupts.set(interrupts);
		try {
			return count((call) -> which.test(call) && call.cut(failure));
		}
		finally {
			this.deferredInterrupts.remove();
			interrupts.forEach(Runnable::run);
		}
	}

	/**
	 * Interrupt the handler of a cancelled call. During a cut, do so after the last call.
	 * Otherwise, the freed thread would start a queued handler that is about to be cut.
	 */
	public void interrupt(Runnable interrupt) {
		List<Runnable> deferred = this.deferredInterrupts.get();
		if (deferred != null) {
			deferred.add(interrupt);
		}
		else {
			interrupt.run();
		}
	}

	private int count(Predicate<InFlightCall> which) {
		return (int) this.connections.stream().flatMap(ConnectionCalls::calls).filter(which).count();
	}

	ConnectionCalls connect() {
		ConnectionCalls connection = new ConnectionCalls(this);
		this.connections.add(connection);
		return connection;
	}

	void disconnect(ConnectionCalls connection) {
		this.connections.remove(connection);
	}

	/** Count a call that ends, if the node drains. Return whether it was counted. */
	boolean addFinished() {
		if (this.draining) {
			this.finished.incrementAndGet();
			return true;
		}
		return false;
	}

	/** Undo {@link #addFinished}. */
	void removeFinished() {
		this.finished.decrementAndGet();
	}

}
