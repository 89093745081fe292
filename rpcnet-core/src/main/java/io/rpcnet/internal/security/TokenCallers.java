package io.rpcnet.internal.security;

import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.security.TokenVerifier.Purpose;
import io.rpcnet.internal.thread.BlockingSteps;
import io.rpcnet.internal.thread.RpcThreads;
import io.rpcnet.internal.wire.BearerToken;

/**
 * Identifies callers by their tokens. Caches the results of a {@link TokenVerifier}, and
 * checks what each token is bound to. The verdict of the application's own beans is never
 * cached: they run for each call, and a known token only spares that call the queue of
 * new tokens. Thread-safe.
 */
public final class TokenCallers implements AutoCloseable {

	/** No issuer makes longer tokens, and parsing one takes time. */
	private static final int MAX_LENGTH = 16 * 1024;

	private static final long TIDY_AFTER = Duration.ofMinutes(1).toMillis();

	/** How long a verified token is trusted further when it cannot be verified again. */
	private static final long EXTENSION = Duration.ofSeconds(10).toMillis();

	/** How long a token without an expiry time is kept once its recheck is due. */
	private static final long KEPT_WITHOUT_EXPIRY = Duration.ofMinutes(4).toMillis();

	/** The heap that a pending verification takes besides the text of the token. */
	private static final int PENDING_BYTES = 1024;

	/** The application's beans often wait for a database. */
	private static final int MAX_RUNNING_CHECKS = 64;

	/** Far more than the calls of one connection. */
	private static final int MAX_WAITING_CHECKS = 100_000;

	private final TokenVerifier verifier;

	private final BlockingSteps checks;

	private final Supplier<Scheduler> background;

	private final Disposable.Swap tidyTask = Disposables.swap();

	private final LongSupplier clock;

	private final KnownCallers known;

	private final AtomicBoolean tidyScheduled = new AtomicBoolean();

	private final Map<PendingKey, Mono<KnownCaller>> pending = new ConcurrentHashMap<>();

	private final AtomicLong pendingBytes = new AtomicLong();

	private final long maxPendingBytes;

	private volatile boolean requiresProof;

	/**
	 * Create an empty cache.
	 * @param verifier verifies tokens, and is closed with this object
	 * @param threads creates the threads that run the application's beans
	 * @param background returns the scheduler that removes expired tokens
	 * @param clock returns the time in milliseconds since 1970
	 * @param memory the number of bytes of heap that verified tokens may take. Pending
	 * ones may take another quarter of it
	 */
	public TokenCallers(TokenVerifier verifier, RpcThreads threads, Supplier<Scheduler> background, LongSupplier clock,
			long memory) {
		this.verifier = verifier;
		this.checks = new BlockingSteps(threads.numbered("rpcnet-tokens-known-"), MAX_RUNNING_CHECKS,
				MAX_WAITING_CHECKS);
		this.background = background;
		this.clock = clock;
		this.known = new KnownCallers(memory);
		this.maxPendingBytes = memory / 4;
	}

	/** Set whether DPoP-bound tokens are rejected, because calls have no proof. */
	void setRequiresProof(boolean requiresProof) {
		this.requiresProof = requiresProof;
	}

	boolean introspects(BearerToken token) {
		return token.length() > 0 && token.length() <= MAX_LENGTH && this.verifier.introspects(token);
	}

	boolean isCustomized() {
		return this.verifier.isCustomized();
	}

	boolean readsDefaultClaims() {
		return this.verifier.readsDefaultClaims();
	}

	/**
	 * Return the caller of a token that was verified before, or null when the token must
	 * be verified.
	 * @param certificate the verified certificate of the connection, or null without one
	 */
	@Nullable KnownCaller known(BearerToken token, @Nullable X509Certificate certificate) {
		KnownCaller found = cached(token);
		return (found != null && found.isShared() && found.isFor(certificate) && !lacksProof(found)) ? found : null;
	}

	private @Nullable KnownCaller cached(BearerToken token) {
		KnownCaller found = this.known.get(token);
		return (found != null && this.clock.getAsLong() < found.recheckAt()) ? found : null;
	}

	private boolean lacksProof(KnownCaller known) {
		return known.needsProof() && this.requiresProof;
	}

	/** Verify the token of an RPC call. */
	Mono<KnownCaller> verify(BearerToken token, @Nullable X509Certificate certificate) {
		return verify(token, certificate, Purpose.RPC);
	}

	/**
	 * Verify a token. Concurrent calls with the same new token take one place in the
	 * queue.
	 * @param certificate the verified certificate of the connection, or null without one
	 * @param purpose applies unless the token was valid before
	 * @return the caller, on any thread; an {@link RpcException} if the token is not
	 * valid
	 */
	Mono<KnownCaller> verify(BearerToken token, @Nullable X509Certificate certificate, Purpose purpose) {
		if (token.length() > MAX_LENGTH) {
			return Mono.error(new RpcException(RpcStatus.UNAUTHENTICATED,
					"The token is longer than %d characters.".formatted(MAX_LENGTH)));
		}
		if (token.length() == 0) {
			return Mono.error(new RpcException(RpcStatus.UNAUTHENTICATED, "Only bearer authentication is supported."));
		}
		return Mono.defer(() -> {
			// Calls that lack the key or certificate of a token must not flood its issuer
			KnownCaller cached = cached(token);
			AtomicBoolean first = new AtomicBoolean();
			Mono<KnownCaller> found = (cached != null) ? Mono.just(cached)
					: this.pending.computeIfAbsent(new PendingKey(token.sha256(), certificate), (key) -> {
						first.set(true);
						return start(key, token, purpose);
					});
			return found.doOnNext((known) -> requireBindings(known, certificate))
				.flatMap((known) -> first.get() ? Mono.just(known) : check(known, token, certificate));
		});
	}

