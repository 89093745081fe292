package io.rpcnet.internal.server.pool;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;

import org.jspecify.annotations.Nullable;
import org.springframework.core.task.TaskExecutor;
import org.springframework.core.task.support.ExecutorServiceAdapter;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.internal.thread.RpcThreads;

/**
 * Creates the schedulers of handlers that may block. Cancelling a task interrupts its
 * thread. Disposing a scheduler interrupts no task.
 */
public final class HandlerSchedulers {

	private static final String NAME = "rpcnet-handler";

	private static final int IDLE_SECONDS = 60;

	private static final int RESERVE_THREADS = 8;

	private static final int COMPENSATING_THREADS = 256;

	private HandlerSchedulers() {
	}

	public static Scheduler virtual(RpcThreads source) {
		TaskExecutor threads = source.virtual(NAME + "-")::execute;
		int carriers = Integer.getInteger("jdk.virtualThreadScheduler.parallelism",
				Runtime.getRuntime().availableProcessors());
		return new VirtualHandlers(threads, new CarrierQueue(carriers),
				Schedulers.fromExecutorService(executor(threads), NAME));
	}

	/** Return whether a scheduler is RpcNet's own for virtual threads. */
	private static boolean isVirtual(Scheduler scheduler) {
		return scheduler instanceof VirtualHandlers;
	}

	/** Return whether a scheduler is RpcNet's own pool of platform threads. */
	public static boolean isPool(Scheduler scheduler) {
		return scheduler instanceof HandlerPool;
	}

	/** Return whether a scheduler lets a {@link LentThread} run handlers. */
	public static boolean usesLentThreads(Scheduler scheduler) {
		return isPool(scheduler) || isVirtual(scheduler);
	}

	/**
	 * Create a pool of platform threads.
	 * @param maxThreads a hard limit, or null for the default size and further threads on
	 * demand
	 * @param queueCapacity how many calls may wait for each thread
	 */
	public static Scheduler bounded(@Nullable Integer maxThreads, int queueCapacity, RpcThreads source) {
		int threads = (maxThreads != null) ? maxThreads : Schedulers.DEFAULT_BOUNDED_ELASTIC_SIZE;
		ThreadFactory factory = source.numbered(NAME + "-");
		return new HandlerPool(
				new HandlerQueue(threads, (maxThreads != null) ? 0 : RESERVE_THREADS,
						(maxThreads != null) ? 0 : COMPENSATING_THREADS, (long) threads * queueCapacity,
						Runtime.getRuntime().availableProcessors()),
				factory, Duration.ofSeconds(IDLE_SECONDS),
				Schedulers.newBoundedElastic(threads, queueCapacity, factory, IDLE_SECONDS));
	}

	private static ExecutorService executor(TaskExecutor threads) {
		return new ExecutorServiceAdapter(threads) {

			@Override
			public void shutdown() {
				// Virtual threads end with their tasks
			}

			@Override
			public List<Runnable> shutdownNow() {
				return List.of();
			}

		};
	}

}
