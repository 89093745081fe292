package io.rpcnet.internal.credentials;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import io.rpcnet.CallerSnapshot;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.call.DroppedErrors;
import io.rpcnet.internal.call.UserCodeErrors;
import io.rpcnet.internal.log.WarningThrottle;
import io.rpcnet.internal.net.Backoff;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.BearerToken;

/**
 * Caches a token. Gets a new one before it expires, or when a server rejects it. The
 * first token is requested when the first call needs it.
 */
public final class CachedToken implements TokenSource, CallToken, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(CachedToken.class);

	static final Duration LONGEST_WAIT = Duration.ofSeconds(10);

	/**
	 * Short enough for a source that replaces a token a few seconds before it expires.
	 */
	public static final Duration SOONEST = Duration.ofSeconds(1);

	/** The pauses after failures, in which neither calls nor renewals ask the source. */
	private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);

	private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

	/** How often a source that issues tokens without an expiry time is asked. */
	private static final Duration WITHOUT_END = Duration.ofSeconds(20);

	/** Limits the requests to the issuer if every new token is also rejected. */
	private static final Duration BETWEEN_REJECTIONS = Duration.ofMinutes(1);

	private final String origin;

	private final Supplier<Mono<TokenText>> provider;

	private final @Nullable Duration interval;

	private final Duration whileUnchanged;

	private final Supplier<String> delayAdvice;

	private final WarningThrottle warnings = new WarningThrottle(logger);

	private final Disposable.Swap renewal = Disposables.swap();

	private volatile @Nullable Version version;

	private volatile @Nullable Throwable lastFailure;

	private @Nullable Mono<Version> pending;

	/** Whether the pending request has begun before the last refresh. */
	private boolean outdated;

	private boolean suspended;

	/** Whether the last response had another token than the one before it. */
	private volatile boolean changed;

	private volatile Backoff pauses = new Backoff(FIRST_PAUSE, LONGEST_PAUSE);

	/** When a rejected token was last replaced, as {@code System.nanoTime()}. */
	private long replacedAt = System.nanoTime() - BETWEEN_REJECTIONS.toNanos();

	/**
	 * Create a cache without a token.
	 * @param origin where the token comes from, for messages
	 * @param provider returns a new token, on a thread that may block
	 * @param interval how often to get a new token, whatever its expiry; null to follow
	 * its expiry
	 */
	public CachedToken(String origin, Supplier<Mono<TokenText>> provider, @Nullable Duration interval) {
		this(origin, provider, interval, WITHOUT_END, () -> "");
	}

	/**
	 * Create a cache without a token.
	 * @param whileUnchanged how often to ask a provider that keeps a token without an
	 * expiry time, instead of returning a new one for each request
	 */
	CachedToken(String origin, Supplier<Mono<TokenText>> provider, @Nullable Duration interval, Duration whileUnchanged,
			Supplier<String> delayAdvice) {
		this.origin = origin;
		this.provider = provider;
		this.interval = interval;
		this.whileUnchanged = whileUnchanged;
		this.delayAdvice = delayAdvice;
	}

	@Override
	public CallToken of(CallerSnapshot caller, ContextView reactor) {
		return this;
	}

	@Override
	public @Nullable BearerToken now() {
		Version known = this.version;
		return (known != null && known.isValid()) ? known.token() : null;
	}

	@Override
	public Mono<BearerToken> get() {
		return current().map(Version::token);
	}

	/**
	 * Return the token together with its replacement.
	 * @return the token, or an {@link RpcException} if there is none
	 */
	public Mono<Version> current() {
		return Mono.defer(() -> {
			Version known = this.version;
			return (known != null && known.isValid()) ? Mono.just(known) : request();
		});
	}

	/**
	 * Request a new token because a server has rejected a call with this one. Returns at
	 * once, and does nothing if this was done less than a minute ago.
	 */
	public synchronized void replace() {
		long now = System.nanoTime();
		if (now - this.replacedAt >= BETWEEN_REJECTIONS.toNanos()) {
			this.replacedAt = now;
			logger.debug("A call was rejected as unauthenticated. Requesting a new token from {}", this.origin);
			renewAfter(Duration.ZERO);
		}
	}

	/** Request a new token if one is in use, because its source may have changed. */
	synchronized void refresh() {
		this.outdated = this.pending != null;
		if (!this.outdated && this.version != null) {
			renewAfter(Duration.ZERO);
		}
	}

	/** Return why calls wait for a token, or null if they do not. */
	public synchronized @Nullable String obstacle() {
		boolean failing = this.lastFailure != null && !(this.lastFailure instanceof TimeoutException);
		if (this.pending == null || failing || now() != null) {
			return null;
		}
		return "No token has arrived from %s. %s".formatted(this.origin, this.delayAdvice.get()).strip();
	}

	public String origin() {
		return this.origin;
	}

	/**
	 * Return why the last request for a token has failed, or null if it has succeeded.
	 */
	public @Nullable Throwable lastFailure() {
		return this.lastFailure;
	}

	private synchronized Mono<Version> request() {
		if (this.pending == null) {
			this.pending = Mono.defer(this.provider)
				.subscribeOn(RpcScheduler.CREDENTIALS.get())
				.switchIfEmpty(Mono.error(() -> new IllegalStateException("it returned no token")))
				.timeout(LONGEST_WAIT, Mono.error(this::timedOut), RpcScheduler.TIMERS.get())
				// The token serves all callers, so hide the first one
				.contextWrite((first) -> DroppedErrors.quiet(Context.empty(), logger,
						"A token request failed after its timeout"))
				.map(this::keep)
				.onErrorMap(this::failure)
				.doOnSuccess((kept) -> forget())
				// Keeps the failure, so that not every call asks a provider that fails
				.doOnError((failure) -> RpcScheduler.TIMERS.get()
					.schedule(this::retry, this.pauses.nextMillis(), TimeUnit.MILLISECONDS))
				.cache();
		}
		return this.pending;
	}

	private TimeoutException timedOut() {
		return new TimeoutException(
				"No response within %d s. %s".formatted(LONGEST_WAIT.toSeconds(), this.delayAdvice.get()).strip());
	}

	private synchronized void forget() {
		this.pending = null;
		if (this.outdated) {
			refresh();
		}
	}

	private synchronized void retry() {
		this.pending = null;
		refresh();
	}

	// The cause may contain internal host names or the token: it is logged here, and not
	// sent to callers
	private RpcException failure(Throwable failure) {
		this.lastFailure = failure;
		boolean usedOn = now() != null;
		this.warnings.warn(
				"Cannot get a new token from {}" + (usedOn ? ", so the previous token stays in use" : "") + ": {}",
				this.origin, UserCodeErrors.described(failure).toString());
		logger.debug("Cannot get a new token from {}", this.origin, UserCodeErrors.logged(failure));
		String advice = (failure instanceof TimeoutException) ? this.delayAdvice.get() : "";
		return new RpcException(RpcStatus.UNAVAILABLE,
				("The call has no token, because %s did not provide one. See the "
						+ "log of the calling application for the cause. %s")
					.formatted(this.origin, advice)
					.strip());
	}

	private Version keep(TokenText read) {
		this.lastFailure = null;
		this.pauses = new Backoff(FIRST_PAUSE, LONGEST_PAUSE);
		Version before = this.version;
		boolean same = before != null && before.token().equals(read.token());
		// An issuer may extend the life of the same token
		Version kept = new Version(read.token(), read.end(),
				(before != null && same) ? before.successor() : Sinks.one());
		this.version = kept;
		if (before != null && !same) {
			before.successor().tryEmitValue(kept);
		}
		boolean alwaysNew = this.changed && !same;
		this.changed = !same;
		renewAfter(untilNextLook(read.end(), alwaysNew));
		return kept;
	}

	private Duration untilNextLook(@Nullable Instant end, boolean alwaysNew) {
		if (this.interval != null) {
			return this.interval;
		}
		if (end == null) {
			return alwaysNew ? WITHOUT_END : this.whileUnchanged;
		}
		Duration most = Duration.between(Instant.now(), end).multipliedBy(4).dividedBy(5);
		return (most.compareTo(SOONEST) > 0) ? most : SOONEST;
	}

	private synchronized void renewAfter(Duration time) {
		if (this.suspended || this.renewal.isDisposed()) {
			return;
		}
		// A failed request logs its failure, and schedules its retry
		this.renewal.update(Mono.delay(time, RpcScheduler.TIMERS.get())
			.then(Mono.defer(this::request))
			.onErrorComplete()
			.subscribe());
	}

	/** Stop renewing the token, which may need a connection to its issuer. */
	synchronized void suspend() {
		this.suspended = true;
		this.renewal.update(Disposables.disposed());
	}

	/** Renew the token at once, because any time may have passed. */
	synchronized void resume() {
		this.suspended = false;
		if (this.version != null) {
			renewAfter(Duration.ZERO);
		}
	}

	@Override
	public void close() {
		this.renewal.dispose();
	}

	/**
	 * A token and the one that replaces it.
	 *
	 * @param token the token
	 * @param end when it expires, or null if unknown
	 * @param successor emits the token that replaces this one
	 */
	public record Version(BearerToken token, @Nullable Instant end, Sinks.One<Version> successor) {

		private boolean isValid() {
			return this.end == null || Instant.now().isBefore(this.end);
		}

	}

}
