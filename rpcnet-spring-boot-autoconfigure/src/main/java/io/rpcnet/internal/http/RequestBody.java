package io.rpcnet.internal.http;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.context.Context;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.DroppedErrors;
import io.rpcnet.internal.http.catalog.HttpRejection;
import io.rpcnet.internal.http.catalog.HttpSettings;
import io.rpcnet.internal.memory.MemoryBudget;
import io.rpcnet.internal.memory.MemoryBudget.Account;
import io.rpcnet.internal.memory.MemoryBudget.Reservation;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.NotExecutedException;

/**
 * Collects the body of a request within the limits of size, time and memory, or discards
 * it. Thread-safe.
 */
final class RequestBody extends BaseSubscriber<byte[]> implements StallWatch.Transfer {

	/** How much must arrive within the read timeout. */
	private static final int STEP = 16 * 1024;

	/** Smaller bodies are accepted even when large ones have taken all memory. */
	static final int SMALL = 8 * 1024;

	/**
	 * How often a body counts toward the {@link MemoryBudget}, which has room for three
	 * times its payloads. Decoding a JSON string takes up to eight times its size.
	 */
	private static final long WEIGHT = 3;

	/** Reactor Netty signals a connection reset again when it ends the exchange. */
	private static final Context QUIET = DroppedErrors.quiet(Context.empty(),
			LoggerFactory.getLogger(HttpGateway.class), "A request body failed after it had ended");

	private static final byte[] EMPTY = {};

	private final HttpExchange exchange;

	private final HttpSettings settings;

	private final StallWatch watch;

	private final Sinks.One<byte[]> result = Sinks.one();

	private final Sinks.Empty<Void> end = Sinks.empty();

	private final AtomicBoolean subscribed = new AtomicBoolean();

	private volatile boolean finished;

	/** Whether an empty body shows that a filter may have consumed it. */
	private volatile boolean required;

	/** Null once the body is complete or is discarded. */
	private byte @Nullable [] bytes = EMPTY;

	private int size;

	private Reservation memory = MemoryBudget.OF_PROCESS.requests().reserve();

	private int sizeAtLastStep;

	private long lastStep;

	private volatile @Nullable Long deadline;

	RequestBody(HttpExchange exchange, HttpSettings settings, StallWatch watch) {
		this.exchange = exchange;
		this.settings = settings;
		this.watch = watch;
	}

	/**
	 * Start to read the body.
	 * @param remaining the time until the deadline of the call, or null if it has none
	 * @param hasParameters whether an empty body would lose arguments
	 * @return the body, or an {@link RpcException}
	 */
	Mono<byte[]> read(@Nullable Duration remaining, boolean hasParameters) {
		RequestHead head = this.exchange.head();
		this.required = head.contentLength() > 0
				|| (hasParameters && head.contentLength() < 0 && (head.chunked() || this.exchange.isMultiplexed()));
		if (head.contentLength() > limit()) {
			return Mono.error(tooLarge());
		}
		// Otherwise it would take memory from the bodies that can still be completed
		if (head.contentLength() > SMALL && !MemoryBudget.OF_PROCESS.requests().hasRoomFor(null)) {
			return Mono.error(noMemory());
		}
		synchronized (this) {
			this.lastStep = System.nanoTime();
			this.deadline = (remaining != null) ? this.lastStep + remaining.toNanos() : null;
		}
		subscribeOnce();
		if (!this.finished) {
			this.watch.add(this);
		}
		return this.result.asMono();
	}

	/**
	 * Discard the rest of the body. Closing a connection with unread data resets it, and
	 * the client may then never see the response.
	 * @return completes at the end of the body, or after a short time
	 */
	Mono<Void> discard() {
		return Mono.defer(() -> {
			release();
			// The timer starts first, because subscribing reads for as
			// long as data arrives
			return Mono.when(
					this.end.asMono()
						.timeout(HttpReply.LINGER, Mono.fromRunnable(this::dispose), RpcScheduler.TIMERS.get()),
					Mono.fromRunnable(this::subscribeOnce));
		});
	}

	boolean isFinished() {
		return this.finished;
	}

	/** Return whether the connection can serve another request without a long wait. */
	boolean isShort() {
		long declared = this.exchange.head().contentLength();
		return this.finished || (!this.subscribed.get() && declared >= 0 && declared <= SMALL);
	}

	private void subscribeOnce() {
		if (this.subscribed.compareAndSet(false, true)) {
			this.exchange.body().subscribe(this);
		}
	}

