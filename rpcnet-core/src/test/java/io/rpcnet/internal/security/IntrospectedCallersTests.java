package io.rpcnet.internal.security;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import com.nimbusds.jose.util.X509CertUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.http.HttpStatusCode;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.security.authentication.DisabledException;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2AuthenticatedPrincipal;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.server.resource.introspection.BadOpaqueTokenException;
import org.springframework.security.oauth2.server.resource.introspection.OAuth2IntrospectionAuthenticatedPrincipal;
import org.springframework.security.oauth2.server.resource.introspection.OAuth2IntrospectionException;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenAuthenticationConverter;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenIntrospector;
import org.springframework.web.client.HttpClientErrorException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.TestCertificates;
import io.rpcnet.internal.security.introspection.IntrospectionFactory;
import io.rpcnet.internal.settings.JwtProperties;
import io.rpcnet.internal.thread.RpcThreads;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.security.IntrospectedTokens;
import io.rpcnet.security.SecurityProperties;

import static io.rpcnet.Timeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link TokenCallers} with opaque tokens. The issuer accepts those that begin
 * with {@code ada}.
 */
class IntrospectedCallersTests {

	private final AtomicLong now = new AtomicLong();

	private final AtomicInteger introspections = new AtomicInteger();

	private final Map<String, Object> attributes = new HashMap<>(Map.of("sub", "Ada"));

	private final CompletableFuture<Void> released = new CompletableFuture<>();

	private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();

	private volatile RuntimeException failure;

	private volatile Function<String, RuntimeException> failures = (token) -> null;

	private TokenCallers callers;

	@BeforeEach
	void start() {
		this.beans.registerSingleton("introspector", (OpaqueTokenIntrospector) this::introspect);
		use(IntrospectedTokens.ALL);
	}

	@AfterEach
	void close() {
		this.released.complete(null);
		this.callers.close();
	}

	private void use(IntrospectedTokens tokens) {
		TokenVerifier verifier = new IntrospectionFactory(this.beans,
				new SecurityProperties.Introspection(tokens, Duration.ofSeconds(30), 50),
				JwtProperties.of(new MockEnvironment()))
			.create(null, () -> new JwtVerifier((token, certificate) -> Mono.error(new BadJwtException("Forged")),
					(jwt) -> Mono.empty(), false, Schedulers::immediate, this.now::get), this.now::get);
		this.callers = new TokenCallers(verifier, RpcThreads.SHARED, Schedulers::immediate, this.now::get,
				Long.MAX_VALUE);
	}

	private OAuth2AuthenticatedPrincipal introspect(String token) {
		this.introspections.incrementAndGet();
		if (token.contains("slow")) {
			this.released.join();
		}
		RuntimeException thrown = (this.failure != null) ? this.failure : this.failures.apply(token);
		if (thrown != null) {
			throw thrown;
		}
		if (!token.startsWith("ada")) {
			throw new BadOpaqueTokenException("Inactive");
		}
		return new OAuth2IntrospectionAuthenticatedPrincipal(this.attributes, List.of());
	}

	private Mono<String> verify(String token, X509Certificate certificate, TokenVerifier.Purpose purpose) {
		return this.callers.verify(BearerToken.of(token), certificate, purpose)
			.map((known) -> known.caller().name())
			.onErrorResume(RpcException.class, (ex) -> Mono.just(ex.status().name()));
	}

	private Mono<String> verify(String token) {
		return verify(token, null, TokenVerifier.Purpose.RPC);
	}

	private String callAt(long millis, String token) {
		this.now.set(millis);
		return verify(token).block(SOON);
	}

	private Set<String> flood(String prefix, int count) {
		return Flux.range(0, count)
			.flatMap((number) -> verify(prefix + number))
			.collect(Collectors.toSet())
			.block(SOON);
	}

	@Test
	void revokedTokenWorksOnlyForTheCacheTime() {
		callAt(0, "ada");
		this.failure = new BadOpaqueTokenException("Revoked");
		assertThat(callAt(29_999, "ada")).isEqualTo("Ada");
		assertThat(callAt(30_000, "ada")).isEqualTo("UNAUTHENTICATED");
	}

