package io.rpcnet.internal.balancer.discovery;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Looks up nodes at intervals and on demand, one lookup at a time. Thread-safe.
 */
public abstract class PeriodicLookup implements AutoCloseable {

	/** A service registry may block without a time limit. */
	private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

	private final CompletableFuture<Void> firstLookup = new CompletableFuture<>();

	private final long created = System.nanoTime();

	private final AtomicBoolean requested = new AtomicBoolean();

	private final Disposable.Swap looking = Disposables.swap();

	private volatile Duration pause = Duration.ZERO;

	private volatile long nextLook = System.nanoTime();

	/**
	 * Look for nodes now and then at intervals.
	 * @param pause how long {@link #refreshSoon()} waits after the last lookup has begun
	 */
	protected final void begin(Duration interval, Duration pause) {
		this.pause = pause;
		this.looking.update(RpcScheduler.TIMERS.get()
			.schedulePeriodically(this::refreshSoon, 0, interval.toMillis(), TimeUnit.MILLISECONDS));
	}

	/**
	 * Look for nodes soon, because they may have changed. Returns at once.
	 */
	public final void refreshSoon() {
		if (!this.looking.isDisposed() && this.requested.compareAndSet(false, true)) {
			RpcScheduler.TIMERS.get()
				.schedule(() -> RpcScheduler.BACKGROUND.get().schedule(this::look),
						Math.max(0, this.nextLook - System.nanoTime()), TimeUnit.NANOSECONDS);
		}
	}

	private synchronized void look() {
		this.nextLook = System.nanoTime() + this.pause.toNanos();
		this.requested.set(false);
		try {
			if (!this.looking.isDisposed()) {
				refresh();
			}
		}
		finally {
			this.firstLookup.complete(null);
		}
	}

	/**
	 * Return what a call can wait for while no lookup has ended yet.
	 * @return completes when the first lookup has succeeded, has failed or is overdue
	 */
	public final Mono<Void> firstLookup() {
		Duration left = LONGEST_WAIT.minusNanos(System.nanoTime() - this.created);
		return left.isNegative() ? Mono.empty()
				: Mono.fromFuture(this.firstLookup, true).take(left, RpcScheduler.TIMERS.get());
	}

	/**
	 * Look for nodes, and replace the known ones. May block.
	 */
	protected abstract void refresh();

	@Override
	public final void close() {
		this.looking.dispose();
		this.firstLookup.complete(null);
	}

}
