package io.rpcnet.internal.client;

import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * The threads that complete the futures of callers. The steps after a future run there,
 * and may block.
 * <p>
 * There is always a free thread. With a limit, callers that wait for a future on all of
 * them would wait for ever.
 */
final class FutureThreads {

	private static final long IDLE_SECONDS = 10;

	private static final AtomicInteger number = new AtomicInteger();

	private static final Scheduler scheduler = Schedulers.fromExecutorService(new ThreadPoolExecutor(0,
			Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), FutureThreads::thread));

	private FutureThreads() {
	}

	static Scheduler scheduler() {
		return scheduler;
	}

	private static Thread thread(Runnable task) {
		Thread thread = new Thread(task, "rpcnet-future-" + number.incrementAndGet());
		thread.setDaemon(true);
		// Threads outlive the application that has needed them first
		thread.setContextClassLoader(FutureThreads.class.getClassLoader());
		return thread;
	}

}
