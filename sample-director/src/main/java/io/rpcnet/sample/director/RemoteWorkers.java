package io.rpcnet.sample.director;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.sample.director.text.ChunkCounts;
import io.rpcnet.sample.director.text.Workers;

/**
 * Counts the chunks of one document through the typed client of {@link WordCount}.
 * <p>
 * Most callers need no retry loop: because the method is idempotent, RpcNet retries a
 * call on another worker if the first worker crashes, freezes or is overloaded. This job
 * adds a loop because one failed chunk fails the whole document, which may take hours to
 * count or come from a pipe that cannot be read again. The loop covers the cases in which
 * RpcNet fails a call regardless of {@code rpcnet.client.retry.*}:
 * <ul>
 * <li>The call has lost its connection twice, as when several workers crash together.
 * <li>The error is not retryable, such as {@code INTERNAL} from one faulty worker.
 * </ul>
 * It also waits for up to a minute while no worker is available.
 */
final class RemoteWorkers implements Workers {

	private static final Duration CHUNK_TIMEOUT = Duration.ofSeconds(60);

	private static final Retry RETRY = Retry.backoff(Long.MAX_VALUE, Duration.ofMillis(50))
		.maxBackoff(Duration.ofSeconds(1))
		.filter(RemoteWorkers::isWorthRetrying);

	private final AtomicLong jobRetries = new AtomicLong();

	private final WordCount wordCount;

	private final Supplier<List<String>> labels;

	private final MeterRegistry meters;

	private final long rpcRetriesAtStart;

	RemoteWorkers(WordCount wordCount, Supplier<List<String>> labels, MeterRegistry meters) {
		this.wordCount = wordCount;
		this.labels = labels;
		this.meters = meters;
		this.rpcRetriesAtStart = rpcRetries();
	}

	@Override
	public List<String> labels() {
		return this.labels.get();
	}

	@Override
	public Mono<ChunkCounts> count(byte[] chunk) {
		AtomicInteger attempts = new AtomicInteger();
		AtomicReference<Throwable> failure = new AtomicReference<>();
		return Mono.defer(() -> attempt(chunk, attempts.incrementAndGet()))
			.doOnError(failure::set)
			.retryWhen(RETRY)
			.timeout(CHUNK_TIMEOUT, Mono.error(() -> timedOut(attempts.get(), failure.get())));
	}

	private Mono<ChunkCounts> attempt(byte[] chunk, int attempt) {
		if (attempt > 1) {
			this.jobRetries.incrementAndGet();
		}
		return this.wordCount.count(chunk)
			.switchIfEmpty(Mono.error(() -> new RpcException(RpcStatus.INTERNAL, "A worker returned no result.")));
	}

	private static boolean isWorthRetrying(Throwable failure) {
		if (failure instanceof RpcException ex) {
			return switch (ex.status()) {
				case INVALID_ARGUMENT, UNAUTHENTICATED, PERMISSION_DENIED, NOT_FOUND -> false;
				case RESOURCE_EXHAUSTED -> ex.isRetryable();
				default -> true;
			};
		}
		return true;
	}

	private RpcException timedOut(int attempts, @Nullable Throwable failure) {
		return new RpcException(RpcStatus.UNAVAILABLE,
				"No worker counted a chunk within %d s and %d attempts; known workers: %s; last failure: %s".formatted(
						CHUNK_TIMEOUT.toSeconds(), attempts, labels(),
						(failure != null) ? failure.getMessage() : "none"),
				failure);
	}

	@Override
	public long retries() {
		return this.jobRetries.get() + rpcRetries() - this.rpcRetriesAtStart;
	}

	private long rpcRetries() {
		return (long) this.meters.find("rpc.retries")
			.tags("side", "client", "service", WordCount.CONTRACT)
			.counters()
			.stream()
			.mapToDouble(Counter::count)
			.sum();
	}

}
