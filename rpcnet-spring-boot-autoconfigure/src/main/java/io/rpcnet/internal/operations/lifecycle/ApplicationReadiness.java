package io.rpcnet.internal.operations.lifecycle;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Scheduler;

import io.rpcnet.internal.connection.control.ReadinessNotices;
import io.rpcnet.internal.lifecycle.AbstractLifecycle;
import io.rpcnet.internal.wire.NodeReadiness;
import io.rpcnet.lifecycle.ReadinessMode;
import io.rpcnet.lifecycle.RpcDrain;

/**
 * Follows Spring Boot's readiness state, and passes it on to the callers of this node. It
 * ignores the states that a drain or a child context publishes, which are not the
 * application's. Thread-safe.
 */
public final class ApplicationReadiness extends AbstractLifecycle
		implements ApplicationListener<AvailabilityChangeEvent<?>>, SmartLifecycle {

	/** How long the application may be not ready before a warning is logged. */
	private static final Duration WARN_AFTER = Duration.ofMinutes(1);

	private static final Logger logger = LoggerFactory.getLogger(ApplicationReadiness.class);

	private final ReadinessMode mode;

	private final @Nullable ReadinessNotices notices;

	private final Supplier<Scheduler> timer;

	private final Predicate<AvailabilityChangeEvent<?>> fromChild;

	private final boolean startsWithChild;

	private volatile boolean ready;

	/** Whether the application has not published any readiness state yet. */
	private boolean starting = true;

	private Disposable warning = Disposables.disposed();

	/**
	 * Create the state of an application that is starting.
	 * @param notices informs the callers, or null if this node serves no calls
	 * @param fromChild tests whether a child context has published an event
	 * @param startsWithChild whether the first child that is ready ends the startup
	 */
	public ApplicationReadiness(ReadinessMode mode, @Nullable ReadinessNotices notices, Supplier<Scheduler> timer,
			Predicate<AvailabilityChangeEvent<?>> fromChild, boolean startsWithChild) {
		this.mode = mode;
		this.notices = notices;
		this.timer = timer;
		this.fromChild = fromChild;
		this.startsWithChild = startsWithChild;
		this.ready = mode == ReadinessMode.OFF;
		announce();
	}

	/** Return whether callers treat the application as ready. */
	public boolean isReady() {
		return this.ready;
	}

	/** Return whether the node gets no calls at all, because it is not ready. */
	public boolean isRefusing() {
		return !this.ready && this.mode == ReadinessMode.STRICT;
	}

	@Override
	public synchronized void onApplicationEvent(AvailabilityChangeEvent<?> event) {
		if (event.getState() instanceof ReadinessState state && event.getSource() != RpcDrain.class
				&& isAboutThisNode(event)) {
			boolean accepting = state == ReadinessState.ACCEPTING_TRAFFIC || this.mode == ReadinessMode.OFF;
			if (accepting != this.ready || this.starting) {
				this.starting = false;
				this.ready = accepting;
				announce();
			}
		}
	}

	private boolean isAboutThisNode(AvailabilityChangeEvent<?> event) {
		return !this.fromChild.test(event)
				|| (this.startsWithChild && this.starting && event.getState() == ReadinessState.ACCEPTING_TRAFFIC);
	}

	// An executor could reorder the events
	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	private void announce() {
		if (this.notices == null) {
			return;
		}
		NodeReadiness lastResort = this.starting ? NodeReadiness.STARTING : NodeReadiness.NOT_READY;
		NodeReadiness notReady = isRefusing() ? NodeReadiness.REFUSING : lastResort;
		this.notices.setApplication(this.ready ? NodeReadiness.READY : notReady);
		this.warning.dispose();
		if (isRunning() && !this.ready) {
			this.warning = this.timer.get().schedule(this::warn, WARN_AFTER.toMillis(), TimeUnit.MILLISECONDS);
		}
	}

	private void warn() {
		logger.warn(
				"The application has not been ready for a minute, so this node gets {}. An ApplicationRunner or "
						+ "CommandLineRunner is still running, or the application has published REFUSING_TRAFFIC. "
						+ "To get calls regardless, set 'rpcnet.lifecycle.readiness-mode' to 'off'",
				isRefusing() ? "no calls" : "only calls that no ready node can serve");
	}

	@Override
	public synchronized void start() {
		super.start();
		announce();
	}

	@Override
	public synchronized void stop() {
		super.stop();
		this.warning.dispose();
	}

}