	@Test
	void concurrentCallsShareAnIntrospectionWhoseStartBeginsTheCacheTime() {
		CompletableFuture<?> calls = Mono.zip(verify("ada-slow"), verify("ada-slow")).toFuture();
		await().atMost(SOON).until(() -> this.introspections.get() > 0);
		this.now.set(30_000);
		this.released.complete(null);
		assertThat(calls).succeedsWithin(SOON);
		assertThat(this.introspections).hasValue(1);
		assertThat(this.callers.known(BearerToken.of("ada-slow"), null)).isNull();
	}

	@Test
	void expiryShortensTheCacheTime() {
		this.attributes.put("exp", Instant.ofEpochSecond(2));
		assertThat(callAt(0, "ada")).isEqualTo("Ada");
		this.failure = new BadOpaqueTokenException("Expired");
		assertThat(callAt(2000, "ada")).isEqualTo("UNAUTHENTICATED");
	}

	@Test
	void tokenNeedsNoSubjectAndNoRealisticExpiry() {
		this.attributes.remove("sub");
		this.attributes.put("exp", Instant.MAX);
		assertThat(callAt(0, "ada")).isEmpty();
	}

	@Test
	void floodAffectsNeitherTheIssuerNorKnownCallersNorTheGateway() {
		assertFloodIsContained(1000);
	}

	@Test
	@Tag("slow")
	void largeFloodStaysWithinTheSameLimits() {
		assertFloodIsContained(100_000);
	}

	private void assertFloodIsContained(int tokens) {
		callAt(0, "ada-due");
		callAt(30_000, "ada-cached");
		this.introspections.set(0);
		assertThat(flood("random", tokens)).containsOnly("UNAUTHENTICATED", "RESOURCE_EXHAUSTED");
		assertThat(this.introspections).hasValueBetween(50, 50 + 15);
		assertThat(callAt(30_000, "ada-cached")).isEqualTo("Ada");
		assertThat(callAt(30_000, "ada-due")).isEqualTo("Ada");
		assertThat(verify("ada-http", null, TokenVerifier.Purpose.HTTP).block(SOON)).isEqualTo("Ada");
		assertThat(callAt(30_000, "ada-new")).isEqualTo("RESOURCE_EXHAUSTED");
		assertThat(callAt(31_000, "ada-new")).isEqualTo("Ada");
	}

	@Test
	void neitherValidTokensNorTheirRevocationUseUpTheLimit() {
		assertThat(flood("ada", 200)).containsOnly("Ada");
		this.now.set(30_000);
		this.failure = new BadOpaqueTokenException("Revoked");
		assertThat(flood("ada", 200)).containsOnly("UNAUTHENTICATED");
	}

	@Test
	void rejectionIsRememberedForTenSeconds() {
		this.failure = new DisabledException("Locked");
		callAt(0, "ada");
		this.failure = null;
		assertThat(callAt(9999, "ada")).isEqualTo("UNAUTHENTICATED");
		assertThat(callAt(10_000, "ada")).isEqualTo("Ada");
	}

	@Test
	void outageExtendsNoTokenAndIsRememberedForASecond() {
		callAt(0, "ada");
		this.failure = new OAuth2IntrospectionException("Down");
		assertThat(callAt(30_000, "ada")).isEqualTo("UNAVAILABLE");
		this.failure = null;
		assertThat(callAt(30_999, "ada")).isEqualTo("UNAVAILABLE");
		assertThat(callAt(31_000, "ada")).isEqualTo("Ada");
	}

	@Test
	void outageIsNotBlamedOnInvalidTokens() {
		this.failure = new OAuth2IntrospectionException("Down");
		assertThat(flood("ada", 200)).containsOnly("UNAVAILABLE");
		assertThat(this.introspections).hasValueBetween(10, 10 + 15);
	}

	@ParameterizedTest
	@CsvSource({ "503,1,6", "503,100,23", "429,100,15" })
	void failingIssuerGetsOnlyProbesUntilItResponds(int status, int users, int requests) {
		callEachSecond(users, 0, 30);
		this.introspections.set(0);
		this.failure = response(status);
		assertThat(callEachSecond(users, 30, 60)).containsOnly("UNAVAILABLE");
		assertThat(this.introspections.get()).isLessThanOrEqualTo(requests);
		this.failure = null;
		callEachSecond(users, 60, 70);
		assertThat(callEachSecond(users, 70, 71)).containsOnly("Ada");
	}

