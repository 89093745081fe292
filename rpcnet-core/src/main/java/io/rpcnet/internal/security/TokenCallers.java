package io.rpcnet.internal.security;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.Jwt;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.jwt.TokenDecoder;
import io.rpcnet.internal.wire.BearerToken;

/**
 * Identifies callers by their tokens. A verified token is trusted for a minute and then
 * verified again, as the issuer may have replaced its keys, or a check of the application
 * may give another result. Thread-safe.
 */
public final class TokenCallers implements AutoCloseable {

	/** No issuer makes longer tokens, and parsing one takes time. */
	private static final int MAX_LENGTH = 16 * 1024;

	private static final long RECHECK_AFTER = Duration.ofMinutes(1).toMillis();

	/** How long a verified token is trusted further when it cannot be verified again. */
	private static final long EXTENSION = Duration.ofSeconds(10).toMillis();

	/** How long a token without an expiry time may be extended. */
	private static final long LIFE_WITHOUT_EXPIRY = Duration.ofMinutes(5).toMillis();

	/** The heap that a pending verification takes besides the text of the token. */
	private static final int PENDING_BYTES = 1024;

	private final TokenDecoder decoder;

	private final Function<Jwt, Mono<VerifiedToken>> reader;

	private final Scheduler threads;

	/** Verifies known tokens again, so that a flood of new ones cannot lock them out. */
	private final Scheduler recheckThreads;

	private final LongSupplier clock;

	private final KnownCallers known;

	private final AtomicBoolean tidyScheduled = new AtomicBoolean();

	private final Map<PendingKey, Mono<KnownCaller>> pending = new ConcurrentHashMap<>();

	private final AtomicLong pendingBytes = new AtomicLong();

	private final long maxPendingBytes;

	private volatile boolean requiresProof;

	/**
	 * Create a verifier.
	 * @param reader reads the caller from a verified token
	 * @param threads creates schedulers that run the decoder; they are disposed of with
	 * this object
	 * @param clock returns the time in milliseconds since 1970
	 * @param memory the number of bytes of heap that verified tokens may take. Pending
	 * ones may take another quarter of it
	 */
	public TokenCallers(TokenDecoder decoder, Function<Jwt, Mono<VerifiedToken>> reader, Supplier<Scheduler> threads,
			LongSupplier clock, long memory) {
		this.decoder = decoder;
		this.reader = reader;
		this.threads = threads.get();
		this.recheckThreads = threads.get();
		this.clock = clock;
		this.known = new KnownCallers(memory);
		this.maxPendingBytes = memory / 4;
	}

	/** Set whether DPoP-bound tokens are rejected, because calls have no proof. */
	void setRequiresProof(boolean requiresProof) {
		this.requiresProof = requiresProof;
	}

	boolean readsDefaultClaims() {
		return this.reader instanceof TokenReader own && own.readsDefaultClaims();
	}

	/**
	 * Return the caller of a token that was verified before, or null when the token must
	 * be verified.
	 * @param certificate the verified certificate of the connection, or null without one
	 */
	@Nullable KnownCaller known(BearerToken token, @Nullable X509Certificate certificate) {
		KnownCaller found = this.known.get(token);
		return (found != null && this.clock.getAsLong() < found.recheckAt() && found.isFor(certificate)
				&& !lacksProof(found)) ? found : null;
	}

	private boolean lacksProof(KnownCaller known) {
		return known.needsProof() && this.requiresProof;
	}

	/**
	 * Verify a token. Concurrent calls with the same token share one verification.
	 * @param certificate the verified certificate of the connection, or null without one
	 * @return the caller, on any thread; an {@link RpcException} if the token is not
	 * valid
	 */
	Mono<KnownCaller> verify(BearerToken token, @Nullable X509Certificate certificate) {
		if (token.length() > MAX_LENGTH) {
			return Mono.error(new RpcException(RpcStatus.UNAUTHENTICATED,
					"The token is longer than %d characters.".formatted(MAX_LENGTH)));
		}
		if (token.length() == 0) {
			return Mono.error(new RpcException(RpcStatus.UNAUTHENTICATED, "Only bearer authentication is supported."));
		}
		PendingKey key = new PendingKey(hash(token), certificate);
		return Mono.defer(() -> this.pending.computeIfAbsent(key, (absent) -> start(key, token)))
			.filter((known) -> known.isFor(certificate))
			.switchIfEmpty(Mono.error(() -> new RpcException(RpcStatus.UNAUTHENTICATED,
					"The token is bound to a different certificate than the one that this connection uses.")))
			.flatMap((known) -> lacksProof(known) ? Mono.error(DpopTokens.withoutProof()) : Mono.just(known));
	}

