package io.rpcnet.internal.security.introspection;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.ProviderManager;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2AuthenticatedPrincipal;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;
import org.springframework.security.oauth2.server.resource.authentication.OpaqueTokenAuthenticationProvider;
import org.springframework.security.oauth2.server.resource.authentication.OpaqueTokenReactiveAuthenticationManager;
import org.springframework.security.oauth2.server.resource.introspection.BadOpaqueTokenException;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenAuthenticationConverter;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenIntrospector;
import org.springframework.security.oauth2.server.resource.introspection.ReactiveOpaqueTokenAuthenticationConverter;
import org.springframework.security.oauth2.server.resource.introspection.ReactiveOpaqueTokenIntrospector;
import org.springframework.web.client.HttpClientErrorException;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.internal.log.Causes;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.security.TokenFailures;
import io.rpcnet.internal.wire.BearerToken;

/**
 * Authenticates an opaque token as a filter chain does, with the application's blocking
 * or reactive beans. Both functions block. Needs Spring Security's library for resource
 * servers.
 *
 * @param principals returns the principal of a token
 * @param converter creates the authentication of a token and its principal
 * @param hasConverterBean whether the converter is the application's own
 */
record Introspector(Function<String, Optional<OAuth2AuthenticatedPrincipal>> principals,
		BiFunction<String, OAuth2AuthenticatedPrincipal, Optional<Authentication>> converter,
		boolean hasConverterBean) {

	/** How long a call waits for an introspection. */
	static final Duration TIMEOUT = Duration.ofSeconds(5);

	/** The types of RFC 6750 and RFC 9449, and the names in RFC 7009 and RFC 8693. */
	private static final Pattern ACCESS_TOKEN = Pattern
		.compile("(?i)Bearer|DPoP|(urn:ietf:params:oauth:token-type:)?access_token");

	static Introspector blocking(OpaqueTokenIntrospector introspector,
			@Nullable OpaqueTokenAuthenticationConverter converter) {
		return new Introspector((token) -> Optional.ofNullable(introspector.introspect(token)), (token, principal) -> {
			OpaqueTokenAuthenticationProvider provider = new OpaqueTokenAuthenticationProvider((same) -> principal);
			if (converter != null) {
				provider.setAuthenticationConverter(converter);
			}
			// The manager erases credentials, such as the password of the principal
			return Optional.of(new ProviderManager(provider).authenticate(new BearerTokenAuthenticationToken(token)));
		}, converter != null);
	}

	static Introspector reactive(ReactiveOpaqueTokenIntrospector introspector,
			@Nullable ReactiveOpaqueTokenAuthenticationConverter converter) {
		return new Introspector((token) -> introspector.introspect(token).blockOptional(TIMEOUT),
				(token, principal) -> {
					OpaqueTokenReactiveAuthenticationManager manager = new OpaqueTokenReactiveAuthenticationManager(
							(same) -> Mono.just(principal));
					if (converter != null) {
						manager.setAuthenticationConverter(converter);
					}
					return manager.authenticate(new BearerTokenAuthenticationToken(token)).blockOptional(TIMEOUT);
				}, converter != null);
	}

	/**
	 * Authenticate a token.
	 * @throws RpcException if the token is not valid, or cannot be verified now
	 */
	Introspected authenticate(BearerToken token) {
		OAuth2AuthenticatedPrincipal principal = require(token, () -> this.principals.apply(token.reveal()));
		requireAccessToken(principal.getAttributes().get("token_type"));
		return new Introspected(convert(token, principal), principal);
	}

	/**
	 * Create the authentication of an introspected token.
	 * @throws RpcException if the converter rejects its user, or fails
	 */
	Authentication convert(BearerToken token, OAuth2AuthenticatedPrincipal principal) {
		return require(token, () -> this.converter.apply(token.reveal(), MutablePrincipals.copy(principal))
			.filter(Authentication::isAuthenticated));
	}

	private static <T> T require(BearerToken token, Supplier<Optional<T>> step) {
		try {
			return step.get().orElseThrow(TokenFailures::inactive);
		}
		catch (BadOpaqueTokenException ex) {
			throw TokenFailures.inactive();
		}
		catch (Throwable ex) {
			RpcException failure = TokenFailures.ofIntrospection(ex, token);
			throw Causes.include(ex, HttpClientErrorException.TooManyRequests.class) ? new Throttled(failure) : failure;
		}
	}

	// Issuers also report refresh tokens and ID tokens as active
	private static void requireAccessToken(@Nullable Object type) {
		Object name = (type instanceof OAuth2AccessToken.TokenType known) ? known.getValue() : type;
		if (name != null && !ACCESS_TOKEN.matcher(name.toString()).matches()) {
			throw new RpcException(RpcStatus.UNAUTHENTICATED,
					("The token is not accepted: its 'token_type' is '%s'. Send an access token. If it is one, "
							+ "the introspector of the server must report the type 'Bearer'.")
						.formatted(Printable.text(name)));
		}
	}

	/** The failure of a request to which the issuer has responded with 429. */
	static final class Throttled extends RpcException {

		private Throttled(RpcException failure) {
			super(failure.status(), String.valueOf(failure.getMessage()));
		}

	}

	/**
	 * A valid token.
	 *
	 * @param user the result of the converter
	 * @param principal the result of the introspector, which the converter may have
	 * dropped
	 */
	record Introspected(Authentication user, OAuth2AuthenticatedPrincipal principal) {

		private static final Instant LATEST = Instant.ofEpochMilli(Long.MAX_VALUE);

		/** Return when the token expires, or null if it does not. */
		@Nullable Instant expiresAt() {
			Object time = this.principal.getAttributes().get("exp");
			if (time instanceof Number seconds) {
				return Instant.ofEpochMilli(TimeUnit.SECONDS.toMillis(seconds.longValue()));
			}
			return (time instanceof Instant instant && instant.isBefore(LATEST)) ? instant : null;
		}

	}

}
