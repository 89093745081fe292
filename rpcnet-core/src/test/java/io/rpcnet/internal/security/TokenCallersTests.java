package io.rpcnet.internal.security;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.nimbusds.jose.KeySourceException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.DisabledException;
import org.springframework.security.authentication.InternalAuthenticationServiceException;
import org.springframework.security.core.userdetails.UsernameNotFoundException;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.server.resource.InvalidBearerTokenException;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.thread.RpcThreads;
import io.rpcnet.internal.wire.BearerToken;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TokenCallers}: how long verified tokens are kept, and how many.
 */
class TokenCallersTests {

	private static final Duration LIFE = Duration.ofMinutes(10);

	private static final String ENDLESS = "without an expiry time";

	private static final int MEMORY = 200_000;

	private final VirtualTimeScheduler threads = VirtualTimeScheduler.create();

	private TokenCallers verifier = create(false);

	private Duration answersAfter = Duration.ZERO;

	private RuntimeException failure;

	private Supplier<Mono<Object>> lookup = () -> Mono.just("ada");

	@AfterEach
	void close() {
		this.verifier.close();
	}

	private TokenCallers create(boolean ofApplication) {
		JwtVerifier jwts = new JwtVerifier(
				(token, certificate) -> Mono.fromCallable(() -> decode(token))
					.delaySubscription(this.answersAfter, this.threads),
				(token) -> this.lookup.get()
					.map((user) -> new VerifiedToken(new CallerAuthentication(token.getTokenValue(), user, List.of()),
							Permissions.of(List.of(), ""))),
				ofApplication, () -> this.threads, this::now);
		return new TokenCallers(jwts, RpcThreads.SHARED, () -> this.threads, this::now, MEMORY);
	}

	private long now() {
		return this.threads.now(TimeUnit.MILLISECONDS);
	}

	private Jwt decode(String token) {
		if (this.failure != null) {
			throw this.failure;
		}
		return Jwt.withTokenValue(token)
			.header("alg", "none")
			.subject("ada")
			.expiresAt(token.equals(ENDLESS) ? null : Instant.EPOCH.plus(LIFE))
			.build();
	}

	private static BearerToken token(int number) {
		return BearerToken.of(number + "-".repeat(5000));
	}

	private Mono<KnownCaller> verify(BearerToken token) {
		List<KnownCaller> known = new ArrayList<>();
		List<Throwable> failures = new ArrayList<>();
		this.verifier.verify(token, null).subscribe(known::add, failures::add);
		this.threads.advanceTime();
		return failures.isEmpty() ? Mono.just(known.get(0)) : Mono.error(failures.get(0));
	}

	private RpcStatus refusal(BearerToken token) {
		return verify(token).map((known) -> RpcStatus.INTERNAL)
			.onErrorResume(RpcException.class, (ex) -> Mono.just(ex.status()))
			.block();
	}

	@Test
	void whenTokensTakeMoreThanTheirShareThenTheOldestAreForgotten() {
		IntStream.range(0, 100).forEach((number) -> verify(token(number)).block());
		List<KnownCaller> known = IntStream.range(0, 100)
			.mapToObj((number) -> this.verifier.known(token(number), null))
			.filter((found) -> found != null)
			.toList();
		assertThat(known.stream().mapToLong(KnownCaller::bytes).sum()).isBetween(MEMORY / 2L, (long) MEMORY);
		assertThat(this.verifier.known(token(0), null)).isNull();
		assertThat(this.verifier.known(token(99), null)).isNotNull();
	}

	@Test
	void tokenIsCachedUntilTheClockSkewHasPassed() {
		this.threads.advanceTimeBy(LIFE.plusSeconds(30));
		verify(token(1)).block();
		assertThat(this.verifier.known(token(1), null)).isNotNull();
		this.threads.advanceTimeBy(Duration.ofSeconds(30));
		assertThat(this.verifier.known(token(1), null)).isNull();
	}

