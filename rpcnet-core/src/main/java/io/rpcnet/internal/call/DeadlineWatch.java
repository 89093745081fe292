package io.rpcnet.internal.call;

import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import io.netty.util.internal.PlatformDependent;
import org.jspecify.annotations.Nullable;
import reactor.core.scheduler.Scheduler;
import reactor.util.context.Context;

import io.rpcnet.RpcContext;
import io.rpcnet.internal.context.ReactorPropagation;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Ends calls at their deadline, on Reactor's parallel threads.
 * <p>
 * Nearly all calls end long before their deadline, so a timer for each would be wasted.
 * Calls are queued instead, and checked every {@value #PERIOD_MILLIS} ms. A call that is
 * still open is checked again whenever its age has doubled, and at its deadline. So a
 * short call costs only the queue. A longer one is forgotten when it ends, as its request
 * may be large.
 */
final class DeadlineWatch {

	static final DeadlineWatch INSTANCE = new DeadlineWatch(RpcScheduler.TIMERS::get);

	static final int PERIOD_MILLIS = 20;

	private static final long PERIOD = TimeUnit.MILLISECONDS.toNanos(PERIOD_MILLIS);

	/** A round that is this late never comes, because its scheduler was shut down. */
	private static final long LOST = TimeUnit.SECONDS.toNanos(1);

	private static final long SLOW = 8 * PERIOD;

	private static final long NONE = Long.MIN_VALUE;

	private final Queue<CallMono<?, ?, ?>> begun = PlatformDependent.newMpscQueue();

	private final AtomicLong nextRound = new AtomicLong(NONE);

	private final Supplier<Scheduler> timer;

	DeadlineWatch(Supplier<Scheduler> timer) {
		this.timer = timer;
	}

	/**
	 * End a call at its deadline, which it must have. Thread-safe.
	 */
	void add(CallMono<?, ?, ?> call, long now) {
		long remaining = call.deadline() - now;
		if (remaining < 2 * PERIOD) {
			schedule(() -> look(new Watched(call), PERIOD), remaining);
			return;
		}
		this.begun.add(call);
		long round = this.nextRound.get();
		if ((round == NONE || now - round > LOST) && this.nextRound.compareAndSet(round, now + PERIOD)) {
			beginRounds();
		}
	}

	// Automatic propagation would pass the context of this call on to the
	// timers of all others
	@SuppressWarnings("try")
	private void beginRounds() {
		try (RpcContext.Scope hidden = ReactorPropagation.restore(Context.empty())) {
			schedule(this::round, PERIOD);
		}
	}

	private void schedule(Runnable task, long nanos) {
		this.timer.get().schedule(task, nanos, TimeUnit.NANOSECONDS);
	}

	private synchronized void round() {
		int looked = 0;
		for (CallMono<?, ?, ?> call = this.begun.poll(); call != null; call = this.begun.poll()) {
			// Nearly all have ended by now
			if (!call.isOver()) {
				remind(call);
				look(new Watched(call), PERIOD);
			}
			looked++;
		}
		this.nextRound.set((looked > 0) ? System.nanoTime() + PERIOD : NONE);
		// A call added meanwhile may have relied on this round
		if (looked > 0 || (!this.begun.isEmpty() && this.nextRound.compareAndSet(NONE, System.nanoTime() + PERIOD))) {
			schedule(this::round, PERIOD);
		}
	}

	private static void remind(CallMono<?, ?, ?> call) {
		try {
			call.onLongRunning();
		}
		catch (Throwable ex) {
			call.logThrown(ex);
		}
	}

	private void look(Watched watched, long age) {
		CallMono<?, ?, ?> call = watched.call;
		if (call == null || call.isOver() || !call.isLimited()) {
			return;
		}
		long remaining = call.deadline() - System.nanoTime();
		if (remaining <= 0) {
			call.expire();
			return;
		}
		schedule(() -> look(watched, 2 * age), Math.min(remaining, age));
		call.watch(watched);
		if (age >= SLOW || remaining <= age) {
			call.onSlow();
		}
	}

	/**
	 * Refers to a call until it ends.
	 */
	static final class Watched {

		private volatile @Nullable CallMono<?, ?, ?> call;

		private Watched(CallMono<?, ?, ?> call) {
			this.call = call;
		}

		void forget() {
			this.call = null;
		}

	}

}