	@Override
	public Context currentContext() {
		return QUIET;
	}

	@Override
	protected void hookOnNext(byte[] chunk) {
		RpcException failure = append(chunk);
		if (failure != null) {
			fail(failure);
		}
	}

	private synchronized @Nullable RpcException append(byte[] chunk) {
		byte[] collected = this.bytes;
		if (collected == null) {
			return null;
		}
		if (chunk.length > limit() - this.size) {
			return tooLarge();
		}
		int needed = this.size + chunk.length;
		if (needed > collected.length) {
			int capacity = capacity(needed, collected.length);
			if (!reserve(capacity)) {
				return noMemory();
			}
			collected = Arrays.copyOf(collected, capacity);
			this.bytes = collected;
		}
		System.arraycopy(chunk, 0, collected, this.size, chunk.length);
		this.size = needed;
		if (needed - this.sizeAtLastStep >= STEP) {
			this.sizeAtLastStep = needed;
			this.lastStep = System.nanoTime();
		}
		return null;
	}

	private static RpcException noMemory() {
		return NotExecutedException.withoutMemory("The node has no memory left for the request body: try again later.");
	}

	// Memory follows what has arrived, because a client can declare any length
	private int capacity(int needed, int present) {
		long declared = this.exchange.head().contentLength();
		long most = (declared >= 0) ? declared : limit();
		return (int) Math.max(needed, Math.min(2L * present, most));
	}

	private boolean reserve(int capacity) {
		return capacity <= SMALL || this.memory.tryGrowTo(WEIGHT * capacity);
	}

	@Override
	protected void hookOnComplete() {
		finish();
		byte[] whole = take();
		if (whole == null) {
			return;
		}
		if (whole.length == 0 && this.required) {
			this.result.tryEmitError(new HttpRejection(HttpStatus.BAD_REQUEST,
					"The request body is missing: it was not sent, or a filter of the application has consumed it."));
		}
		else {
			this.result.tryEmitValue(whole);
		}
	}

	private synchronized byte @Nullable [] take() {
		byte[] collected = this.bytes;
		if (collected == null) {
			return null;
		}
		release();
		if (this.size > SMALL) {
			this.memory = MemoryBudget.OF_PROCESS.reserve(Account.LARGE_REQUESTS, WEIGHT * this.size);
		}
		return (collected.length == this.size) ? collected : Arrays.copyOf(collected, this.size);
	}

	@Override
	protected void hookOnError(Throwable failure) {
		finish();
		fail(new HttpRejection(HttpStatus.BAD_REQUEST, "The request body is incomplete or its framing is malformed."));
	}

	private void finish() {
		this.finished = true;
		this.watch.remove(this);
		this.end.tryEmitEmpty();
	}

	/** Reject the request if its body arrives too slowly, or misses the deadline. */
	@Override
	public void checkProgress() {
		Duration timeout = this.settings.properties().readTimeout();
		Long end = this.deadline;
		if (isStalled(timeout)) {
			fail(new HttpRejection(HttpStatus.REQUEST_TIMEOUT,
					("The request body arrives too slowly: send at least %d bytes, or the rest of the body, "
							+ "every %d ms ('rpcnet.http.read-timeout').")
						.formatted(STEP, timeout.toMillis())));
		}
		else if (end != null && System.nanoTime() - end > 0) {
			fail(new RpcException(RpcStatus.DEADLINE_EXCEEDED,
					"The deadline passed while the request body was being received."));
		}
	}

	private synchronized boolean isStalled(Duration timeout) {
		if (this.bytes == null) {
			this.watch.remove(this);
			return false;
		}
		return System.nanoTime() - this.lastStep > timeout.toNanos();
	}

	private void fail(RpcException failure) {
		synchronized (this) {
			if (this.bytes == null) {
				return;
			}
			release();
		}
		this.result.tryEmitError(failure);
	}

	// A body for which the heap can never have room must not be retried
	private long limit() {
		return Math.min(this.settings.maxPayload(), MemoryBudget.OF_PROCESS.largestPayload() / WEIGHT);
	}

	private HttpRejection tooLarge() {
		return new HttpRejection(HttpStatus.CONTENT_TOO_LARGE,
				"The request body has more than %d bytes: send less, or raise %s.".formatted(limit(),
						(limit() < this.settings.maxPayload()) ? "the heap size of the node"
								: "'rpcnet.server.max-payload-size'"));
	}

	/** Free the memory of the body, and ignore what else arrives. */
	synchronized void release() {
		this.bytes = null;
		this.memory.release();
	}

}