	@Test
	void outageDoesNotExtendTheVerdictOfTheApplication() {
		this.verifier = create(true);
		BearerToken endless = BearerToken.of(ENDLESS);
		verify(endless).block();
		this.threads.advanceTimeBy(Duration.ofHours(1));
		this.failure = new JwtException("The issuer is away", new KeySourceException("No keys"));
		assertThat(refusal(endless)).isEqualTo(RpcStatus.UNAVAILABLE);
	}

	@Test
	void tokenIsKnownOnlyIfEveryCharacterIsEqual() {
		String text = "0123456789abcdefghi";
		verify(BearerToken.of(text)).block();
		assertThat(this.verifier.known(BearerToken.of(text), null)).isNotNull();
		for (int i = 0; i < text.length(); i++) {
			BearerToken changed = BearerToken.of(text.substring(0, i) + "-" + text.substring(i + 1));
			assertThat(changed).isNotEqualTo(BearerToken.of(text));
			assertThat(this.verifier.known(changed, null)).isNull();
		}
	}

	@Test
	void tokenWithTheChecksumOfAKnownTokenIsUnknown() {
		Map<Integer, BearerToken> seen = new HashMap<>();
		Random random = new Random(1);
		BearerToken colliding;
		BearerToken token;
		do {
			token = BearerToken.of(Long.toHexString(random.nextLong() | Long.MIN_VALUE));
			colliding = seen.put(token.hashCode(), token);
		}
		while (colliding == null);
		verify(token).block();
		assertThat(this.verifier.known(colliding, null)).isNull();
	}

	@Test
	void whenATokenHasExpiredThenItIsForgottenWithoutAnother() {
		WeakReference<KnownCaller> known = new WeakReference<>(verify(token(1)).block());
		this.threads.advanceTimeBy(LIFE.plusMinutes(3));
		Awaitility.await().until(() -> {
			System.gc();
			return known.get() == null;
		});
	}

	@Test
	void whenAMinuteIsOverThenTheTokenIsLookedAtAgain() {
		BearerToken token = token(1);
		verify(token).block();
		this.failure = new BadJwtException("He was banned meanwhile");
		assertThat(this.verifier.known(token, null)).isNotNull();
		this.threads.advanceTimeBy(Duration.ofMinutes(1));
		assertThat(this.verifier.known(token, null)).isNull();
		assertThat(refusal(token)).isEqualTo(RpcStatus.UNAUTHENTICATED);
	}

	@Test
	void whenTheIssuerIsAwayThenWhoeverWasKnownIsUntilHisTokenEnds() {
		BearerToken token = token(1);
		verify(token).block();
		this.failure = new JwtException("The issuer is away", new KeySourceException("No keys"));
		this.threads.advanceTimeBy(Duration.ofMinutes(2));
		StepVerifier.create(verify(token)).expectNextCount(1).verifyComplete();
		assertThat(this.verifier.known(token, null)).isNotNull();
		assertThat(refusal(token(2))).isEqualTo(RpcStatus.UNAVAILABLE);
		this.threads.advanceTimeBy(LIFE);
		assertThat(refusal(token)).isEqualTo(RpcStatus.UNAVAILABLE);
	}

	@Test
	void decoderThatLacksKeysIsPaused() {
		this.failure = new JwtException("The issuer is away", new KeySourceException("No keys"));
		refusal(token(1));
		this.failure = null;
		assertThat(refusal(token(1))).isEqualTo(RpcStatus.UNAVAILABLE);
		this.threads.advanceTimeBy(Duration.ofSeconds(1));
		StepVerifier.create(verify(token(1))).expectNextCount(1).verifyComplete();
	}

	@Test
	void rejectedTokenStaysRejectedWhileTheIssuerIsAway() {
		BearerToken token = token(1);
		verify(token).block();
		this.threads.advanceTimeBy(Duration.ofMinutes(1));
		this.failure = new BadJwtException("The user was banned");
		assertThat(refusal(token)).isEqualTo(RpcStatus.UNAUTHENTICATED);
		this.failure = new JwtException("The issuer is away", new KeySourceException("No keys"));
		assertThat(refusal(token)).isEqualTo(RpcStatus.UNAVAILABLE);
	}