	private void requireBindings(KnownCaller known, @Nullable X509Certificate certificate) {
		if (!known.isFor(certificate)) {
			throw new RpcException(RpcStatus.UNAUTHENTICATED,
					"The token is bound to a different certificate than the one that this connection uses.");
		}
		if (lacksProof(known)) {
			throw DpopTokens.withoutProof();
		}
	}

	private Mono<KnownCaller> check(KnownCaller known, BearerToken token, @Nullable X509Certificate certificate) {
		TokenVerifier.CallCheck check = known.check();
		if (check == null) {
			return Mono.just(known);
		}
		return check.run(certificate, this.checks)
			.map((read) -> known.withCaller(new VerifiedCaller(read.authentication(), read.permissions(), token, null)))
			.switchIfEmpty(Mono.error(TokenFailures::rejectedByApplication))
			.onErrorMap((failure) -> TokenFailures.ofDecoder(failure, token))
			.doOnError(RpcException.class, (failure) -> forgetIfRejected(token, certificate, failure));
	}

	private Mono<KnownCaller> start(PendingKey key, BearerToken token, Purpose purpose) {
		int bytes = PENDING_BYTES + token.length();
		boolean recheck = unexpired(token, key.certificate()) != null;
		return Mono
			.defer(() -> (this.pendingBytes.addAndGet(bytes) <= this.maxPendingBytes || recheck)
					? load(token, key.certificate(), recheck ? Purpose.RECHECK : purpose)
					: Mono.error(TokenFailures.overloaded()))
			.doOnError(RpcException.class, (failure) -> forgetIfRejected(token, key.certificate(), failure))
			// Before the result is emitted, so that no later call receives it
			.doOnTerminate(() -> {
				this.pending.remove(key);
				this.pendingBytes.addAndGet(-bytes);
			})
			.cache();
	}

	private Mono<KnownCaller> load(BearerToken token, @Nullable X509Certificate certificate, Purpose purpose) {
		return this.verifier.verify(token, certificate, purpose)
			.map((result) -> remember(token, result))
			.switchIfEmpty(Mono.error(TokenFailures::rejectedByApplication))
			.onErrorResume((failure) -> {
				RpcException mapped = TokenFailures.ofDecoder(failure, token);
				return TokenFailures.lacksKeys(failure) ? extend(token, certificate, mapped) : Mono.error(mapped);
			});
	}

	private KnownCaller remember(BearerToken token, TokenVerifier.Result result) {
		VerifiedToken read = result.caller();
		Instant expires = result.expiresAt();
		long end = (expires != null) ? expires.toEpochMilli() : result.recheckAt() + KEPT_WITHOUT_EXPIRY;
		Caller caller = new VerifiedCaller(read.authentication(), read.permissions(), token, null);
		String voucher = (result.check() == null) ? caller.voucher() : null;
		return remember(token,
				new KnownCaller(caller, result.check(), voucher, KnownCaller.thumbprintOf(result.claims()),
						DpopTokens.isBound(result.claims()), Math.min(end, result.recheckAt()), end,
						HeapSize.of(token, result, voucher)));
	}

	private KnownCaller remember(BearerToken token, KnownCaller made) {
		this.known.put(token, made);
		tidyLater();
		return made;
	}

	// While the issuer cannot be reached, tokens that were verified before stay valid
	private Mono<KnownCaller> extend(BearerToken token, @Nullable X509Certificate certificate, RpcException failure) {
		KnownCaller before = unexpired(token, certificate);
		if (before == null || !before.isShared()) {
			return Mono.error(failure);
		}
		long recheckAt = Math.min(before.expiresAt(), this.clock.getAsLong() + EXTENSION);
		return Mono.just(remember(token, before.withRecheckAt(recheckAt)));
	}

	// A caller without the certificate of a bound token must not evict its owner
	private void forgetIfRejected(BearerToken token, @Nullable X509Certificate certificate, RpcException failure) {
		if (TokenFailures.rejectsToken(failure) && unexpired(token, certificate) != null) {
			this.known.remove(token);
		}
	}

	private @Nullable KnownCaller unexpired(BearerToken token, @Nullable X509Certificate certificate) {
		KnownCaller found = this.known.get(token);
		return (found != null && this.clock.getAsLong() < found.expiresAt() && found.isFor(certificate)) ? found : null;
	}

	private void tidyLater() {
		if (this.tidyScheduled.compareAndSet(false, true)) {
			try {
				this.tidyTask.replace(this.background.get().schedule(this::tidy, TIDY_AFTER, TimeUnit.MILLISECONDS));
			}
			catch (RejectedExecutionException ex) {
				// Too much to do: the next token tries again
				this.tidyScheduled.set(false);
			}
		}
	}

	private void tidy() {
		this.tidyScheduled.set(false);
		if (this.known.forgetExpired(this.clock.getAsLong())) {
			tidyLater();
		}
	}

	@Override
	public void close() {
		this.tidyTask.dispose();
		this.checks.close();
		this.verifier.close();
	}

	/**
	 * Identifies a pending verification.
	 *
	 * @param hash the SHA-256 hash of the token
	 * @param certificate the verified certificate of the connection, or null without one
	 */
	private record PendingKey(ByteBuffer hash, @Nullable X509Certificate certificate) {

	}

}
