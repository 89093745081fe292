package io.rpcnet.internal.thread;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/**
 * Runs steps of calls that may block in the application's code. Unlike a Reactor
 * scheduler, it has one queue for all threads, passes on no thread-locals, and does not
 * interrupt a step whose call is cancelled. Thread-safe.
 */
public final class BlockingSteps implements AutoCloseable {

	private final ThreadPoolExecutor pool;

	/** Create a pool, whose threads start on demand. */
	public BlockingSteps(ThreadFactory threads, int maxRunning, int maxWaiting) {
		this.pool = new ThreadPoolExecutor(maxRunning, maxRunning, 1, TimeUnit.MINUTES,
				new LinkedBlockingQueue<>(maxWaiting), threads);
		this.pool.allowCoreThreadTimeOut(true);
	}

	/**
	 * Create a step and subscribe to it on a thread of the pool.
	 * @return its result, or a {@link RejectedExecutionException} if too many are waiting
	 */
	public <T> Mono<T> run(Supplier<Mono<T>> step) {
		return Mono.create((sink) -> {
			Disposable.Swap cancel = Disposables.swap();
			Runnable task = () -> cancel.replace(Mono.defer(step).subscribe(sink::success, sink::error, sink::success));
			cancel.replace(() -> this.pool.remove(task));
			this.pool.execute(task);
			sink.onCancel(cancel);
		});
	}

	@Override
	public void close() {
		this.pool.shutdownNow();
	}

}
