package io.rpcnet.internal.client.result;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.internal.thread.RpcThreads;

/**
 * The threads that complete the futures of callers. The steps after a future run there,
 * and may block.
 * <p>
 * There is always a free thread. With a limit, callers that wait for a future on all of
 * them would wait for ever.
 * <p>
 * The applications of a class loader share the threads. Each holds an instance of this
 * class, and idle threads end as soon as the last instance is closed.
 */
public final class FutureThreads implements AutoCloseable {

	private static final long IDLE_SECONDS = 10;

	private static final ThreadFactory threads = RpcThreads.SHARED.numbered("rpcnet-future-");

	private static final ThreadPoolExecutor executor = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS,
			TimeUnit.SECONDS, new SynchronousQueue<>(), threads);

	private static final Scheduler scheduler = Schedulers.fromExecutorService(executor);

	private static final Set<FutureThreads> users = new HashSet<>();

	public FutureThreads() {
		synchronized (users) {
			users.add(this);
			executor.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
		}
	}

	@Override
	public void close() {
		synchronized (users) {
			if (users.remove(this) && users.isEmpty()) {
				executor.setKeepAliveTime(0, TimeUnit.SECONDS);
			}
		}
	}

	public static Scheduler scheduler() {
		return scheduler;
	}

}
