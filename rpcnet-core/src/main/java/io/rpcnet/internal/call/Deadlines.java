package io.rpcnet.internal.call;

import java.time.Duration;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Limits the duration of streams. Reactor's {@code timeout} limits the time between
 * items. For single results see {@link CallMono}.
 */
public final class Deadlines {

	private Deadlines() {
	}

	/** Format a timeout for a message. */
	public static String text(@Nullable Duration time) {
		// The time that a caller has chosen is a little shorter when the call begins
		long micros = (time != null && !time.equals(ContractMethod.NO_TIMEOUT)) ? time.toNanos() / 1000 : 0;
		long millis = (micros + 500) / 1000;
		return (millis % 1000 == 0) ? millis / 1000 + " s" : millis + " ms";
	}

	/**
	 * Limit the duration of a stream.
	 * @param <T> the type of an item
	 * @param stream the stream
	 * @param remaining the longest time from subscription to completion
	 * @param failure creates the error for a stream that takes longer
	 * @return the limited stream, which cancels the given one when the time has passed
	 */
	public static <T> Flux<T> limit(Flux<T> stream, Duration remaining, Supplier<? extends Throwable> failure) {
		return limit(stream, remaining, () -> Duration.ZERO, failure);
	}

	/** Limit the duration of a stream, whose time may be extended meanwhile. */
	public static <T> Flux<T> limit(Flux<T> stream, Duration remaining, Extension extension,
			Supplier<? extends Throwable> failure) {
		return new DeadlineFlux<>(stream, false, remaining, extension, failure, RpcScheduler.TIMERS.get());
	}

	/** Limit the time until the first item or the end of a stream. */
	public static <T> Flux<T> limitFirstItem(Flux<T> stream, Duration remaining, Extension extension,
			Supplier<? extends Throwable> failure) {
		return new DeadlineFlux<>(stream, true, remaining, extension, failure, RpcScheduler.TIMERS.get());
	}

	/** Is asked whenever the time of a stream has passed. */
	@FunctionalInterface
	public interface Extension {

		/** Return how much longer the stream may take, or null for any time. */
		@Nullable Duration timeLeft();

	}

}
