package io.rpcnet.internal.credentials;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

import io.rpcnet.internal.wire.BearerToken;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests when {@link CachedToken} asks the source of a token without an expiry time, in
 * virtual time.
 */
class TokenRenewalTests {

	private final VirtualTimeScheduler time = VirtualTimeScheduler.getOrSet();

	private final AtomicInteger requests = new AtomicInteger();

	private CachedToken token;

	@AfterEach
	void close() {
		this.token.close();
		VirtualTimeScheduler.reset();
	}

	private void useProvider(IntFunction<String> tokenAtSecond) {
		this.token = ProviderTokens.cache("a test", () -> () -> request(tokenAtSecond));
	}

	private Mono<String> request(IntFunction<String> tokenAtSecond) {
		this.requests.incrementAndGet();
		return Mono.justOrEmpty(tokenAtSecond.apply((int) this.time.now(TimeUnit.SECONDS)));
	}

	private void callFor(int seconds) {
		for (int i = 0; i < 10 * seconds; i++) {
			this.token.get().onErrorComplete().subscribe();
			this.time.advanceTimeBy(Duration.ofMillis(100));
		}
	}

	@Test
	void tokenThatTheProviderHasReplacedIsUsedWithinASecond() {
		useProvider((second) -> "token" + second / 7);
		for (int number = 1; number < 10; number++) {
			callFor((number == 1) ? 8 : 7);
			assertThat(this.token.now()).isEqualTo(BearerToken.of("token" + number));
		}
	}

	@Test
	void providerThatIssuesATokenForEachRequestIsAskedEveryTwentySeconds() {
		useProvider((second) -> "token" + second);
		callFor(60);
		assertThat(this.requests).as("after 0, 1, 21 and 41 seconds").hasValue(4);
	}

	@Test
	void issuerThatReturnsTheSameTokenIsAskedEveryTwentySeconds() {
		this.token = new CachedToken("a test", () -> request((second) -> "same").map(TokenText::read), null);
		callFor(59);
		assertThat(this.requests).hasValue(3);
	}

	@Test
	void failingSourceGetsOnlyProbesUntilItResponds() {
		useProvider((second) -> (second < 60) ? null : "token");
		callFor(59);
		assertThat(this.requests.get()).isLessThanOrEqualTo(14);
		callFor(12);
		assertThat(this.token.now()).isEqualTo(BearerToken.of("token"));
	}

	@Test
	void failedRenewalIsRetriedWithoutACall() {
		useProvider((second) -> (second == 0) ? "old" : (second < 60) ? null : "new");
		callFor(1);
		this.time.advanceTimeBy(Duration.ofSeconds(58));
		assertThat(this.token.now()).isEqualTo(BearerToken.of("old"));
		this.time.advanceTimeBy(Duration.ofSeconds(11));
		assertThat(this.token.now()).isEqualTo(BearerToken.of("new"));
	}

}
