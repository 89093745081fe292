package io.rpcnet.internal.security.introspection;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.security.SecurityKeys;
import io.rpcnet.internal.security.TokenFailures;
import io.rpcnet.internal.wire.LimitException;

/**
 * Runs introspections, and limits how many run, wait and fail. Successes have no rate
 * limit, so that a new node can fill its cache. Thread-safe.
 */
final class IntrospectionLimit implements AutoCloseable {

	static final String MAX_FAILURES = SecurityKeys.INTROSPECTION + ".max-failures-per-second";

	private static final int MAX_RUNNING = 16;

	private static final int MAX_WAITING = 1000;

	/** Unlike a Reactor scheduler, it passes no caller's thread-locals to its tasks. */
	private final ThreadPoolExecutor pool;

	private final int maxFailures;

	private final LongSupplier clock;

	private final IssuerBackoff backoff = new IssuerBackoff();

	private long windowStart;

	private long failures;

	private boolean outage;

	/**
	 * Create a limit.
	 * @param maxFailures the failures per second after which no introspection starts
	 * @param clock returns the time in milliseconds since 1970
	 */
	IntrospectionLimit(int maxFailures, ThreadFactory threads, LongSupplier clock) {
		this.maxFailures = maxFailures;
		this.clock = clock;
		this.pool = new ThreadPoolExecutor(MAX_RUNNING, MAX_RUNNING, 1, TimeUnit.MINUTES,
				new LinkedBlockingQueue<>(MAX_WAITING), threads);
		this.pool.allowCoreThreadTimeOut(true);
	}

	/**
	 * Run a blocking introspection. Cancelling removes it from the queue, but does not
	 * interrupt it.
	 * @param hash the hash of its token
	 */
	<T> Mono<T> run(ByteBuffer hash, Supplier<T> introspection) {
		return Mono.defer(() -> {
			requireBudget();
			CompletableFuture<T> result = new CompletableFuture<>();
			Runnable task = () -> complete(result, hash, introspection);
			this.pool.execute(task);
			return Mono.fromFuture(result).doOnCancel(() -> this.pool.remove(task));
		}).onErrorMap(RejectedExecutionException.class, (full) -> TokenFailures.overloaded());
	}

	private <T> void complete(CompletableFuture<T> result, ByteBuffer hash, Supplier<T> introspection) {
		try {
			start();
			result.complete(countingOutcome(hash, introspection));
		}
		catch (RuntimeException ex) {
			result.completeExceptionally(ex);
		}
	}

	private synchronized void start() {
		// Other introspections may have failed while this one was waiting
		requireBudget();
		this.backoff.started(this.clock.getAsLong());
	}

	private <T> T countingOutcome(ByteBuffer hash, Supplier<T> introspection) {
		try {
			T found = introspection.get();
			countSuccess();
			return found;
		}
		catch (RpcException ex) {
			countFailure(hash, ex);
			throw ex;
		}
	}

	private synchronized void countSuccess() {
		this.backoff.responded();
	}

	private synchronized void countFailure(ByteBuffer hash, RpcException failure) {
		advanceWindow();
		this.failures++;
		this.outage = !TokenFailures.rejectsToken(failure);
		if (this.outage) {
			this.backoff.failed(hash, failure instanceof Introspector.Throttled, this.clock.getAsLong());
		}
		else {
			this.backoff.responded();
		}
	}

	private synchronized void requireBudget() {
		advanceWindow();
		boolean exceeded = this.failures >= this.maxFailures;
		if (this.backoff.isPaused(this.clock.getAsLong()) || (exceeded && this.outage)) {
			throw TokenFailures.introspectionUnavailable();
		}
		if (exceeded) {
			throw new RpcException(RpcStatus.RESOURCE_EXHAUSTED,
					"Too many invalid tokens have arrived, the limit set by '" + MAX_FAILURES + "': try again later.",
					new LimitException(MAX_FAILURES));
		}
	}

	// Running introspections can exceed the limit, which counts towards the next second
	private void advanceWindow() {
		long now = this.clock.getAsLong();
		long seconds = TimeUnit.MILLISECONDS.toSeconds(Math.abs(now - this.windowStart));
		if (seconds > 0) {
			this.windowStart = now;
			this.failures -= Math.min(this.failures, seconds * this.maxFailures);
		}
	}

	@Override
	public void close() {
		this.pool.shutdownNow();
	}

}