	static Stream<RuntimeException> rejections() {
		return Stream.of(new DisabledException("The account is disabled"), new InvalidBearerTokenException("Revoked"),
				new UsernameNotFoundException("Unknown"), new AccessDeniedException("Banned"),
				new JwtException("Wrapped by a reactive decoder", new DisabledException("The account is disabled")));
	}

	@ParameterizedTest
	@MethodSource("rejections")
	void rejectionByConverterOrDecoderEndsTheCachedEntry(RuntimeException rejection) {
		assertEndsEntry(() -> this.lookup = () -> Mono.error(rejection));
		assertEndsEntry(() -> this.failure = rejection);
	}

	@Test
	void whenConverterFindsNoUserThenTokenIsRejected() {
		assertEndsEntry(() -> this.lookup = Mono::empty);
	}

	private void assertEndsEntry(Runnable reject) {
		this.failure = null;
		this.lookup = () -> Mono.just("ada");
		this.threads.advanceTimeBy(Duration.ofSeconds(1));
		verify(token(1)).block();
		this.threads.advanceTimeBy(Duration.ofMinutes(1));
		reject.run();
		assertThat(refusal(token(1))).isEqualTo(RpcStatus.UNAUTHENTICATED);
		this.failure = new JwtException("The issuer is away", new KeySourceException("No keys"));
		assertThat(refusal(token(1))).isEqualTo(RpcStatus.UNAVAILABLE);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void otherFailuresDoNotExtendAnEntryAndAreLoggedWithoutTheToken(CapturedOutput output) {
		BearerToken token = BearerToken.of("a-secret-token-of-some-length");
		verify(token).block();
		this.threads.advanceTimeBy(Duration.ofMinutes(1));
		this.lookup = () -> Mono.error(new InternalAuthenticationServiceException("No user for " + token.reveal(),
				new IOException("The database is down")));
		assertThat(refusal(token)).isEqualTo(RpcStatus.UNAVAILABLE);
		assertThat(output).contains("the JWT converter failed", "The database is down")
			.doesNotContain(token.reveal(), "issuer's keys");
		this.failure = new JwtException("The list of revoked tokens is not available");
		assertThat(refusal(token)).isEqualTo(RpcStatus.UNAVAILABLE);
	}

	@Test
	void whenTooManyTokensWaitThenKnownTokenIsStillVerifiedAgain() {
		verify(token(100)).block();
		this.threads.advanceTimeBy(Duration.ofMinutes(1));
		this.answersAfter = Duration.ofSeconds(1);
		IntStream.range(0, 20)
			.forEach((number) -> this.verifier.verify(token(number), null).onErrorComplete().subscribe());
		this.answersAfter = Duration.ZERO;
		assertThat(refusal(token(21))).isEqualTo(RpcStatus.RESOURCE_EXHAUSTED);
		StepVerifier.create(verify(token(100))).expectNextCount(1).verifyComplete();
	}

	@Test
	void whenTooManyTokensWaitThenMoreAreRejectedUntilTheyAreVerified() {
		this.answersAfter = Duration.ofSeconds(1);
		List<RpcStatus> refusals = new ArrayList<>();
		IntStream.range(0, 20).forEach((number) -> this.verifier.verify(token(number), null).subscribe((known) -> {
		}, (ex) -> refusals.add(((RpcException) ex).status())));
		// Pending tokens may take a quarter of the memory, which has room
		// for eight of them
		assertThat(refusals).hasSize(12).containsOnly(RpcStatus.RESOURCE_EXHAUSTED);
		this.threads.advanceTimeBy(this.answersAfter);
		this.answersAfter = Duration.ZERO;
		StepVerifier.create(verify(token(19))).expectNextCount(1).verifyComplete();
	}

}
