package io.rpcnet.internal.thread;

import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * The schedulers of RpcNet's own work. Reactor's shared schedulers are no place for it:
 * an application can fill them with tasks that wait for this very work.
 * <p>
 * They otherwise behave like the shared ones. The applications of a class loader share
 * them, their threads start on demand, and they are replaced whenever Reactor replaces
 * its own, as it does for a test with virtual time.
 */
public enum RpcScheduler {

	/** Timeouts, delays and other short steps, which must not block. */
	TIMERS(() -> nonBlocking("rpcnet-timer")),

	/**
	 * Steps of calls that leave the event loop, such as decoding a large payload. They
	 * may take long, and continue with non-blocking code of the application.
	 */
	CALLS(() -> nonBlocking("rpcnet-call")),

	/**
	 * Blocking work whose amount depends only on the configuration: lookups, file reads
	 * and steps of the shutdown. There are enough threads that no task waits for another.
	 */
	BACKGROUND(() -> blocking("rpcnet-background", 1000)),

	/** Serialization that reads files or lazy entities, and would block an event loop. */
	PAYLOADS(() -> blocking("rpcnet-payload", 64)),

	/** Requests for tokens, whose providers may block without a time limit. */
	CREDENTIALS(() -> blocking("rpcnet-credentials", 64)),

	/** Blocking work that peers and operators cause, in any amount. */
	REQUESTS(() -> blocking("rpcnet-request", 16));

	private static final int MAX_QUEUED = 100_000;

	private final Supplier<Scheduler> factory;

	/**
	 * By the shared scheduler whose lifetime each has. Reactor may restore an old one.
	 */
	private final Map<Scheduler, Scheduler> instances = new WeakHashMap<>();

	private volatile @Nullable Instance current;

	RpcScheduler(Supplier<Scheduler> factory) {
		this.factory = factory;
	}

	private static Scheduler nonBlocking(String name) {
		return RpcThreads.SHARED.parallel(name);
	}

	private static Scheduler blocking(String name, int threads) {
		return RpcThreads.SHARED.boundedElastic(name, threads, MAX_QUEUED);
	}

	/** Return the scheduler, which the caller must not dispose. */
	public Scheduler get() {
		Scheduler shared = Schedulers.parallel();
		Instance known = this.current;
		return (known != null && known.shared() == shared) ? known.own() : switchTo(shared);
	}

	/**
	 * Return this scheduler if the current thread must not block, or else one that stays
	 * on it.
	 */
	public Scheduler ifNonBlocking() {
		return Schedulers.isInNonBlockingThread() ? get() : Schedulers.immediate();
	}

	private synchronized Scheduler switchTo(Scheduler shared) {
		disposeOrphans();
		Scheduler own = this.instances.computeIfAbsent(shared, (key) -> this.factory.get());
		this.current = new Instance(shared, own);
		return own;
	}

	/** End all threads if Reactor's shared schedulers have been shut down. */
	public static void followShutdown() {
		for (RpcScheduler scheduler : values()) {
			scheduler.disposeOrphans();
		}
	}

	private synchronized void disposeOrphans() {
		this.instances.forEach((shared, own) -> {
			if (shared.isDisposed()) {
				own.dispose();
			}
		});
	}

	private record Instance(Scheduler shared, Scheduler own) {
	}

}
