package io.rpcnet.internal.operations.lifecycle;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

import io.rpcnet.RpcException;
import io.rpcnet.internal.lifecycle.AbstractLifecycle;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.thread.RpcThreads;
import io.rpcnet.internal.wire.InterruptedCallException;
import io.rpcnet.internal.wire.LimitException;
import io.rpcnet.lifecycle.LifecycleProperties;
import io.rpcnet.lifecycle.RpcDrain;

/**
 * Drains a node in three steps. First it announces that it drains, and reports that it is
 * not ready. Once the announcement has spread, it rejects new calls. It is drained when
 * the running calls have ended or were cut off at their time limit, and their blocking
 * handlers have returned. When the application stops, membership and the listener stop in
 * later phases.
 * <p>
 * The steps run on a thread that ends when idle. This object's lock protects the state,
 * and is not held during slow work.
 */
public final class CoordinatedDrain extends AbstractLifecycle implements RpcDrain, SmartLifecycle, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(RpcDrain.class);

	private static final Duration CHECK_INTERVAL = Duration.ofMillis(10);

	/**
	 * Assumed at startup, when others may still join. A cluster of ten takes this long.
	 */
	private static final Duration USUAL_HEARING_TIME = Duration.ofMillis(1100);

	/** The time to log a warning before Spring continues with the shutdown. */
	private static final Duration WARNING_TIME = Duration.ofMillis(100);

	private final DrainedNode node;

	private final LifecycleProperties times;

	private final Duration phaseTimeout;

	private final ScheduledThreadPoolExecutor executor;

	private final StartupWarnings warnings = StartupWarnings.current();

	private @Nullable Run run;

	/**
	 * Create a drain. It begins with {@link #drain()} or {@link #stop()}.
	 * @param node the node to drain
	 * @param times the time limits for running calls
	 * @param phaseTimeout the time limit of Spring for a shutdown phase
	 */
	public CoordinatedDrain(DrainedNode node, LifecycleProperties times, Duration phaseTimeout) {
		this.node = node;
		this.times = times;
		this.phaseTimeout = phaseTimeout;
		node.calls().setDrainTimeout(times.drainTimeout());
		this.executor = new ScheduledThreadPoolExecutor(1, RpcThreads.ofStartingApplication().named("rpcnet-drain"));
		this.executor.setKeepAliveTime(1, TimeUnit.SECONDS);
		this.executor.allowCoreThreadTimeOut(true);
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

	@Override
	public void start() {
		synchronized (this) {
			super.start();
			takeCalls();
		}
		this.warnings.run(this::checkPhaseTimeout);
	}

	private void checkPhaseTimeout() {
		Duration usual = (this.node.member() != null) ? USUAL_HEARING_TIME : Duration.ZERO;
		Duration needed = longest().plus(Collections.max(List.of(this.node.hearingTime(), usual)));
		if (this.node.server() != null && this.phaseTimeout.compareTo(needed) < 0) {
			StartupWarning.SHUTDOWN_TIMEOUT.report(logger,
					"Calls may be lost at shutdown: 'spring.lifecycle.timeout-per-shutdown-phase' is {} "
							+ "ms, but draining may take {} ms. Increase it to at least that value, or reduce "
							+ "'rpcnet.lifecycle.drain-timeout' and 'rpcnet.lifecycle.stream-drain-timeout'",
					this.phaseTimeout.toMillis(), needed.toMillis());
		}
	}

	@Override
	public synchronized boolean drain() {
		if (!isRunning() || this.run != null) {
			return false;
		}
		begin();
		return true;
	}

	private Run begin() {
		Run begun = new Run();
		this.run = begun;
		this.node.calls().drain();
		this.executor.execute(begun::announce);
		return begun;
	}

	@Override
	public synchronized boolean resume() {
		if (!isRunning() || this.run == null) {
			return false;
		}
		takeCalls();
		logger.info("This node accepts calls again");
		return true;
	}

	private void takeCalls() {
		if (this.run != null) {
			this.run = null;
			this.node.calls().acceptNew();
			// Not only on the drain's thread, which the application's listeners may delay
			this.node.notices().end();
			this.executor.execute(this.node::retract);
		}
	}

	@Override
	public synchronized State state() {
		Run current = this.run;
		if (current == null) {
			return State.ACTIVE;
		}
		return current.over.isDone() ? State.DRAINED : State.DRAINING;
	}

	@Override
	public synchronized @Nullable Instant since() {
		return (this.run != null) ? this.run.time : null;
	}

	@Override
	public void stop() {
		stop(() -> {
		});
	}

	@Override
	public void stop(Runnable callback) {
		Run current;
		synchronized (this) {
			super.stop();
			current = (this.run != null && !this.run.hasLeftHandlers()) ? this.run : begin();
			current.phaseBegun = System.nanoTime();
		}
		current.over.thenRun(callback);
	}

	@Override
	public void close() {
		this.executor.shutdown();
	}

	private Duration longest() {
		return Collections.max(List.of(this.times.drainTimeout(), this.times.streamDrainTimeout()));
	}

	private static RpcException cut(String key) {
		return new InterruptedCallException(
				"The node is draining and has cut off the call, because it took longer than '%s'. The call may have been executed."
					.formatted(key),
				new LimitException(key));
	}

	/**
	 * One drain, until the node is drained or resumed. Its steps run one after the other
	 * on the drain's thread.
	 */
	private final class Run {

		private final Instant time = Instant.now().truncatedTo(ChronoUnit.MILLIS);

		private final long begun = System.nanoTime();

		private final CompletableFuture<Void> over = new CompletableFuture<>();

		private volatile Duration hearingTime = Duration.ZERO;

		/** When the shutdown phase began, or else this drain. */
		private volatile long phaseBegun = this.begun;

		private long rejectingSince;

		private int requests;

		private int streams;

		private void announce() {
			this.hearingTime = CoordinatedDrain.this.node.hearingTime();
			BooleanSupplier received = CoordinatedDrain.this.node.announce(this::left);
			CoordinatedDrain.this.executor.schedule(() -> {
				this.rejectingSince = System.nanoTime();
				awaitReceipts(received);
			}, this.hearingTime.toNanos(), TimeUnit.NANOSECONDS);
		}

		// This wait counts towards the time limits, so that a drain takes no longer
		private void awaitReceipts(BooleanSupplier received) {
			if (received.getAsBoolean() || isLate(CoordinatedDrain.this.times.drainTimeout()) || !isCurrent()) {
				rejectNew();
			}
			else {
				CoordinatedDrain.this.executor.schedule(() -> awaitReceipts(received), CHECK_INTERVAL.toMillis(),
						TimeUnit.MILLISECONDS);
			}
		}

		private Duration left() {
			return this.hearingTime.plus(longest()).minusNanos(System.nanoTime() - this.begun);
		}

		private void rejectNew() {
			synchronized (CoordinatedDrain.this) {
				if (CoordinatedDrain.this.run != this) {
					return;
				}
				CoordinatedDrain.this.node.calls().rejectNew();
			}
			look();
		}

		private void look() {
			boolean streamsLate = isLate(CoordinatedDrain.this.times.streamDrainTimeout());
			boolean requestsLate = isLate(CoordinatedDrain.this.times.drainTimeout());
			synchronized (CoordinatedDrain.this) {
				if (!isCurrent()) {
					return;
				}
				if (isLate(CoordinatedDrain.this.times.drainTimeout().dividedBy(2))) {
					CoordinatedDrain.this.node.calls().rejectBacklog();
				}
				if (requestsLate || CoordinatedDrain.this.node.isIdle()) {
					CoordinatedDrain.this.node.calls().rejectOneWay();
				}
			}
			// Read again, because a one-way call may have arrived just before that
			boolean idle = CoordinatedDrain.this.node.isIdle();
			if (!idle && streamsLate) {
				this.streams += CoordinatedDrain.this.node.calls().cutStreams(cut(LimitException.STREAM_DRAIN));
			}
			if (!idle && requestsLate) {
				this.requests += CoordinatedDrain.this.node.calls().cutRequests(cut("rpcnet.lifecycle.drain-timeout"));
			}
			if ((idle || (streamsLate && requestsLate)) && !awaitsHandlers()) {
				end();
			}
			else {
				CoordinatedDrain.this.executor.schedule(this::look, CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
			}
		}

		private boolean isLate(Duration limit) {
			return System.nanoTime() - this.rejectingSince >= limit.toNanos();
		}

		/**
		 * Return whether to wait for handlers whose calls were cancelled. The application
		 * would otherwise close the resources that they use. Spring waits no longer than
		 * the timeout of a phase, and neither does a drain without a shutdown.
		 */
		private boolean awaitsHandlers() {
			Map<String, Integer> running = CoordinatedDrain.this.node.calls().cancelledHandlers();
			if (running.isEmpty()) {
				return false;
			}
			Duration left = CoordinatedDrain.this.phaseTimeout.minusNanos(System.nanoTime() - this.phaseBegun);
			if (left.compareTo(WARNING_TIME) <= 0) {
				logger.warn("Draining is ending although handlers of cancelled calls are still "
						+ "running: {}. Check RpcContext.isCancelled() in these handlers, or "
						+ "increase 'spring.lifecycle.timeout-per-shutdown-phase'", running);
				return false;
			}
			return true;
		}

		private boolean hasLeftHandlers() {
			return this.over.isDone() && !CoordinatedDrain.this.node.calls().cancelledHandlers().isEmpty();
		}

		private void end() {
			if (!isCurrent()) {
				return;
			}
			if (CoordinatedDrain.this.node.server() != null) {
				logger.info("Drained in {} ms: {} calls finished, {} requests and {} streams were cut off",
						TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - this.begun),
						CoordinatedDrain.this.node.calls().finished(), this.requests, this.streams);
			}
			this.over.complete(null);
		}

		private boolean isCurrent() {
			synchronized (CoordinatedDrain.this) {
				return CoordinatedDrain.this.run == this;
			}
		}

	}

}
