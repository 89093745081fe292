package io.rpcnet.internal.call;

import java.net.SocketAddress;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.rpcnet.CallLabels;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Reports one-way calls that never reach a handler, are interrupted or fail, because
 * their callers cannot be told. Counts each dropped call, and warns about each status at
 * a limited rate. A summary with the total follows the warnings that were suppressed.
 * Thread-safe.
 */
public final class DroppedOneWayCalls {

	/** Why a drain has ended a call before its handler started. */
	public static final String CUT_OFF = "The call was still waiting when 'rpcnet.lifecycle.drain-timeout' elapsed.";

	private static final Logger logger = LoggerFactory.getLogger(DroppedOneWayCalls.class);

	private final Side side;

	private final CallMonitor monitor;

	private final Map<String, Outcome> outcomes = new ConcurrentHashMap<>();

	/**
	 * Create the reporter of one side.
	 * @param side the side that drops the calls
	 * @param monitor counts the calls whose route is not known
	 */
	public DroppedOneWayCalls(Side side, CallMonitor monitor) {
		this.side = side;
		this.monitor = monitor;
	}

	/**
	 * Return the reason for a one-way call that is cancelled, which only a drain does.
	 * @return the reason
	 */
	public static RpcException cutOff() {
		return new RpcException(RpcStatus.CANCELLED, CUT_OFF);
	}

	/**
	 * Report a call whose route was read.
	 * @param method the monitor of the called method
	 * @param route the route, which may come from the network
	 * @param requestId the id of the call
	 * @param reason why it was dropped
	 */
	public void report(MethodMonitor method, String route, String requestId, RpcException reason) {
		report(method, "to '%s', request id %s".formatted(route, requestId), reason);
	}

	/**
	 * Report a call that a connection has dropped without reading its route.
	 * @param peer the other side of the connection
	 * @param reason why it was dropped
	 */
	public void report(SocketAddress peer, RpcException reason) {
		report(this.monitor.monitor(this.side, CallMonitor.UNKNOWN, CallMonitor.UNKNOWN, Interaction.FIRE_AND_FORGET),
				((this.side == Side.SERVER) ? "from " : "to ") + CallLabels.peer(peer), reason);
	}

	/**
	 * Report a call whose handler was stopped before it had finished.
	 * @param route the route
	 * @param requestId the id of the call
	 * @param reason why it was stopped, and how to prevent that
	 */
	public void reportInterrupted(String route, String requestId, String reason) {
		outcome("been interrupted").report("Interrupted the handler of a one-way call {}: {}",
				"to '%s', request id %s".formatted(route, requestId), reason);
	}

	/**
	 * Report a one-way call whose handler has failed. It is not counted as dropped.
	 * @param failure what a caller that waits for a response would receive
	 */
	public void reportFailed(String route, String requestId, RpcException failure) {
		outcome("failed with " + failure.status()).report("The handler of a one-way call {} failed with {}",
				"to '%s', request id %s,".formatted(route, requestId), failure.status() + ": " + failure.getMessage());
	}

	/**
	 * Log the pending summaries now, because the process may exit before they are due.
	 */
	public void summarize() {
		this.outcomes.values().forEach(Outcome::summarize);
	}

	private Outcome outcome(String name) {
		return this.outcomes.computeIfAbsent(name, Outcome::new);
	}

	private void report(MethodMonitor method, String call, RpcException reason) {
		try {
			method.dropped(reason.status());
			outcome("been dropped with " + reason.status()).report("Dropped a one-way call {}: {}", call,
					reason.status() + ": " + reason.getMessage());
		}
		catch (Throwable ex) {
			// A meter filter of the application must not close the connection
			UserCodeErrors.log("One-way call " + call, ex);
		}
	}

	/** The calls that were lost in one way. */
	private final class Outcome {

		private final String name;

		private final WarningThrottle warnings = new WarningThrottle(logger);

		private final AtomicLong total = new AtomicLong();

		private final AtomicBoolean pending = new AtomicBoolean();

		private Outcome(String name) {
			this.name = name;
		}

		private void report(String message, String call, String reason) {
			this.total.incrementAndGet();
			if (!this.warnings.warn(message, call, reason) && this.pending.compareAndSet(false, true)) {
				RpcScheduler.TIMERS.get().schedule(this::summarize, WarningThrottle.INTERVAL, TimeUnit.NANOSECONDS);
			}
		}

		private void summarize() {
			if (this.pending.compareAndSet(true, false)) {
				logger.warn("{} one-way calls have {} on the {} side since startup", this.total.get(), this.name,
						DroppedOneWayCalls.this.side.name().toLowerCase(Locale.ROOT));
			}
		}

	}

}
