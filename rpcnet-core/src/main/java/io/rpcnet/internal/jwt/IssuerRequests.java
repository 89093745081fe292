package io.rpcnet.internal.jwt;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.MissingKeysException;

/**
 * Requests the keys or the metadata of an issuer in the background. Pauses after a
 * failure, and limits how long tokens wait. Thread-safe.
 *
 * @param <T> the result of a request
 */
final class IssuerRequests<T> {

	/** How soon the issuer is asked again after a failure or for another unknown key. */
	static final Duration PAUSE = Duration.ofSeconds(10);

	/** Callers should learn of an issuer that hangs before their own timeout. */
	private static final Duration WAIT = Duration.ofSeconds(2);

	/** The first request is slower, because it also loads the HTTP client. */
	private static final Duration FIRST_WAIT = Duration.ofSeconds(10);

	private final LongSupplier clock;

	private @Nullable Request<T> last;

	/**
	 * Create an instance that has not sent a request.
	 * @param clock returns the time in milliseconds
	 */
	IssuerRequests(LongSupplier clock) {
		this.clock = clock;
	}

	/**
	 * Return the last request, or a new one if that is due.
	 * @param address the URL that the loader requests
	 * @param maxAge how old the result of a successful request may be
	 */
	synchronized Request<T> get(String address, Callable<T> loader, Duration maxAge) {
		long now = this.clock.getAsLong();
		Request<T> last = this.last;
		if (last != null && Math.abs(now - last.started()) < (last.hasSucceeded() ? maxAge : PAUSE).toMillis()) {
			return last;
		}
		CompletableFuture<T> result = new CompletableFuture<>();
		Mono.fromCallable(loader)
			.subscribeOn(RpcScheduler.BACKGROUND.get())
			.subscribe(result::complete, result::completeExceptionally);
		long deadline = System.nanoTime() + ((last != null) ? WAIT : FIRST_WAIT).toNanos();
		Request<T> next = new Request<>(address, now, deadline, result);
		this.last = next;
		return next;
	}

	/**
	 * A request, which may not have completed.
	 *
	 * @param address its URL
	 * @param started when it was sent, in milliseconds
	 * @param deadline when tokens stop waiting for it, as {@code System.nanoTime()}
	 * @param result its result
	 */
	record Request<T>(String address, long started, long deadline, CompletableFuture<T> result) {

		boolean hasSucceeded() {
			return this.result.isDone() && !this.result.isCompletedExceptionally();
		}

		/**
		 * Wait for the result.
		 * @throws MissingKeysException if the request has failed or takes too long
		 */
		T await() {
			try {
				return this.result.get(this.deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
			}
			catch (ExecutionException | TimeoutException ex) {
				throw new MissingKeysException(this.address, null, ex);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				throw new MissingKeysException(this.address, null, ex);
			}
		}

	}

}
