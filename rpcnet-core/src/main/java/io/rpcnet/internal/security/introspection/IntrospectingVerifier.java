package io.rpcnet.internal.security.introspection;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.core.OAuth2AuthenticatedPrincipal;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.jwt.RecentFailures;
import io.rpcnet.internal.security.TokenFailures;
import io.rpcnet.internal.security.TokenVerifier;
import io.rpcnet.internal.security.VerifiedToken;
import io.rpcnet.internal.thread.RpcScheduler;
import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.security.SecurityProperties;

/**
 * Verifies tokens by introspection. Each purpose has its own {@link IntrospectionLimit},
 * so a flood of unknown tokens does not affect known ones. Thread-safe.
 */
final class IntrospectingVerifier implements TokenVerifier {

	/** No HTTP request can pass other characters to the introspector. */
	private static final Pattern PRINTABLE = Pattern.compile("[!-~]+");

	private final Introspector introspector;

	private final @Nullable TokenVerifier jwts;

	private final @Nullable String authorityPrefix;

	private final long cacheMillis;

	private final LongSupplier clock;

	private final Map<Purpose, IntrospectionLimit> limits = new EnumMap<>(Purpose.class);

	/** An outage is also kept per token, because one token may be its cause. */
	private final RecentFailures<Failure> failed = new RecentFailures<>();

	/**
	 * Create a verifier.
	 * @param jwts verifies tokens with a JWT header, or null to introspect them
	 * @param authorityPrefix the prefix that rules may omit from an authority, or null
	 * for that of scopes
	 * @param clock returns the time in milliseconds since 1970
	 */
	IntrospectingVerifier(Introspector introspector, @Nullable TokenVerifier jwts,
			SecurityProperties.Introspection properties, @Nullable String authorityPrefix, ThreadFactory threads,
			LongSupplier clock) {
		this.introspector = introspector;
		this.jwts = jwts;
		this.authorityPrefix = authorityPrefix;
		this.cacheMillis = properties.cacheTime().toMillis();
		this.clock = clock;
		for (Purpose purpose : Purpose.values()) {
			// Revoking many tokens at once must not lock out the other known callers
			int maxFailures = (purpose == Purpose.RECHECK) ? Integer.MAX_VALUE : properties.maxFailuresPerSecond();
			this.limits.put(purpose, new IntrospectionLimit(maxFailures, threads, clock));
		}
	}

	@Override
	public Mono<Result> verify(BearerToken token, @Nullable X509Certificate certificate, Purpose purpose) {
		if (this.jwts != null && hasJwtHeader(token)) {
			return this.jwts.verify(token, certificate, purpose);
		}
		if (!PRINTABLE.matcher(token.reveal()).matches()) {
			return Mono.error(TokenFailures.inactive());
		}
		ByteBuffer hash = token.sha256();
		Failure recent = this.failed.find(hash, this.clock.getAsLong());
		if (recent != null) {
			return Mono.error(new RpcException(recent.status(), recent.message()));
		}
		return Objects.requireNonNull(this.limits.get(purpose))
			.run(hash, () -> introspect(token))
			.timeout(Introspector.TIMEOUT, Mono.error(() -> timedOut(token)), RpcScheduler.TIMERS.get());
	}

	private Result introspect(BearerToken token) {
		// The token may be revoked while the response is on its way
		long recheckAt = this.clock.getAsLong() + this.cacheMillis;
		try {
			Introspector.Introspected found = this.introspector.authenticate(token);
			boolean perCall = this.introspector.hasConverterBean() || MutablePrincipals.needsCopy(found.principal());
			return new Result(VerifiedToken.of(found.user(), this.authorityPrefix), found.principal().getAttributes(),
					Map.of(), found.expiresAt(), recheckAt, perCall ? conversion(token, found.principal()) : null);
		}
		catch (RpcException ex) {
			throw remember(token, ex);
		}
	}

	private CallCheck conversion(BearerToken token, OAuth2AuthenticatedPrincipal principal) {
		return (certificate, threads) -> threads
			.run(() -> Mono.just(VerifiedToken.of(this.introspector.convert(token, principal), this.authorityPrefix)));
	}

	private RpcException timedOut(BearerToken token) {
		String reason = "No response within %d seconds. If this outlasts an outage of the issuer, set timeouts on the introspector's HTTP client"
			.formatted(Introspector.TIMEOUT.toSeconds());
		return remember(token, TokenFailures.ofIntrospection(new TimeoutException(reason), token));
	}

	private RpcException remember(BearerToken token, RpcException failure) {
		Failure kept = new Failure(failure.status(), String.valueOf(failure.getMessage()));
		if (TokenFailures.rejectsToken(failure)) {
			this.failed.addRejection(token.sha256(), kept, this.clock.getAsLong());
		}
		else {
			this.failed.addOutage(token.sha256(), kept, this.clock.getAsLong());
		}
		return failure;
	}

	@Override
	public boolean introspects(BearerToken token) {
		return this.jwts == null || !hasJwtHeader(token);
	}

	// Runs on event loops, so it parses no JSON
	private static boolean hasJwtHeader(BearerToken token) {
		String text = token.reveal();
		String segment = text.substring(0, Math.max(0, text.indexOf('.')));
		try {
			String header = new String(Base64.getUrlDecoder().decode(segment), StandardCharsets.ISO_8859_1);
			return header.stripLeading().startsWith("{") && header.contains("\"alg\"");
		}
		catch (IllegalArgumentException ex) {
			return false;
		}
	}

	@Override
	public boolean readsDefaultClaims() {
		return this.jwts != null && this.jwts.readsDefaultClaims();
	}

	@Override
	public void close() {
		this.limits.values().forEach(IntrospectionLimit::close);
		if (this.jwts != null) {
			this.jwts.close();
		}
	}

	private record Failure(RpcStatus status, String message) {

	}

}
