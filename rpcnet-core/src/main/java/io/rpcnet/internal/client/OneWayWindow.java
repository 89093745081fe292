package io.rpcnet.internal.client;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import org.slf4j.LoggerFactory;

import io.rpcnet.RpcException;
import io.rpcnet.internal.call.DroppedOneWayCalls;
import io.rpcnet.internal.client.result.PendingCalls;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.net.EventLoops;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * The unanswered calls of one one-way method. Their number and their bytes are bounded.
 * Further calls wait in order of arrival, which slows down a sender that is faster than
 * the handlers. Thread-safe.
 */
public final class OneWayWindow {

	/** A tenth of the requests that a connection may have by default. */
	static final int MAX_CALLS = 1000;

	/** A call also retains its arguments, which take at least as much again. */
	static final long MAX_BYTES = Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 32);

	private final DroppedOneWayCalls dropped;

	private final PendingCalls.Counter pending;

	private final WarningThrottle warnings = new WarningThrottle(LoggerFactory.getLogger(OneWayWindow.class));

	private final Set<OneWayCall> waiting = new LinkedHashSet<>();

	private final Runnable admission = this::admit;

	private int calls;

	private long bytes;

	/** Whether the admission is about to run. */
	private boolean admitting;

	/**
	 * Create an empty window.
	 * @param dropped reports the calls that fail after their method has returned
	 * @param pending counts the calls for a shutdown
	 */
	public OneWayWindow(DroppedOneWayCalls dropped, PendingCalls.Counter pending) {
		this.dropped = dropped;
		this.pending = pending;
	}

	DroppedOneWayCalls dropped() {
		return this.dropped;
	}

	PendingCalls.Counter pending() {
		return this.pending;
	}

	/** Add a call. Return false if it must wait for {@link OneWayCall#send()}. */
	synchronized boolean enter(OneWayCall call) {
		boolean entered = this.waiting.isEmpty() && tryTake(call);
		if (!entered) {
			this.waiting.add(call);
		}
		return entered;
	}

	// A call that is larger than the window is sent alone
	private boolean tryTake(OneWayCall call) {
		boolean fits = this.calls == 0 || (this.calls < MAX_CALLS && this.bytes + call.size() <= MAX_BYTES);
		if (fits) {
			this.calls++;
			this.bytes += call.size();
		}
		return fits;
	}

	/** Remove a call that has ended, once. Return whether it was still waiting. */
	boolean leave(OneWayCall call) {
		boolean waited;
		synchronized (this) {
			waited = this.waiting.remove(call);
			if (!waited) {
				this.calls--;
				this.bytes -= call.size();
			}
			if (this.waiting.isEmpty() || this.admitting) {
				return waited;
			}
			this.admitting = true;
		}
		// Callers continue in that step, and this thread may now serve another one
		if (!EventLoops.deferToEndOfRead(this.admission)) {
			RpcScheduler.CALLS.get().schedule(this.admission);
		}
		return waited;
	}

	private void admit() {
		List<OneWayCall> admitted = new ArrayList<>();
		synchronized (this) {
			this.admitting = false;
			for (Iterator<OneWayCall> others = this.waiting.iterator(); others.hasNext();) {
				OneWayCall next = others.next();
				if (!tryTake(next)) {
					break;
				}
				others.remove();
				admitted.add(next);
			}
		}
		admitted.forEach(OneWayCall::send);
	}

	/**
	 * Report that a call in the window finds no node, and fail the waiting calls that
	 * need the same one. Like other calls, they then fail early and with the cause.
	 * @return whether calls for other nodes wait
	 */
	boolean failWaiting(OneWayCall kept, RpcException noNode) {
		this.warnings.warn("One-way calls to '{}' are kept in memory until a node can take them: {}", kept.route(),
				String.valueOf(noNode.getMessage()));
		List<OneWayCall> failed;
		boolean others;
		synchronized (this) {
			failed = this.waiting.stream().filter((call) -> call.tags().equals(kept.tags())).toList();
			others = failed.size() < this.waiting.size();
		}
		failed.forEach((call) -> RpcScheduler.CALLS.get().schedule(() -> call.failUnsent(noNode)));
		return others;
	}

}