	private Mono<KnownCaller> start(PendingKey key, BearerToken token) {
		int bytes = PENDING_BYTES + token.length();
		boolean recheck = unexpired(token, key.certificate()) != null;
		return Mono
			.defer(() -> (this.pendingBytes.addAndGet(bytes) <= this.maxPendingBytes || recheck)
					? decode(token, key.certificate(), recheck ? this.recheckThreads : this.threads)
					: Mono.error(TokenFailures.overloaded()))
			.doOnError(RpcException.class, (failure) -> forgetIfRejected(token, key.certificate(), failure))
			.doFinally((signal) -> {
				this.pending.remove(key);
				this.pendingBytes.addAndGet(-bytes);
			})
			.cache();
	}

	private Mono<KnownCaller> decode(BearerToken token, @Nullable X509Certificate certificate, Scheduler scheduler) {
		return Mono.defer(() -> this.decoder.decode(token.reveal(), certificate))
			.subscribeOn(scheduler)
			.flatMap((jwt) -> read(jwt, scheduler).onErrorMap((failure) -> TokenFailures.ofConverter(failure, token))
				.map((read) -> remember(token, jwt, read)))
			.switchIfEmpty(Mono.error(TokenFailures::rejectedByApplication))
			.onErrorResume((failure) -> {
				RpcException mapped = TokenFailures.ofDecoder(failure, token);
				return TokenFailures.lacksKeys(failure) ? extend(token, certificate, mapped) : Mono.error(mapped);
			});
	}

	// Reactive decoders respond on event loops, which converters must not block
	private Mono<VerifiedToken> read(Jwt jwt, Scheduler scheduler) {
		Mono<VerifiedToken> read = Mono.defer(() -> this.reader.apply(jwt));
		return Schedulers.isInNonBlockingThread() ? read.subscribeOn(scheduler) : read;
	}

	private KnownCaller remember(BearerToken token, Jwt jwt, VerifiedToken read) {
		long now = this.clock.getAsLong();
		Instant expires = jwt.getExpiresAt();
		long end = (expires != null) ? expires.toEpochMilli() : now + LIFE_WITHOUT_EXPIRY;
		Caller caller = new VerifiedCaller(read.authentication(), read.permissions(), token, null);
		String voucher = caller.voucher();
		return remember(token,
				new KnownCaller(caller, voucher, KnownCaller.thumbprintOf(jwt), DpopTokens.isBound(jwt.getClaims()),
						Math.min(end, now + RECHECK_AFTER), end, HeapSize.of(jwt, read, voucher)));
	}

	private KnownCaller remember(BearerToken token, KnownCaller made) {
		this.known.put(token, made);
		tidyLater();
		return made;
	}

	// While the issuer cannot be reached, tokens that were verified before stay valid
	private Mono<KnownCaller> extend(BearerToken token, @Nullable X509Certificate certificate, RpcException failure) {
		KnownCaller before = unexpired(token, certificate);
		if (before == null) {
			return Mono.error(failure);
		}
		long recheckAt = Math.min(before.expiresAt(), this.clock.getAsLong() + EXTENSION);
		return Mono.just(remember(token, before.withRecheckAt(recheckAt)));
	}

	// A caller without the certificate of a bound token must not evict its owner
	private void forgetIfRejected(BearerToken token, @Nullable X509Certificate certificate, RpcException failure) {
		boolean rejected = failure.status() == RpcStatus.UNAUTHENTICATED
				|| failure.status() == RpcStatus.PERMISSION_DENIED;
		if (rejected && unexpired(token, certificate) != null) {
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
				this.threads.schedule(this::tidy, RECHECK_AFTER, TimeUnit.MILLISECONDS);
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
		this.threads.dispose();
		this.recheckThreads.dispose();
	}

	private static ByteBuffer hash(BearerToken token) {
		try {
			return ByteBuffer.wrap(
					MessageDigest.getInstance("SHA-256").digest(token.reveal().getBytes(StandardCharsets.ISO_8859_1)));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("This JDK does not support SHA-256", ex);
		}
	}

	/**
	 * Identifies a pending verification.
	 *
	 * @param hash the SHA-256 hash of the token, for which no peer can create collisions
	 * @param certificate the verified certificate of the connection, or null without one
	 */
	private record PendingKey(ByteBuffer hash, @Nullable X509Certificate certificate) {

	}

}
