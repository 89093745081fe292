package io.rpcnet.internal.server.limit;

import java.util.concurrent.atomic.AtomicBoolean;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the {@link HiddenQueue hidden queues} of a node share. Thread-safe.
 */
public final class HiddenQueues {

	/** The property that enables the adaptive limit. */
	public static final String PROPERTY = "rpcnet.server.handlers.adaptive-limit";

	private static final Logger logger = LoggerFactory.getLogger(HiddenQueues.class);

	private final boolean limiting;

	private final AtomicBoolean warned = new AtomicBoolean();

	/**
	 * Create the state of a node.
	 * @param limiting whether a queue leads to a limit, instead of a warning
	 */
	public HiddenQueues(boolean limiting) {
		this.limiting = limiting;
	}

	boolean isLimiting() {
		return this.limiting;
	}

	void warnOnce(String route) {
		if (this.warned.compareAndSet(false, true)) {
			logger.warn("Calls to '{}' pile up inside the application, for example in a connection pool, "
					+ "and miss their deadlines. To reject the excess so that the other calls succeed, set '{}' to true, "
					+ "or set 'rpcnet.server.max-concurrent-requests'. This warning is logged only once", route,
					PROPERTY);
		}
	}

}