	@Test
	void issuerWithARateLimitGetsFewerRequestsThanWithoutIt() {
		Set<Long> usedSeconds = ConcurrentHashMap.newKeySet();
		this.failures = (token) -> usedSeconds.add(this.now.get() / 1000) ? null : response(429);
		callEachSecond(100, 0, 30);
		assertThat(this.introspections.get()).isLessThan(100);
	}

	@ParameterizedTest
	@ValueSource(ints = { 429, 500 })
	void tokenThatMakesTheIssuerFailLocksNoOtherOut(int status) {
		this.failures = (token) -> token.equals("poison") ? response(status) : null;
		LongStream.rangeClosed(0, 3000).forEach((tick) -> callAt(100 * tick, "poison"));
		assertThat(callAt(300_000, "ada")).isEqualTo("Ada");
		for (long millis = 300_000; millis < 330_000; millis += 100) {
			callAt(millis, "poison");
			assertThat(callAt(millis, "ada" + millis)).isEqualTo("Ada");
		}
	}

	@Test
	void tokenThatMakesTheIssuerFailDoesNotProlongAnOutage() {
		this.failure = response(503);
		flood("ada", 10);
		this.failure = null;
		this.failures = (token) -> token.equals("poison") ? response(500) : null;
		LongStream.range(0, 250).forEach((tick) -> {
			callAt(100 * tick, "poison");
			callAt(100 * tick, "ada");
		});
		assertThat(callAt(25_000, "ada")).isEqualTo("Ada");
	}

	@Test
	void unknownTokensThatMakeTheIssuerFailLockNoKnownOneOut() {
		callAt(0, "ada");
		this.now.set(30_000);
		this.failures = (token) -> token.startsWith("poison") ? response(500) : null;
		flood("poison", 100);
		assertThat(callAt(30_000, "ada")).isEqualTo("Ada");
	}

	private Set<String> callEachSecond(int users, int from, int to) {
		return IntStream.range(from * users, to * users)
			.mapToObj((call) -> callAt(1000L * call / users, "ada" + call % users))
			.collect(Collectors.toSet());
	}

	// As Spring Security's introspectors report it
	private static RuntimeException response(int status) {
		return new OAuth2IntrospectionException("Failed",
				HttpClientErrorException.create(HttpStatusCode.valueOf(status), "", null, null, null));
	}

	@ParameterizedTest
	@CsvSource({ "Bearer,Ada", "bearer,Ada", "DPoP,Ada", "access_token,Ada",
			"urn:ietf:params:oauth:token-type:access_token,Ada", "refresh_token,UNAUTHENTICATED",
			"Refresh,UNAUTHENTICATED", "ID,UNAUTHENTICATED", "N_A,UNAUTHENTICATED" })
	void onlyAnAccessTokenAuthenticates(String type, String expected) {
		this.attributes.put("token_type", type);
		assertThat(callAt(0, "ada")).isEqualTo(expected);
		this.attributes.put("token_type", new OAuth2AccessToken.TokenType(type));
		assertThat(callAt(0, "ada-typed")).isEqualTo(expected);
	}

	@Test
	void failedCallOfTheIntrospectorIsAnOutage() {
		this.failure = new RpcException(RpcStatus.UNAUTHENTICATED, "Nested", RpcStatus.UNAUTHENTICATED.type(), false,
				"1", null);
		assertThat(callAt(0, "ada")).isEqualTo("UNAVAILABLE");
	}

	@Test
	void unresponsiveIssuerGetsSixteenRequestsAndCallsTimeOut() {
		StepVerifier
			.withVirtualTime(() -> Flux.range(0, 1017).flatMap((number) -> verify("slow" + number), 1017).distinct())
			.expectNext("RESOURCE_EXHAUSTED")
			.then(() -> await().atMost(SOON).until(() -> this.introspections.get() == 16))
			.thenAwait(Duration.ofSeconds(5))
			.expectNext("UNAVAILABLE")
			.expectComplete()
			.verify(SOON);
		this.released.complete(null);
		assertThat(callAt(0, "ada")).isEqualTo("Ada");
		assertThat(this.introspections).hasValue(17);
	}

	@ParameterizedTest
	@CsvSource({ "NON_JWT,eyJhbGciOiJub25lIn0.e30.forged,0", "ALL,eyJhbGciOiJub25lIn0.e30.forged,1",
			"NON_JWT,with.two.dots,1", "NON_JWT,a:b.c,1", "ALL,with space,0" })
	void formOfATokenDecidesWhetherItIsIntrospected(IntrospectedTokens tokens, String token, int expected) {
		use(tokens);
		assertThat(callAt(0, token)).isEqualTo("UNAUTHENTICATED");
		assertThat(this.introspections).hasValue(expected);
	}

