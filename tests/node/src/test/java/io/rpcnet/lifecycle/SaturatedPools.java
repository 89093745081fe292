package io.rpcnet.lifecycle;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;

import reactor.core.scheduler.Schedulers;

import io.rpcnet.Gate;

/**
 * Occupies all threads of Reactor's shared schedulers and of the common pool until it is
 * closed.
 */
final class SaturatedPools implements AutoCloseable {

	private final Gate gate = new Gate();

	private final CompletableFuture<Void> released = new CompletableFuture<>();

	SaturatedPools() {
		CompletableFuture<Void> locked = new CompletableFuture<>();
		new Thread(() -> {
			synchronized (this.gate) {
				locked.complete(null);
				this.released.join();
			}
		}, "gate").start();
		locked.join();
		fill(Schedulers.parallel()::schedule, Schedulers.DEFAULT_POOL_SIZE);
		fill(Schedulers.boundedElastic()::schedule, Schedulers.DEFAULT_BOUNDED_ELASTIC_SIZE);
		fill(ForkJoinPool.commonPool(), ForkJoinPool.getCommonPoolParallelism());
	}

	private void fill(Executor pool, int threads) {
		for (int i = 0; i < 10 * threads; i++) {
			pool.execute(this.gate::pass);
		}
	}

	@Override
	public void close() {
		this.released.complete(null);
	}

}
