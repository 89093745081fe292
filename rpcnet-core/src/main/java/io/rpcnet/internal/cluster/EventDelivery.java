package io.rpcnet.internal.cluster;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.log.WarningThrottle;

/**
 * Passes events to the listeners of the application, and logs their failures and delays.
 */
public final class EventDelivery {

	/** Listeners that together take longer for one event cause a warning. */
	static final Duration SLOW = Duration.ofSeconds(3);

	private static final Logger logger = LoggerFactory.getLogger(ClusterMembership.class);

	private final WarningThrottle warnings = new WarningThrottle(logger);

	public <E> void deliver(E event, List<Consumer<E>> listeners) {
		long start = System.nanoTime();
		for (Consumer<E> listener : listeners) {
			try {
				listener.accept(event);
			}
			catch (RuntimeException ex) {
				logger.warn("A listener failed to handle {}", Printable.text(event), UserCodeErrors.logged(ex));
			}
		}
		if (System.nanoTime() - start > SLOW.toNanos()) {
			this.warnings.warn("A listener for {} has delayed this node's view of the cluster: {}",
					event.getClass().getSimpleName(), "move blocking work to another thread, for example with @Async");
		}
	}

}
