package io.rpcnet.internal.balancer;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Fails the calls of an application that is stopped or closed. The first call fails at
 * once, and each further one twice as late, up to a limit. A caller that retries without
 * backoff would otherwise never release its thread, which may be an event loop that must
 * end. Thread-safe.
 */
final class ClosedCalls {

	private static final long MAX_DELAY_MILLIS = 1000;

	private final AtomicLong delayMillis = new AtomicLong();

	/** Return the failure of one call. */
	<T> Mono<T> fail(RpcException failure) {
		long delay = this.delayMillis.getAndUpdate((last) -> Math.min(MAX_DELAY_MILLIS, 2 * last + 1));
		return (delay == 0) ? Mono.error(failure)
				: Mono.delay(Duration.ofMillis(delay), RpcScheduler.TIMERS.get()).then(Mono.error(failure));
	}

	/** Forget earlier calls, because the application has started again. */
	void reset() {
		this.delayMillis.set(0);
	}

}
