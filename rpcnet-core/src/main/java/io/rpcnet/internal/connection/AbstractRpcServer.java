package io.rpcnet.internal.connection;

import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.internal.thread.JvmKeeper;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.transport.RpcServer;

/**
 * Accepts calls while the application context runs. Keeps the JVM alive meanwhile, as a
 * web server does.
 *
 * @param <E> the endpoint at which calls arrive
 */
public abstract class AbstractRpcServer<E extends AbstractRpcServer.Endpoint> implements RpcServer, SmartLifecycle {

	/** Limits the wait for event loops that have ended or are blocked. */
	private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(20);

	private final StartupWarnings warnings = StartupWarnings.current();

	private volatile @Nullable E endpoint;

	private @Nullable JvmKeeper keeper;

	private volatile boolean started;

	/** Open the endpoint. Blocks. */
	abstract E open();

	/** Finish the start, now that the server is running. */
	abstract void opened(E opened);

	/** Close the endpoint, and return a signal for when its connections are closed. */
	abstract Mono<Void> close(E closing);

	/** Return the endpoint, or null if the server is not running. */
	@Nullable E endpoint() {
		return this.endpoint;
	}

	@Override
	public synchronized void start() {
		if (this.endpoint == null) {
			E opened = open();
			this.endpoint = opened;
			this.started = true;
			this.keeper = new JvmKeeper();
			this.warnings.run(() -> opened(opened));
		}
	}

	@Override
	public void stop() {
		stop(() -> {
		});
	}

	@Override
	public synchronized void stop(Runnable callback) {
		E closing = this.endpoint;
		JvmKeeper kept = this.keeper;
		if (closing == null || kept == null) {
			callback.run();
			return;
		}
		this.endpoint = null;
		close(closing).timeout(CLOSE_TIMEOUT, RpcScheduler.TIMERS.get()).onErrorComplete().doFinally((signal) -> {
			callback.run();
			kept.release();
		}).subscribe();
	}

	@Override
	public synchronized boolean isRunning() {
		return this.endpoint != null;
	}

	/** Return whether the server has started, even if it has stopped since. */
	public boolean hasStarted() {
		return this.started;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

	@Override
	public synchronized int connections() {
		return (this.endpoint != null) ? this.endpoint.size() : 0;
	}

	@Override
	public synchronized boolean isReceiving() {
		return this.endpoint != null && this.endpoint.isReceiving();
	}

	/** The connections over which calls arrive. */
	interface Endpoint {

		int size();

		boolean isReceiving();

	}

}
