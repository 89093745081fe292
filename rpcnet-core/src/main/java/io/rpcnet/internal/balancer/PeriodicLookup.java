package io.rpcnet.internal.balancer;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Schedulers;

/**
 * Looks up nodes at intervals and on demand, one lookup at a time. Thread-safe.
 */
public abstract class PeriodicLookup implements AutoCloseable {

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
		this.looking.update(Schedulers.boundedElastic()
			.schedulePeriodically(this::refreshSoon, 0, interval.toMillis(), TimeUnit.MILLISECONDS));
	}

	/**
	 * Look for nodes soon, because they may have changed. Returns at once.
	 */
	public final void refreshSoon() {
		if (!this.looking.isDisposed() && this.requested.compareAndSet(false, true)) {
			Schedulers.boundedElastic()
				.schedule(this::look, Math.max(0, this.nextLook - System.nanoTime()), TimeUnit.NANOSECONDS);
		}
	}

	private synchronized void look() {
		this.nextLook = System.nanoTime() + this.pause.toNanos();
		this.requested.set(false);
		if (!this.looking.isDisposed()) {
			refresh();
		}
	}

	/**
	 * Look for nodes, and replace the known ones. May block.
	 */
	protected abstract void refresh();

	@Override
	public final void close() {
		this.looking.dispose();
	}

}
