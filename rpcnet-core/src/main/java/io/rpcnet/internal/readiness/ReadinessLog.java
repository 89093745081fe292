package io.rpcnet.internal.readiness;

import java.time.Duration;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.readiness.ClusterReadiness.Judgement;

/**
 * Logs the reason each time that this node becomes unready. Draining is not logged, and a
 * starting node first gets some time to find workers. Not thread-safe.
 */
final class ReadinessLog {

	/** How long a starting node may look for others before a warning is logged. */
	static final Duration STARTING = Duration.ofSeconds(10);

	private static final Logger logger = LoggerFactory.getLogger(ClusterReadiness.class);

	private final LongSupplier clock;

	private @Nullable Long unreadyFrom;

	private boolean wasReady;

	private boolean warned;

	/**
	 * Create the log of a node that has not been ready yet.
	 * @param clock the time in nanoseconds, from any origin
	 */
	ReadinessLog(LongSupplier clock) {
		this.clock = clock;
	}

	/**
	 * Start the time that a starting node gets.
	 */
	void start() {
		this.unreadyFrom = this.clock.getAsLong();
	}

	void judged(Judgement now) {
		if (now.ready()) {
			if (this.warned) {
				logger.info("Ready again");
			}
			this.wasReady = true;
			this.warned = false;
			this.unreadyFrom = null;
		}
		else if (now.state() == NodeState.UP && !this.warned) {
			warnWhenDue(now);
		}
	}

	private void warnWhenDue(Judgement now) {
		long time = this.clock.getAsLong();
		if (this.unreadyFrom == null) {
			this.unreadyFrom = time;
		}
		if (this.wasReady || time - this.unreadyFrom >= STARTING.toNanos()) {
			this.warned = true;
			logger.warn("Not ready: {}", now.explanation());
		}
	}

}
