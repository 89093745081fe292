package io.rpcnet.internal.server.limit;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.scheduler.Scheduler;
import reactor.util.context.Context;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.context.ReactorPropagation;

/**
 * The handlers of one one-way method that have started and not finished, if no thread
 * pool bounds their number. Their callers have the answer and send nothing again, so a
 * drain must be able to finish them. Further calls wait for their turn unanswered, which
 * slows down their senders. Thread-safe.
 * <p>
 * The limit rises by one for each handler that finishes in time, and falls by one for
 * each other. So it follows a queue inside the application, such as that for database
 * connections. Handlers that are slow by themselves are not held back. Those that start
 * beside few others are probes: twice their duration is still in time, and the limit
 * doubles each second while later handlers overtake them, as they would not in a queue,
 * or while no handler finishes.
 */
public final class OneWayBacklog {

	/** The limit after no handler has been running. */
	static final int FIRST_LIMIT = 16;

	/** The lowest limit. Handlers that start below it are probes. */
	private static final int MIN_LIMIT = 4;

	private static final long PERIOD = TimeUnit.SECONDS.toNanos(1);

	private final Supplier<Scheduler> timer;

	private final LongSupplier clock;

	/** The waiting calls in order of arrival, each with what starts it. */
	private final Map<Turn, Runnable> waiting = new LinkedHashMap<>();

	/** The running probes, oldest first. */
	private final List<Turn> probes = new ArrayList<>();

	private int limit = FIRST_LIMIT;

	private int running;

	/** The nanoseconds that the slowest of the recent probes has taken. */
	private long usual;

	private long lastEnd;

	private long lastDuration;

	/** Whether a later handler has finished before the probes. */
	private boolean overtaken;

	private @Nullable InFlightCalls node;

	private boolean watching;

	/**
	 * Create an empty backlog.
	 * @param clock the time in nanoseconds
	 */
	public OneWayBacklog(Supplier<Scheduler> timer, LongSupplier clock) {
		this.timer = timer;
		this.clock = clock;
		this.lastEnd = clock.getAsLong();
	}

	/**
	 * Return the turn of a new call, which has begun unless the call must wait.
	 * @param node tells whether and how long the node drains
	 */
	public synchronized Turn enter(InFlightCalls node) {
		this.node = node;
		Turn turn = new Turn();
		if (this.waiting.isEmpty() && hasRoom()) {
			turn.begin();
		}
		return turn;
	}

	// A call that gets its turn too late is rejected, so it need not wait
	private boolean hasRoom() {
		return this.running < this.limit || isTooLate();
	}

	/** Return whether a drain might not finish a handler that starts now. */
	private boolean isTooLate() {
		return node().isRejectingBacklog()
				|| (node().isRejecting(false) && this.lastDuration > node().drainTimeout() / 4);
	}

	private InFlightCalls node() {
		return Objects.requireNonNull(this.node);
	}

	// Automatic propagation would pass the context of this call on to others
	@SuppressWarnings("try")
	private void admit() {
		List<Runnable> admitted = new ArrayList<>();
		boolean watch;
		synchronized (this) {
			Iterator<Map.Entry<Turn, Runnable>> calls = this.waiting.entrySet().iterator();
			while (hasRoom() && calls.hasNext()) {
				Map.Entry<Turn, Runnable> next = calls.next();
				next.getKey().begin();
				admitted.add(next.getValue());
				calls.remove();
			}
			watch = calls.hasNext() && !this.watching;
			this.watching |= watch;
		}
		try (RpcContext.Scope hidden = ReactorPropagation.restore(Context.empty())) {
			admitted.forEach(Runnable::run);
			if (watch) {
				this.timer.get().schedule(this::checkProgress, PERIOD, TimeUnit.NANOSECONDS);
			}
		}
	}

	private void checkProgress() {
		synchronized (this) {
			this.watching = false;
			long now = this.clock.getAsLong();
			// No limit lets a drain finish such handlers
			boolean tooLong = this.usual > node().drainTimeout();
			if (tooLong || (this.overtaken && probing(now) >= PERIOD)
					|| now - this.lastEnd >= Math.max(PERIOD, this.usual)) {
				this.limit = Math.max(this.limit, 2 * this.running);
			}
		}
		admit();
	}

	/** Return for how many nanoseconds the oldest probe has been running. */
	private long probing(long now) {
		return this.probes.isEmpty() ? 0 : now - this.probes.get(0).since;
	}

	private void adapt(long since, boolean probe) {
		this.lastEnd = this.clock.getAsLong();
		long duration = this.lastEnd - since;
		this.lastDuration = duration;
		this.overtaken = !this.probes.isEmpty() && (this.overtaken || (!probe && duration <= probing(this.lastEnd)));
		if (probe) {
			this.usual = Math.max(duration, this.usual - this.usual / MIN_LIMIT);
		}
		// The queue may grow to twice this time, and has half of a drain to finish
		long allowed = Math.max(node().drainTimeout() / 8, 2 * Math.max(this.usual, probing(this.lastEnd)));
		int growth = node().isRejecting(false) ? 0 : 1;
		int next = this.limit + ((duration <= allowed) ? growth : -1);
		// A limit that is not used says nothing about the next burst
		int highest = FIRST_LIMIT + 2 * this.running;
		this.limit = (this.running == 0) ? highest : Math.max(MIN_LIMIT, Math.min(next, highest));
	}

	/** The place of one call. Guarded by the lock of the backlog. */
	public final class Turn {

		private volatile boolean begun;

		private volatile boolean tooLate;

		private boolean ended;

		private long since;

		private void begin() {
			if (OneWayBacklog.this.running++ < MIN_LIMIT) {
				OneWayBacklog.this.probes.add(this);
			}
			this.since = OneWayBacklog.this.clock.getAsLong();
			this.tooLate = OneWayBacklog.this.isTooLate();
			this.begun = true;
		}

		boolean isTooLate() {
			return this.tooLate;
		}

		public boolean hasBegun() {
			return this.begun;
		}

		/**
		 * Wait for a turn that has not begun.
		 * @param start hands the call to its thread, and returns at once
		 */
		public void await(Runnable start) {
			synchronized (OneWayBacklog.this) {
				if (!this.ended) {
					OneWayBacklog.this.waiting.put(this, start);
				}
			}
			admit();
		}

		/**
		 * Make room for the next call. Only the first end counts.
		 * @param handled whether the handler has run
		 */
		public void end(boolean handled) {
			OneWayBacklog backlog = OneWayBacklog.this;
			synchronized (backlog) {
				if (this.ended) {
					return;
				}
				this.ended = true;
				if (!this.begun) {
					backlog.waiting.remove(this);
					return;
				}
				backlog.running--;
				boolean probe = backlog.probes.remove(this);
				if (handled) {
					adapt(this.since, probe);
				}
				if (backlog.waiting.isEmpty()) {
					return;
				}
			}
			admit();
		}

	}

}
