package io.rpcnet.internal.server.pool;

import java.util.concurrent.TimeUnit;

import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Warns if calls are queued while all handler threads keep waiting for responses. Those
 * responses may depend on the queued calls. Not thread-safe.
 */
final class StalledPoolWarning {

	private static final long MAX_WAIT_MILLIS = 500;

	private final WarningThrottle warnings = new WarningThrottle(HandlerPool.logger);

	private final HandlerQueue queue;

	private final Object lock;

	private boolean watching;

	/**
	 * Create the warning of a pool.
	 * @param lock guards the queue and this object
	 */
	StalledPoolWarning(HandlerQueue queue, Object lock) {
		this.queue = queue;
		this.lock = lock;

	}

	/** Watch the queue for a while, if it is stalled now. Call with the lock. */
	void check() {
		if (!this.watching && this.queue.isStalled()) {
			this.watching = true;
			long ended = this.queue.endedWaits();
			RpcScheduler.TIMERS.get().schedule(() -> checkAgain(ended), MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS);
		}
	}

	private void checkAgain(long ended) {
		int threads;
		synchronized (this.lock) {
			this.watching = false;
			if (!this.queue.isStalled() || this.queue.endedWaits() != ended) {
				check();
				return;
			}
			threads = this.queue.running();
		}
		this.warnings.warn("All {} handler threads are waiting for RpcNet responses, while calls are queued. {}",
				threads,
				"If other services call this node back, those calls deadlock until they time out. "
						+ "Raise or remove 'rpcnet.server.handlers.max-threads', use virtual threads, "
						+ "or return a Mono from the handlers that make calls");
	}

}
