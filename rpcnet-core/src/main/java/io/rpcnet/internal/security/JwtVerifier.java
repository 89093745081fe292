package io.rpcnet.internal.security;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.Jwt;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.internal.jwt.TokenDecoder;
import io.rpcnet.internal.wire.BearerToken;

/**
 * Verifies JWTs. A verified token is trusted for a minute, as the issuer may replace its
 * keys, or a check of the application may give another result. Thread-safe.
 */
public final class JwtVerifier implements TokenVerifier {

	private static final long RECHECK_AFTER = Duration.ofMinutes(1).toMillis();

	private final TokenDecoder decoder;

	private final Function<Jwt, Mono<VerifiedToken>> reader;

	private final Scheduler threads;

	/** Verifies known tokens again, so that a flood of new ones cannot lock them out. */
	private final Scheduler recheckThreads;

	private final LongSupplier clock;

	/**
	 * Create a verifier.
	 * @param reader reads the caller from a verified token
	 * @param threads creates schedulers that run the decoder; they are disposed of with
	 * this object
	 * @param clock returns the time in milliseconds since 1970
	 */
	public JwtVerifier(TokenDecoder decoder, Function<Jwt, Mono<VerifiedToken>> reader, Supplier<Scheduler> threads,
			LongSupplier clock) {
		this.decoder = decoder;
		this.reader = reader;
		this.threads = threads.get();
		this.recheckThreads = threads.get();
		this.clock = clock;
	}

	@Override
	public Mono<Result> verify(BearerToken token, @Nullable X509Certificate certificate, Purpose purpose) {
		Scheduler scheduler = (purpose == Purpose.RECHECK) ? this.recheckThreads : this.threads;
		return Mono.defer(() -> this.decoder.decode(token.reveal(), certificate))
			.subscribeOn(scheduler)
			.flatMap((jwt) -> read(jwt, scheduler).onErrorMap((failure) -> TokenFailures.ofConverter(failure, token))
				.map((read) -> new Result(read, jwt.getClaims(), jwt.getHeaders(), jwt.getExpiresAt(),
						this.clock.getAsLong() + RECHECK_AFTER)));
	}

	// Reactive decoders respond on event loops, which converters must not block
	private Mono<VerifiedToken> read(Jwt jwt, Scheduler scheduler) {
		Mono<VerifiedToken> read = Mono.defer(() -> this.reader.apply(jwt));
		return Schedulers.isInNonBlockingThread() ? read.subscribeOn(scheduler) : read;
	}

	@Override
	public boolean readsDefaultClaims() {
		return this.reader instanceof TokenReader own && own.readsDefaultClaims();
	}

	@Override
	public void close() {
		this.threads.dispose();
		this.recheckThreads.dispose();
	}

}
