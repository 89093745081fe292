package io.rpcnet.internal.server;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import reactor.core.Disposable;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * A pool of threads that is disposed only after its running tasks have returned, because
 * disposing it interrupts them. Reactor's graceful disposal would wait on a thread that
 * keeps the JVM alive.
 */
final class HandlerPool implements Scheduler {

	private final Scheduler threads;

	private final AtomicInteger running = new AtomicInteger();

	private volatile boolean disposed;

	HandlerPool(Scheduler threads) {
		this.threads = threads;
	}

	@Override
	public Disposable schedule(Runnable task) {
		if (this.disposed) {
			throw Exceptions.failWithRejected();
		}
		return this.threads.schedule(() -> run(task));
	}

	// This counts and then reads the flag; dispose() does the reverse. So no task starts
	// that dispose() has missed
	private void run(Runnable task) {
		this.running.incrementAndGet();
		try {
			if (!this.disposed) {
				task.run();
			}
		}
		finally {
			if (this.running.decrementAndGet() == 0 && this.disposed) {
				this.threads.dispose();
			}
		}
	}

	@Override
	public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
		return this.threads.schedule(task, delay, unit);
	}

	@Override
	public Disposable schedulePeriodically(Runnable task, long initialDelay, long period, TimeUnit unit) {
		return this.threads.schedulePeriodically(task, initialDelay, period, unit);
	}

	@Override
	public Worker createWorker() {
		return this.threads.createWorker();
	}

	@Override
	public void dispose() {
		this.disposed = true;
		if (this.running.get() == 0) {
			this.threads.dispose();
		}
	}

	@Override
	public Mono<Void> disposeGracefully() {
		return this.threads.disposeGracefully();
	}

	@Override
	public boolean isDisposed() {
		return this.disposed || this.threads.isDisposed();
	}

}
