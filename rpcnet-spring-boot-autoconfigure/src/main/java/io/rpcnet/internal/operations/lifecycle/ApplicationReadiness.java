package io.rpcnet.internal.operations.lifecycle;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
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
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.internal.lifecycle.AbstractLifecycle;
import io.rpcnet.internal.wire.NodeReadiness;
import io.rpcnet.lifecycle.ReadinessMode;
import io.rpcnet.lifecycle.RpcDrain;

/**
 * Follows Spring Boot's readiness state and the application's indicators in the readiness
 * group, and passes the result on to the server. It ignores the states that a drain or a
 * child context publishes, which are not the application's. Thread-safe.
 */
public final class ApplicationReadiness extends AbstractLifecycle
		implements ApplicationListener<AvailabilityChangeEvent<?>>, SmartLifecycle {

	/** How long the application may be not ready before a warning is logged. */
	private static final Duration WARN_AFTER = Duration.ofMinutes(1);

	/** How long the startup waits for the first result of the indicators. */
	private static final Duration FIRST_CHECK = Duration.ofSeconds(2);

	private static final String WITHDRAWN = "the application has published REFUSING_TRAFFIC";

	private static final String UNCHECKED = "the readiness health group is being checked for the first time";

	private static final Logger logger = LoggerFactory.getLogger(ApplicationReadiness.class);

	private final ReadinessMode mode;

	private final Application application;

	private final @Nullable BiConsumer<NodeReadiness, @Nullable String> server;

	private final Supplier<Scheduler> timer;

	private volatile NodeReadiness state = NodeReadiness.READY;

	private volatile @Nullable String reason;

	/** Why the readiness state is not ACCEPTING_TRAFFIC, or null if it is. */
	private volatile @Nullable String unaccepted;

	/** Why the indicators fail the readiness probe, or null if they do not. */
	private @Nullable String unhealthy;

	private boolean wasReady;

	private boolean closing;

	private boolean logged;

	private @Nullable Disposable checks;

	private Disposable warning = Disposables.disposed();

	/**
	 * Create the state of an application that is starting.
	 * @param server receives each state with the reason why it is not ready, or null if
	 * this node serves no calls
	 */
	public ApplicationReadiness(ReadinessMode mode, Application application,
			@Nullable BiConsumer<NodeReadiness, @Nullable String> server, Supplier<Scheduler> timer) {
		this.mode = mode;
		this.application = application;
		this.server = server;
		this.timer = timer;
		this.unaccepted = application.startup();
		this.unhealthy = (server != null && mode != ReadinessMode.OFF) ? UNCHECKED : null;
		announce();
	}

	/** Return whether callers treat the application as ready. */
	public boolean isReady() {
		return this.state == NodeReadiness.READY;
	}

	/** Return whether the node gets no calls at all, because it is not ready. */
	public boolean isRefusing() {
		return this.state == NodeReadiness.REFUSING;
	}

	/** Return why the application is not ready, as a clause, or null if it is ready. */
	public @Nullable String reason() {
		return this.reason;
	}

	/**
	 * Return whether the application's own readiness state accepts traffic. The
	 * indicators do not count, because they may depend on that state.
	 */
	public boolean isAccepting() {
		return this.unaccepted == null || this.mode == ReadinessMode.OFF;
	}

	@Override
	public synchronized void onApplicationEvent(AvailabilityChangeEvent<?> event) {
		if (event.getState() instanceof ReadinessState published && event.getSource() != RpcDrain.class
				&& !this.application.fromChild().test(event)) {
			if (published == ReadinessState.ACCEPTING_TRAFFIC) {
				this.unaccepted = null;
				this.closing = false;
			}
			else if (isContextClosing()) {
				this.closing = true;
			}
			else {
				this.unaccepted = WITHDRAWN;
			}
			followIndicators();
			announce();
		}
	}

	// A web context withdraws the readiness before anything else shows that it closes.
	// Its data is intact, and load balancers send calls until they notice the drain
	private static boolean isContextClosing() {
		return StackWalker.getInstance()
			.walk((frames) -> frames.anyMatch((frame) -> frame.getMethodName().equals("doClose")
					&& frame.getClassName().endsWith("ApplicationContext")));
	}

	// An executor could reorder the events
	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	private void followIndicators() {
		if (this.checks != null || !isRunning() || this.unaccepted != null || this.server == null
				|| this.mode == ReadinessMode.OFF) {
			return;
		}
		this.checks = this.application.indicators()
			.get()
			.subscribe(this::checked, (ex) -> logger.warn("The readiness health group is no longer checked", ex));
		// A test expects a healthy application to be ready once it has started
		if (UNCHECKED.equals(this.unhealthy) && !Schedulers.isInNonBlockingThread()) {
			try {
				wait(FIRST_CHECK.toMillis());
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}
	}

	private synchronized void checked(List<String> failures) {
		this.unhealthy = failures.isEmpty() ? null : String.join(", and ", failures);
		announce();
		notifyAll();
	}

	private void announce() {
		String obstacle = (this.unaccepted != null) ? this.unaccepted : this.unhealthy;
		NodeReadiness next = stateWith(obstacle);
		String why = (next == NodeReadiness.READY) ? null
				: Objects.requireNonNullElse(obstacle, "the application is shutting down");
		this.wasReady |= next == NodeReadiness.READY;
		if (next != this.state || !Objects.equals(why, this.reason)) {
			this.reason = why;
			this.state = next;
			if (this.server != null) {
				this.server.accept(next, why);
			}
			log();
		}
	}

	private NodeReadiness stateWith(@Nullable String obstacle) {
		if (this.mode == ReadinessMode.OFF) {
			return NodeReadiness.READY;
		}
		if (obstacle == null) {
			return this.closing ? NodeReadiness.NOT_READY : NodeReadiness.READY;
		}
		if (this.mode == ReadinessMode.STRICT) {
			return NodeReadiness.REFUSING;
		}
		return (this.wasReady || this.closing || obstacle.equals(WITHDRAWN)) ? NodeReadiness.NOT_READY
				: NodeReadiness.STARTING;
	}

	private void log() {
		this.warning.dispose();
		if (this.server == null || !isRunning() || this.closing) {
			return;
		}
		if (isReady()) {
			if (this.logged) {
				logger.info("The application is ready, so this node gets calls");
			}
			this.logged = false;
			return;
		}
		String text = explanation();
		// Without a runner, the startup ends in a moment
		if (!Application.WITHOUT_RUNNERS.equals(this.reason)) {
			logger.info("Not ready: {}", text);
			this.logged = true;
		}
		this.warning = this.timer.get()
			.schedule(() -> logger.warn("Not ready for a minute: {}", text), WARN_AFTER.toMillis(),
					TimeUnit.MILLISECONDS);
	}

	private String explanation() {
		return "%s, so this node gets %s. To get calls regardless, set 'rpcnet.lifecycle.readiness-mode' to %s"
			.formatted(this.reason, isRefusing() ? "no calls" : "only calls that no ready node can serve",
					isRefusing() ? "'last-resort' or 'off'" : "'off'");
	}

	@Override
	public synchronized void start() {
		super.start();
		if (this.unaccepted != null) {
			log();
		}
		followIndicators();
	}

	@Override
	public synchronized void stop() {
		super.stop();
		this.warning.dispose();
		if (this.checks != null) {
			this.checks.dispose();
			this.checks = null;
		}
	}

	/**
	 * What the readiness of an application depends on.
	 *
	 * @param runners the names of its runners, or null if no {@code SpringApplication}
	 * starts it, so that no event announces the end of its startup
	 * @param fromChild tests whether a child context has published an event
	 * @param indicators returns the results of {@link ReadinessGroup#watch}
	 */
	public record Application(@Nullable List<String> runners, Predicate<AvailabilityChangeEvent<?>> fromChild,
			Supplier<Flux<List<String>>> indicators) {

		private static final String LISTENER = " or a listener of ApplicationReadyEvent has not returned";

		private static final String WITHOUT_RUNNERS = "the application is starting," + LISTENER;

		private static final int MAX_NAMED = 5;

		/** Return why the application is not ready at first, or null if it is ready. */
		private @Nullable String startup() {
			if (this.runners == null) {
				return null;
			}
			if (this.runners.isEmpty()) {
				return WITHOUT_RUNNERS;
			}
			int named = Math.min(this.runners.size(), MAX_NAMED);
			return "the runner '" + String.join("' or '", this.runners.subList(0, named)) + "'"
					+ ((named < this.runners.size()) ? ", another runner" : "") + LISTENER;
		}

	}

}
