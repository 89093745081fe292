package io.rpcnet.internal.gossip;

import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Scheduler;

/**
 * Runs the periods of the gossip protocol only while there may be gossip, so that a
 * member at rest does not wake up ten times a second. Thread-safe.
 */
final class GossipTimer implements FixedDelayScheduler.Timer {

	/** More than the engine keeps a gossip among 4,096 members. */
	static final int PERIODS = 56;

	private final Scheduler engine;

	private int periodsLeft;

	private @Nullable Runnable postponed;

	GossipTimer(Scheduler engine) {
		this.engine = engine;
	}

	@Override
	public synchronized Disposable schedule(Runnable period, long delay, TimeUnit unit) {
		if (this.periodsLeft > 0) {
			this.periodsLeft--;
			return this.engine.schedule(period, delay, unit);
		}
		this.postponed = () -> this.engine.schedule(period, delay, unit);
		return Disposables.single();
	}

	/**
	 * Run the periods until a new gossip has ended.
	 */
	synchronized void wake() {
		this.periodsLeft = PERIODS;
		if (this.postponed != null) {
			Rounds.unlessClosed(this.postponed);
			this.postponed = null;
		}
	}

}
