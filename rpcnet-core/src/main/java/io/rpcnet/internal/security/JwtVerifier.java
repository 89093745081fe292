package io.rpcnet.internal.security;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.Jwt;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.internal.jwt.PausingDecoder;
import io.rpcnet.internal.jwt.TokenDecoder;
import io.rpcnet.internal.thread.BlockingSteps;
import io.rpcnet.internal.wire.BearerToken;

/**
 * Verifies JWTs. If beans of the application take part, each call is verified. Otherwise,
 * a verified token is trusted for a minute, as the issuer may replace its keys.
 * Thread-safe.
 */
public final class JwtVerifier implements TokenVerifier {

	private static final long RECHECK_AFTER = Duration.ofMinutes(1).toMillis();

	/** How long a token stays known if each of its calls is verified anyway. */
	private static final long KNOWN_FOR = Duration.ofHours(1).toMillis();

	/** How long Spring Security accepts a token after it has expired. */
	private static final Duration CLOCK_SKEW = Duration.ofSeconds(60);

	private final TokenDecoder decoder;

	private final Function<Jwt, Mono<VerifiedToken>> reader;

	private final boolean ofApplication;

	private final Scheduler threads;

	/** Verifies known tokens again, so that a flood of new ones cannot lock them out. */
	private final Scheduler recheckThreads;

	private final LongSupplier clock;

	/**
	 * Create a verifier.
	 * @param reader reads the caller from a verified token
	 * @param ofApplication whether the decoder or the reader runs beans of the
	 * application
	 * @param threads creates schedulers that run the decoder; they are disposed of with
	 * this object
	 * @param clock returns the time in milliseconds since 1970
	 */
	public JwtVerifier(TokenDecoder decoder, Function<Jwt, Mono<VerifiedToken>> reader, boolean ofApplication,
			Supplier<Scheduler> threads, LongSupplier clock) {
		this.decoder = new PausingDecoder(decoder, TokenFailures::missingKeys, clock);
		this.reader = reader;
		this.ofApplication = ofApplication;
		this.threads = threads.get();
		this.recheckThreads = threads.get();
		this.clock = clock;
	}

	@Override
	public Mono<Result> verify(BearerToken token, @Nullable X509Certificate certificate, Purpose purpose) {
		Scheduler scheduler = (purpose == Purpose.RECHECK) ? this.recheckThreads : this.threads;
		return Mono.defer(() -> this.decoder.decode(token.reveal(), certificate))
			.subscribeOn(scheduler)
			.flatMap((jwt) -> read(jwt, token, (step) -> step.subscribeOn(scheduler))
				.map((read) -> result(token, jwt, read)));
	}

	private Result result(BearerToken token, Jwt jwt, VerifiedToken read) {
		Instant expires = jwt.getExpiresAt();
		return new Result(read, jwt.getClaims(), jwt.getHeaders(), (expires != null) ? expires.plus(CLOCK_SKEW) : null,
				this.clock.getAsLong() + (this.ofApplication ? KNOWN_FOR : RECHECK_AFTER),
				this.ofApplication ? (certificate, steps) -> check(token, certificate, steps) : null);
	}

	private Mono<VerifiedToken> check(BearerToken token, @Nullable X509Certificate certificate, BlockingSteps steps) {
		return steps.run(() -> this.decoder.decode(token.reveal(), certificate))
			.flatMap((jwt) -> read(jwt, token, (step) -> steps.run(() -> step)));
	}

	// Reactive decoders respond on event loops, which converters must not block
	private Mono<VerifiedToken> read(Jwt jwt, BearerToken token, UnaryOperator<Mono<VerifiedToken>> offload) {
		Mono<VerifiedToken> read = Mono.defer(() -> this.reader.apply(jwt));
		return (Schedulers.isInNonBlockingThread() ? offload.apply(read) : read)
			.onErrorMap((failure) -> TokenFailures.ofConverter(failure, token));
	}

	@Override
	public boolean readsDefaultClaims() {
		return this.reader instanceof TokenReader own && own.readsDefaultClaims();
	}

	@Override
	public boolean isCustomized() {
		return this.ofApplication || !readsDefaultClaims();
	}

	@Override
	public void close() {
		this.threads.dispose();
		this.recheckThreads.dispose();
	}

}