	@Test
	void boundTokenNeedsItsCertificateEvenIfTheConverterDropsTheBinding() {
		X509Certificate own = new TestCertificates().node("ada").getCertificate();
		this.attributes.put("cnf", Map.of("x5t#S256", X509CertUtils.computeSHA256Thumbprint(own).toString()));
		convertTo(new TestingAuthenticationToken("converted", null, "user"));
		assertThat(verify("ada", own, TokenVerifier.Purpose.RPC).block(SOON)).isEqualTo("converted");
		assertThat(callAt(0, "ada")).isEqualTo("UNAUTHENTICATED");
		assertThat(this.introspections).hasValue(1);
	}

	@Test
	void dpopTokenIsRejectedIfProofsAreRequired() {
		this.attributes.put("cnf", Map.of("jkt", "key"));
		assertThat(callAt(0, "ada")).isEqualTo("Ada");
		this.callers.setRequiresProof(true);
		assertThat(callAt(0, "ada")).isEqualTo("UNAUTHENTICATED");
	}

	@Test
	void unauthenticatedResultOfTheConverterIsRejected() {
		convertTo(UsernamePasswordAuthenticationToken.unauthenticated("converted", null));
		assertThat(callAt(0, "ada")).isEqualTo("UNAUTHENTICATED");
	}

	@Test
	void credentialsAreErasedAsForAController() {
		Authentication user = UsernamePasswordAuthenticationToken.authenticated("converted", "password", List.of());
		convertTo(user);
		callAt(0, "ada");
		assertThat(user.getCredentials()).isNull();
	}

	@Test
	void converterRunsForEachCallButTheIntrospectorDoesNot() {
		AtomicInteger conversions = new AtomicInteger();
		convertWith(
				(token, principal) -> new TestingAuthenticationToken("" + conversions.incrementAndGet(), null, "user"));
		assertThat(List.of(callAt(0, "ada"), callAt(0, "ada"))).containsExactly("1", "2");
		assertThat(this.introspections).hasValue(1);
	}

	@Test
	void eachCallGetsANewVoucherFromTheConverter() {
		Iterator<String> names = List.of("first", "second").iterator();
		convertWith((token, principal) -> {
			if (!names.hasNext()) {
				throw new DisabledException("Locked");
			}
			return new TestingAuthenticationToken(names.next(), null, "user");
		});
		VoucherSource vouchers = new TokenVouchers(this.callers, true);
		assertThat(vouchers.get(BearerToken.of("ada")).block(SOON)).startsWith("name=first&");
		assertThat(vouchers.now(BearerToken.of("ada"))).isNull();
		assertThat(vouchers.get(BearerToken.of("ada")).block(SOON)).startsWith("name=second&");
		assertThat(vouchers.get(BearerToken.of("ada")).block(SOON)).startsWith("status=UNAUTHENTICATED&")
			.endsWith("&undecided=true");
	}

	@Test
	void eachCallHasItsOwnCopyOfAMutablePrincipal() {
		this.beans.destroySingleton("introspector");
		this.beans.registerSingleton("introspector", (OpaqueTokenIntrospector) (token) -> new Clerk());
		use(IntrospectedTokens.ALL);
		for (int call = 0; call < 3; call++) {
			Caller caller = this.callers.verify(BearerToken.of("ada"), null).block(SOON).caller();
			Clerk clerk = (Clerk) ((Authentication) caller.principal()).getPrincipal();
			assertThat(clerk.tenant).isEqualTo("north");
			clerk.tenant = "south";
		}
	}

	private void convertTo(Authentication user) {
		convertWith((token, principal) -> user);
	}

	private void convertWith(OpaqueTokenAuthenticationConverter converter) {
		this.beans.registerSingleton("converter", converter);
		use(IntrospectedTokens.ALL);
	}

	static class Clerk implements OAuth2AuthenticatedPrincipal {

		String tenant = "north";

		@Override
		public Map<String, Object> getAttributes() {
			return Map.of("sub", getName());
		}

		@Override
		public List<GrantedAuthority> getAuthorities() {
			return List.of();
		}

		@Override
		public String getName() {
			return "Ada";
		}

	}

}
